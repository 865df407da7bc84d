internal import PBFT
internal import Simulation

/// Telling one backup this and another that.
extension FaultMenu {
  static let equivocating = [
    FaultMenuTemplate(
      group: "Outgoing messages", word: "equivocate", title: "sends conflicting messages",
      sentence:
        "As primary, the replica proposes one request to half of the backups and another to the rest, "
        + "with the same sequence number.",
      command: { replica, _ in .equivocate(replica, Equivocation()) },
      isOn: {
        misbehaves($0, $1) {
          if case .equivocation(let plan) = $0 { plan.shares.isEmpty } else { false }
        }
      }),
    FaultMenuTemplate(
      group: "Outgoing messages", word: "equivocate to one", title: "deceives one backup",
      sentence:
        "The last backup gets a different request for the same sequence number, and the primary then "
        + "goes silent. Press Tab to edit the recipients.",
      command: { .equivocate($0, oneDeceived(by: $0, in: $1)) },
      isOn: {
        misbehaves($0, $1) {
          if case .equivocation(let plan) = $0 { !plan.shares.isEmpty } else { false }
        }
      },
      delay: { replica, world in
        // It proposes what clients have signed: it cannot invent a request.
        let asked = world.clients.compactMap { $0.outstanding.map { RequestName($0) } }
        let missing = oneDeceived(by: replica, in: world).shares.map(\.request)
          .filter { !asked.contains($0) }
        guard !missing.isEmpty else { return nil }
        let names = missing.map(\.description).joined(separator: " and ")
        return "\(replica) needs \(names) first (press n to send the next request)"
      }),
  ]

  /// Two requests; the second goes only to the last backup: `alice/1>R1,R2 bob/1>R3`.
  ///
  /// They are what the first two clients wait for, or would ask for next; of one client, its next two.
  private static func oneDeceived(by primary: ReplicaID, in world: World) -> Equivocation {
    let backups = world.members.replicas.filter { $0 != primary }
    let clients = world.clients.prefix(2)
    var requests = clients.map { client in
      client.outstanding.map { RequestName($0) }
        ?? RequestName(client.id, client.lastTimestamp.next)
    }
    if requests.count == 1 {
      requests.append(RequestName(requests[0].client, requests[0].timestamp.next))
    }
    guard requests.count == 2, let last = backups.last else { return Equivocation() }
    return Equivocation(shares: [
      .init(requests[0], Array(backups.dropLast())), .init(requests[1], [last]),
    ])
  }
}
