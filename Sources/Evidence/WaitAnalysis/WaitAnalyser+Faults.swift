internal import PBFT
internal import Simulation

/// Finds the fault of a Byzantine replica that can explain a missing or wrong message.
extension WaitAnalyser {
  /// The first fault of a replica that can affect its messages of these kinds; nil if it has none.
  func behaviour(of id: ReplicaID, affecting kinds: Message.Kind..., to receiver: Principal? = nil)
    -> ActiveFault.Behaviour?
  {
    world.activeFaults(of: id).map(\.behaviour).first { behaviour in
      kinds.contains { behaviour.canAffect($0, to: receiver) }
    }
  }

  /// Returns the replica's first fault that can affect messages of `kind`, as an explanation for a
  /// stall.
  ///
  /// The array is empty if there is no such fault.
  func byzantineCauses(_ id: ReplicaID, in kind: Message.Kind, to receiver: Principal? = nil)
    -> [Reason]
  {
    behaviour(of: id, affecting: kind, to: receiver).map {
      [Reason(.misbehaves(id, $0), remedy: .honest(id))]
    } ?? []
  }
}

extension ActiveFault.Behaviour {
  /// Whether this fault may alter or withhold a message of `kind` to `receiver`.
  ///
  /// The check is conservative: it returns true for every fault that is not specific to MACs.
  fileprivate func canAffect(_ kind: Message.Kind, to receiver: Principal?) -> Bool {
    guard case .misconduct(let fault) = self else { return true }
    switch fault.kind {
    case .inventPrepared, .inventPrePrepared, .privateViewChange: return kind == .viewChange
    case .inventViewChanges: return kind == .newView
    case .badMAC: return receiver.flatMap { fault.target.recipients?.contains($0) } ?? true
    default: return true
    }
  }
}
