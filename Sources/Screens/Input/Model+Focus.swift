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
    let isSame = replica == ReplicaID(number) && focus == .replicas
    replica = ReplicaID(number)
    focus = .replicas
    tellFocus(isSame: isSame)
  }

  /// Where it cannot be seen, or is no other, which one has the focus.
  private mutating func tellFocus(isSame: Bool) {
    if isSame {
      notice = Notice(refusal: "\(replica) is already selected")
    } else if ![.cluster, .network, .diagram].contains(tab) {
      let name = focus == .messages ? "the message list" : "\(replica)"
      notice = Notice(
        "\(name) is selected; the \(focus == .messages ? "message" : "replica") keys now apply to it"
      )
    }
  }

  /// Replica after replica, then the messages in flight, then the first replica again.
  mutating func movePane(by distance: Int) {
    let count = machineCount
    let here = focus == .messages ? count : replica.index
    let place = (here + distance + count + 1) % (count + 1)
    if place == count {
      focus = .messages
      message = selected?.id
    } else {
      focus = .replicas
      replica = ReplicaID(place)
    }
    tellFocus(isSame: false)
  }

  mutating func select(by distance: Int) {
    let inFlight = world.inFlight
    guard !inFlight.isEmpty else {
      notice = Notice(refusal: "no message is in flight; \(hint(.request))")
      return
    }
    let here = inFlight.firstIndex { $0.id == message }
    let place = focus == .messages ? (here ?? 0) + distance : here ?? 0
    focus = .messages
    message = inFlight[min(max(place, 0), inFlight.count - 1)].id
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
