internal import Explanations
internal import PBFT
internal import Simulation

/// The lines about the whole network: in two, and whole again.
extension FaultMenu {
  static let network = [
    partition("partition", "splits into two halves") { others in
      Array(others.prefix((others.count - 1) / 2))
    },
    partition("partition 2", "splits into two different halves") { others in
      Array(others.dropFirst((others.count - 1) / 2).prefix((others.count - 1) / 2))
    },
    FaultMenuTemplate(
      group: "Whole network", word: "heal", title: "restores every link",
      sentence: "Every link works normally again, and messages that were held back are released.",
      command: { _, _ in .heal(nil) }),
  ]

  /// The focused replica with some of the others on one side; each client stays with one half of them.
  private static func partition(
    _ word: String, _ title: String, _ friends: @escaping @Sendable ([ReplicaID]) -> [ReplicaID]
  ) -> FaultMenuTemplate {
    @Sendable func groups(_ replica: ReplicaID, _ world: World) -> [[Principal]] {
      let ids = world.machines
      // Counted on from the focused one, so that each has neighbours of its own.
      let others = ids.dropFirst(replica.index + 1) + ids.prefix(replica.index)
      let near = ([replica] + friends(Array(others))).sorted()
      let clients = world.clients.map { Principal.client($0.id) }
      let half = (clients.count + 1) / 2
      return [
        near.map(Principal.replica) + clients.prefix(half),
        ids.filter { !near.contains($0) }.map(Principal.replica) + clients.dropFirst(half),
      ]
    }
    return FaultMenuTemplate(
      group: "Whole network", word: word, title: title,
      sentence:
        "No messages pass between the two sides until the links are healed. Each side still works internally.",
      command: { .partition(groups($0, $1)) },
      isOn: { replica, world in
        Set(NetworkSummary(world).groups.map { Set($0.map(\.name)) })
          == Set(groups(replica, world).map { Set($0) })
      })
  }
}
