internal import Evidence
internal import PBFT
internal import Simulation

/// The fault menu items that would take several commands or some arithmetic at the prompt.
extension FaultMenu {
  private static let longestBurst: Int = 1_000

  static let situations: [FaultMenuTemplate] = [
    FaultMenuTemplate(
      group: "Links of this replica", word: "slow-links",
      title: "delays messages beyond the timeout",
      sentence:
        "The replica is correct, but its messages take longer than the others wait. A primary is replaced.",
      commands: { replica, world in
        // A backup starts its timer only when the client retransmits.
        let longest: Duration =
          world.machines.map(world.wait).max() ?? world.settings.viewChangeTimeout
        let delay: Int = world.settings.clientTimeout.microseconds + 2 * longest.microseconds
        return [
          .delay(LinkPattern(from: .replica(replica), to: nil), by: Duration(microseconds: delay))
        ]
      }),
    FaultMenuTemplate(
      group: "Requests", word: "burst", title: "sends requests up to the next checkpoint",
      sentence:
        "One client sends enough requests, one after another, for the replicas to take a checkpoint.",
      commands: { _, world in
        let waiting: Int = world.clients.reduce(0) { count, client in
          count + client.queue.count
            + (client.outstanding.map { world.proposal(of: $0) == nil ? 1 : 0 } ?? 0)
        }
        let interval: Int = world.settings.checkpointInterval
        let count: Int = min(
          interval - (world.lastSequence.number + waiting) % interval, longestBurst)
        return world.newRequests(of: Array(repeating: world.clients[0].id, count: count))
      }, isOf: { $0.hasCheckpoints }),
  ]

  /// Returns a template for each message type that replicas receive, which limits that type to
  /// chosen recipients.
  static func recipientKinds(in world: World) -> [FaultMenuTemplate] {
    let known: ReplicationProtocol = world.settings.protocol
    let kinds: [Message.Kind] =
      known.normalCaseKinds + known.viewChangeKinds + (known.hasCheckpoints ? [.checkpoint] : [])
    return kinds.filter { $0 != .reply }.map { kind in
      FaultMenuTemplate(
        group: "Messages that reach only some replicas", word: "\(kind.rawValue) only to",
        title: "reaches only chosen replicas",
        sentence:
          "The other replicas get no \(kind.rawValue), even if it is resent. Enter asks which replicas it reaches.",
        commands: { RecipientsWindow(kind, reaching: $0, in: $1).commands(in: $1) },
        asksForRecipientsOf: kind)
    }
  }
}
