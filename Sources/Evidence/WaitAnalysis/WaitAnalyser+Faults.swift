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

  /// Explains a request that a faulty client has sent only under another timestamp.
  func whyTimestampDiffers(_ request: Request, _ client: Client) -> Reason? {
    guard world.fault(of: client.id)?.changesTimestamps == true, !isKnownToReplicas(request) else {
      return nil
    }
    return Reason(
      .replies(client.id, have: 0, need: client.settings.voteThresholds.replies),
      remedy: .honestClient(client.id))
  }

  /// Returns whether a request is on its way to a replica, waits at one, or has been proposed.
  private func isKnownToReplicas(_ request: Request) -> Bool {
    world.requestLabels.firstIndex(of: Batch([request]).digest) != nil
      || world.machines.contains { id in
        inFlightMessage(of: request, to: id) != nil
          || world.pbftReplica(id).map { replica in
            hasCommittedAndExecuted(request, replica)
              && world.fault(of: request.client) != .hugeTimestamp
              || replica.waitingRequests.contains { $0.request == request }
          } ?? world.nonPBFTWaitingRequests(at: id).contains(request)
      }
  }

  /// Returns the result of `blockedByFault` as a list of causes.
  func byzantineFaultReasons(_ id: ReplicaID, in kind: Message.Kind, to receiver: Principal? = nil)
    -> [Reason]
  {
    blockedByFault(of: id, kind, to: receiver).map { [$0] } ?? []
  }
}

extension ClientFault {
  /// Whether the client sends its requests under other timestamps than it expects in the replies.
  var changesTimestamps: Bool { self == .oldTimestamps || self == .hugeTimestamp }
}
