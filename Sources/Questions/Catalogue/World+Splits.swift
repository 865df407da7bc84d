internal import PBFT
internal import Simulation

/// The partitions that the menu offers.
extension World {
  /// Splits the replicas and the clients in two, with `id` and some of those after it on the first side.
  func split(around id: ReplicaID, skipping halves: Int) -> [[Principal]] {
    let others = Array(machines.dropFirst(id.index + 1) + machines.prefix(id.index))
    let half = (others.count - 1) / 2
    let side = ([id] + others.dropFirst(halves * half).prefix(half)).sorted()
    let clients = clients.map { Principal.client($0.id) }
    let firstClientCount = (clients.count + 1) / 2
    return [
      side.map(Principal.replica) + clients.prefix(firstClientCount),
      machines.filter { !side.contains($0) }.map(Principal.replica)
        + clients.dropFirst(firstClientCount),
    ]
  }

  /// With four replicas, these are all the ways to put two on each side.
  var splitsInHalf: [[[Principal]]] {
    machines.flatMap { id in (0...2).map { split(around: id, skipping: $0) } }.uniqued()
  }
}
