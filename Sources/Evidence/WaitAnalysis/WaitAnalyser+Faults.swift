internal import PBFT
internal import Simulation

/// Finds which Byzantine fault can explain a missing or wrong message.
extension WaitAnalyser {
  /// Returns a fault of replica `id` that can affect any of the given message kinds, or nil if
  /// there is none.
  func firstFault(of id: ReplicaID, affecting kinds: Message.Kind..., to receiver: Principal? = nil)
    -> ActiveFault.Behaviour?
  {
    world.activeFaults(of: id).map(\.behaviour).first { behaviour in
      kinds.contains { behaviour.canAffect($0, to: receiver) }
    }
  }

  /// Explains a missing or wrong message of `kind` by a Byzantine fault of replica `id`.
  ///
  /// The result holds one reason, or is empty if none of the replica's faults can affect the
  /// message.
  func byzantineFaultReasons(_ id: ReplicaID, in kind: Message.Kind, to receiver: Principal? = nil)
    -> [Reason]
  {
    firstFault(of: id, affecting: kind, to: receiver).map {
      [Reason(.misbehaves(id, $0), remedy: .honest(id))]
    } ?? []
  }
}

extension ActiveFault.Behaviour {
  /// Whether this fault may alter or withhold a message of `kind` to `receiver`.
  ///
  /// The answer is conservative: a fault that is not listed below is assumed to affect every
  /// message.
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
