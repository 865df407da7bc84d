internal import PBFT
public import Simulation

/// Tracks one message through the whole history.
///
/// Message IDs increase along a branch, so a binary search over the snapshots finds the sending
/// step. From there, only the snapshot intervals that may affect the message are replayed.
extension History {
  /// The maximum number of snapshot intervals replayed after the one that contains the send, about
  /// 10 ms of work in total.
  private static let mostWalks = 4

  /// Returns the step of the current branch at which message copy `id` was sent, or nil if there is
  /// no such copy.
  ///
  /// The result may be later than the current step.
  public func stepOfSending(_ id: Int) -> Int? { leaving(id)?.step }

  /// Returns the message that copy `id` belongs to, with the current status of all its copies.
  ///
  /// The result is nil if the copy has not been sent yet.
  public func sentMessage(of id: Int) -> SentMessage? {
    var id = id
    guard id <= world.copiesSent else { return nil }
    while let found = leaving(id), found.step <= step {
      if let original = found.of {
        id = original
        continue
      }
      guard var follower = DeliveryTracker(id, found.traceEvents) else { return nil }
      follow(&follower, found.following)
      return follower.sending
    }
    return nil
  }

  /// The step at which a copy of a message was sent, with the events of that step.
  private struct SendingStep {
    let step: Int
    /// The ID of the original if the copy is a network duplicate; otherwise nil.
    let of: Int?
    /// All trace events of the step.
    let traceEvents: [TraceEvent]
    /// The trace events of the following steps, as far as they are available without another
    /// replay.
    var following: [[TraceEvent]] = []

    init?(_ id: Int, in traceEvents: [TraceEvent]) {
      // A message that the user withholds with `alter` was sent at an earlier step.
      if case .command(.alter(_, .withheld))? = traceEvents.first?.kind { return nil }
      for traceEvent in traceEvents {
        if let leaving = traceEvent.kind.leaving, leaving.id == id {
          (step, of) = (traceEvent.step, leaving.of)
          self.traceEvents = traceEvents
          return
        }
      }
      return nil
    }
  }

  private func leaving(_ id: Int) -> SendingStep? {
    for index in recent.indices.reversed() {
      if var found = SendingStep(id, in: recent[index]) {
        found.following = Array(recent[(index + 1)...])
        return found
      }
    }
    guard id > 0 else { return nil }
    // Find the last snapshot taken before the copy was sent.
    let low: Int =
      (1..<end / Self.stride + 1).partitionPoint { world(at: $0 * Self.stride).copiesSent >= id }
      - 1
    var found: SendingStep?
    let first = low * Self.stride + 1
    visit(first...max(first, min(first - 1 + Self.stride, end))) {
      if found == nil { found = SendingStep(id, in: $0) } else { found?.following.append($0) }
    }
    return found
  }

  private func follow(_ follower: inout DeliveryTracker, _ following: [[TraceEvent]]) {
    let line = line(of: branch)
    var (next, walks) = (follower.sending.step + 1, 0)
    for those in following where next <= step {
      follower.take(those)
      next += 1
    }
    while next <= step {
      let isAtHand = next >= recentStart
      let last =
        isAtHand ? step : min((next - 1) / Self.stride * Self.stride + Self.stride, step)
      if isAtHand || concerns(next...last, line, follower) {
        guard isAtHand || walks < Self.mostWalks else { break }
        walks += 1
        visit(next...last) { follower.take($0) }
      }
      next = last + 1
    }
    follower.sending.followed = max(next - 1, follower.sending.step)
  }

  /// Whether `steps` may contain an event for the tracked copies; the range ends at a snapshot or
  /// the current step.
  private func concerns(
    _ steps: ClosedRange<Int>, _ line: [BranchSegment], _ follower: DeliveryTracker
  ) -> Bool {
    let copies = follower.sending.copies
    if follower.waits, marks(in: steps, along: line).contains(.viewChange) { return true }
    if copies.contains(where: \.awaitsSecondVerdict) { return true }
    let pending = copies.filter(\.status.isPending)
    if !pending.isEmpty {
      let last = steps.upperBound
      let inFlight = world(at: last).inFlight
      for copy in pending {
        guard let there = inFlight.first(where: { $0.id == copy.id }) else { return true }
        if DeliveryStatus(due: there.due) != copy.status || there.message != copy.message {
          return true
        }
      }
    }
    return hasCommand(in: steps, along: line, where: follower.isMeant)
  }
}

/// Tracks the copies of one message from step to step.
private struct DeliveryTracker {
  var sending: SentMessage
  /// The index in `sentMessage.copies` of each copy, keyed by its ID.
  private var places: [Int: Int] = [:]
  /// Whether some copy is buffered for a view that its recipient has not entered yet.
  private(set) var waits = false
  private var views: [(place: Int, view: View)] = []

  /// Starts tracking copy `id` and the rest of its multicast: the adjacent copies from the same
  /// sender and step.
  ///
  /// The copies of a faulty sender may differ in content.
  init?(_ id: Int, _ traceEvents: [TraceEvent]) {
    let leaving = traceEvents.compactMap(\.kind.leaving)
    guard let one = leaving.first(where: { $0.id == id }), let first = traceEvents.first else {
      return nil
    }
    let mine = leaving.filter { $0.from == one.from && $0.of == nil }
    guard let place = mine.firstIndex(where: { $0.id == id }) else { return nil }
    var range = place...place
    func joins(_ before: Int, _ after: Int) -> Bool {
      mine.indices.contains(before) && mine.indices.contains(after)
        && Self.belongTogether(
          (mine[before].message, mine[before].to), (mine[after].message, mine[after].to))
    }
    while joins(range.lowerBound - 1, range.lowerBound) {
      range = (range.lowerBound - 1)...range.upperBound
    }
    while joins(range.upperBound, range.upperBound + 1) {
      range = range.lowerBound...(range.upperBound + 1)
    }
    let copies = mine[range].map {
      SentCopy(id: $0.id, to: $0.to, original: nil, sent: $0.message)
    }
    sending = SentMessage(
      from: one.from, step: first.step, time: first.time, copies: copies, followed: first.step)
    for (place, copy) in copies.enumerated() { places[copy.id] = place }
    take(traceEvents)
  }

  /// Whether two consecutively sent copies belong to the same multicast.
  ///
  /// A multicast addresses its recipients in order. It addresses a recipient twice only with
  /// messages about the same request or sequence number.
  private static func belongTogether(
    _ one: (message: Message, to: Principal), _ other: (message: Message, to: Principal)
  ) -> Bool {
    guard one.message.kind == other.message.kind, order(one.to) <= order(other.to) else {
      return false
    }
    if one.message == other.message { return true }
    switch (one.message, other.message) {
    case (.request(let one), .request(let other)):
      return one.client == other.client && one.timestamp == other.timestamp
    case (.reply(let one), .reply(let other)):
      return one.client == other.client && one.timestamp == other.timestamp
    case (.fetch, _), (.data, _): return false
    default: return one.to != other.to || one.message.sequence == other.message.sequence
    }
  }

  private static func order(_ principal: Principal) -> (Int, Int) {
    switch principal {
    case .replica(let replica): (0, replica.index)
    case .client(let client): (1, client.index)
    }
  }

  /// Updates the copies with the trace events of one step.
  mutating func take(_ traceEvents: [TraceEvent]) {
    for traceEvent in traceEvents {
      guard let event = DeliveryEvent(traceEvent) else { continue }
      guard let id = event.copy?.id else {
        let buffered: [Int] = sending.copies.indices.filter {
          sending.copies[$0].awaitsSecondVerdict
        }
        for place in views.map(\.place) + buffered
        where sending.copies[place].state.isDecided(by: event) {
          sending.copies[place].add(traceEvent, event)
        }
        continue
      }
      if case .sent(_, let original?) = event.change, let place = places[original] {
        sending.copies[place].add(traceEvent, event)
        places[id] = sending.copies.count
        sending.copies.append(
          SentCopy(id: id, to: event.to, original: original, sent: event.message))
      }
      guard let place = places[id] else { continue }
      sending.copies[place].add(traceEvent, event)
      if let view = sending.copies[place].viewToWaitFor { views.append((place, view)) }
    }
    if !views.isEmpty { forgetEntered(traceEvents) }
    waits = !views.isEmpty
  }

  /// Stops waiting for views that recipients have entered, because a buffered message is processed
  /// on entering its view or never.
  private mutating func forgetEntered(_ traceEvents: [TraceEvent]) {
    for traceEvent in traceEvents {
      guard
        case .observed(.replica(let replica), .view(let view, active: true, _)) = traceEvent.kind
          .ofEither
      else {
        continue
      }
      views.removeAll { place, wanted in
        let copy = sending.copies[place]
        return copy.to == .replica(replica) && wanted <= view
          && copy.state.isAtTwin == traceEvent.kind.isOfTwin
      }
    }
  }

  /// Whether `command` may refer to one of the tracked copies.
  func isMeant(by command: Command) -> Bool {
    switch command {
    case .deliver(let name), .drop(let name), .duplicate(let name), .hold(let name),
      .release(let name), .alter(let name, _):
      switch name {
      case .number(let id): places[id] != nil
      case .described(let pattern):
        pattern.from == sending.from || pattern.from == nil
          ? pattern.only.kind == sending.copies.first?.sent.kind : false
      }
    case .each(let action, let pattern): isMeant(by: action.command(on: .described(pattern)))
    case .ifAny(let inner), .among(_, let inner): isMeant(by: inner)
    default: false
    }
  }
}
