internal import PBFT
internal import Simulation

/// Where the keys of selection act.
package enum Focus: Hashable, Sendable {
  case replicas
  /// The messages on their way.
  case messages
}

/// Where the keys act.
extension Model {
  mutating func focus(on number: Int) {
    guard number < machineCount else {
      let last = machineCount - 1
      notice = Notice(refusal: "there is no R\(number); the replicas are R0 to R\(last)")
      return
    }
    let isSame: Bool = selection == .replica(ReplicaID(number))
    showReplica(ReplicaID(number))
    if isSame { notice = Notice(refusal: "\(replica) is already selected") }
  }

  /// Selects a replica, on the Cluster tab if this tab cannot highlight it.
  mutating func showReplica(_ id: ReplicaID) {
    selectReplica(id)
    if overlay == nil, selection != .replica(id) { tab = .cluster }
  }

  /// Replica after replica, then the messages in flight if the tab lists any, then the first replica again.
  mutating func movePane(by distance: Int) {
    let hasList: Bool = overlay == nil && tab.definition.listsMessages && !world.inFlight.isEmpty
    let count: Int = machineCount + (hasList ? 1 : 0)
    let here: Int = hasList && focus == .messages ? machineCount : replica.index
    let place: Int = (here + distance + count) % count
    if place == machineCount { selectCopy(message) } else { showReplica(ReplicaID(place)) }
  }

  mutating func select(by distance: Int) {
    let inFlight = world.inFlight
    guard !inFlight.isEmpty else {
      notice = Notice(refusal: "no message is in flight; \(hint(.request))")
      return
    }
    let here = inFlight.firstIndex { $0.id == message }
    let place = focus == .messages ? (here ?? 0) + distance : here ?? 0
    selectCopy(inFlight[min(max(place, 0), inFlight.count - 1)].id)
  }

  /// The place in a list that lies `distance` further on; at an end it stays, and a notice says so.
  mutating func moved(_ place: Int, by distance: Int, of count: Int, _ word: String) -> Int {
    let next = min(max(place + distance, 0), count - 1)
    if next == place {
      notice = Notice(
        refusal: count == 1
          ? "there is only one \(word)" : "this is the \(distance < 0 ? "first" : "last") \(word)")
    }
    return next
  }
}
