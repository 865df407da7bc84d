internal import PBFT
internal import Simulation

extension WaitAnalyser {
  /// Names the Byzantine fault of replica `id` that blocks a message; nil if none does.
  func blockedByFault(
    of id: ReplicaID, _ kind: Message.Kind, for n: SequenceNumber? = nil, _ message: Message? = nil,
    to receiver: Principal? = nil
  ) -> Reason? {
    let behaviour: ActiveFault.Behaviour? =
      if let message, let receiver {
        world.fault(of: id, blocking: message, to: receiver)
      } else {
        world.fault(of: id, blocking: kind, for: n, to: receiver)
      }
    return behaviour.map { Reason(.misbehaves(id, $0), remedy: .honest(id)) }
  }

  /// Returns the result of `blockedByFault` as a list of causes.
  func byzantineFaultReasons(_ id: ReplicaID, in kind: Message.Kind, to receiver: Principal? = nil)
    -> [Reason]
  {
    blockedByFault(of: id, kind, to: receiver).map { [$0] } ?? []
  }
}
