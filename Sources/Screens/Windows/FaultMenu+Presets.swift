internal import Evidence
internal import PBFT
internal import Simulation

/// Ready-made items of the fault menu, such as "delays messages beyond the timeout".
///
/// They calculate values, such as the length of the delay, that the user would otherwise have to
/// choose.
extension FaultMenu {
  private static let maxRequestsPerBurst: Int = 1_000

  static let presets: [FaultMenuTemplate] = [
    FaultMenuTemplate(
      group: "Links of this replica", name: "slow-links",
      summary: "delays messages beyond the timeout",
      explanation:
        "The replica is correct, but its messages take longer than the others wait. A primary is replaced.",
      commands: { replica, world in
        // The delay must also cover the client's timeout. If the primary is slow, the backups do
        // not start their view-change timers until the client retransmits.
        let longestTimeout: Duration =
          world.machines.map(world.currentTimeout).max() ?? world.settings.viewChangeTimeout
        let delayMicroseconds: Int =
          world.settings.clientTimeout.microseconds + 2 * longestTimeout.microseconds
        return [
          .delay(
            LinkPattern(from: .replica(replica), to: nil),
            by: Duration(microseconds: delayMicroseconds))
        ]
      }),
    FaultMenuTemplate(
      group: "Requests", name: "burst", summary: "sends requests up to the next checkpoint",
      explanation:
        "One client sends enough requests, one after another, for the replicas to take a checkpoint.",
      commands: { _, world in
        let unproposedRequestCount: Int = world.clients.reduce(0) { count, client in
          count + client.queue.count
            + (client.outstandingRequest.map { world.proposedDigest(of: $0) == nil ? 1 : 0 } ?? 0)
        }
        let interval: Int = world.settings.checkpointInterval
        let count: Int = min(
          interval - (world.lastSequence.number + unproposedRequestCount) % interval,
          maxRequestsPerBurst)
        return world.newRequests(of: Array(repeating: world.clients[0].id, count: count))
      }, appliesTo: { $0.hasCheckpoints }),
  ]

  /// Returns the menu items that restrict a message type, such as COMMIT, to recipients that the
  /// user chooses.
  ///
  /// There is an item for each normal-case, view-change and checkpoint message type, except REPLY.
  static func selectiveDeliveryItems(in world: World) -> [FaultMenuTemplate] {
    let replicationProtocol: ReplicationProtocol = world.settings.protocol
    let kinds: [Message.Kind] =
      replicationProtocol.normalCaseKinds + replicationProtocol.viewChangeKinds
      + (replicationProtocol.hasCheckpoints ? [.checkpoint] : [])
    return kinds.filter { $0 != .reply }.map { kind in
      FaultMenuTemplate(
        group: "Messages that reach only some replicas", name: "\(kind.rawValue) only to",
        summary: "reaches only chosen replicas",
        explanation:
          "The other replicas get no \(kind.rawValue), even if it is resent. Enter asks which replicas it reaches.",
        commands: { RecipientsWindow(kind, reaching: $0, in: $1).commands(in: $1) },
        restrictedMessageKind: kind)
    }
  }
}
