internal import PBFT

/// A primary that delays each proposal by `pause`, and sends its proposals at least that far apart.
struct SlowPrimary: Adversary {
  let pause: Duration
  /// The scheduled send times of the recent proposals, earliest first.
  private var departures: [Departure] = []

  private struct Departure: Hashable, Sendable {
    let view: View
    let sequence: SequenceNumber
    let time: Instant
  }

  init(pause: Duration) { self.pause = pause }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else { return [Outgoing(message)] }
    let existingDeparture = departures.first {
      $0.view == prePrepare.view && $0.sequence == prePrepare.sequence
    }
    let time = existingDeparture?.time ?? max(now, departures.last?.time ?? now) + pause
    if existingDeparture == nil {
      departures.removeAll { $0.sequence <= replica.low || $0.view < replica.view }
      departures.append(
        Departure(view: prePrepare.view, sequence: prePrepare.sequence, time: time))
    }
    let delay = max(0, time.microseconds - now.microseconds)
    return [Outgoing(message, after: Duration(microseconds: delay))]
  }

  func combineState(into fingerprint: inout Fingerprint) {
    fingerprint.combine(departures.count)
    for departure in departures {
      fingerprint.combine(departure.view, departure.sequence, departure.time)
    }
  }
}
