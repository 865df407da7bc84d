internal import PBFT
internal import Simulation

/// Which fault of a Byzantine replica can explain a message that is missing or wrong.
extension WaitAnalyser {
  /// The first fault of a replica that can affect its messages of these kinds; nil if it has none.
  func behaviour(of id: ReplicaID, affecting kinds: Message.Kind..., to receiver: Principal? = nil)
    -> ActiveFault.Behaviour?
  {
    world.activeFaults(of: id).map(\.order).first { behaviour in
      kinds.contains { behaviour.canAffect($0, to: receiver) }
    }
  }

  /// That fault as a reason; empty if the replica has none.
  func misbehaving(_ id: ReplicaID, in kind: Message.Kind, to receiver: Principal? = nil)
    -> [Reason]
  {
    behaviour(of: id, affecting: kind, to: receiver).map {
      [Reason(.misbehaves(id, $0), remedy: .honest(id))]
    } ?? []
  }
}

extension ActiveFault.Behaviour {
  /// Whether it can change or withhold such a message; only the faults that need MACs are ever ruled out.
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
