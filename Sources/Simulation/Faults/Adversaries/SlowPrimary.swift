internal import PBFT

/// A primary that sends its proposals one at a time, and waits for `pause` before each one.
struct SlowPrimary: Adversary {
  let pause: Duration
  /// The scheduled send times of the recent proposals, earliest first.
  private var scheduledSends: [ScheduledSend] = []

  private struct ScheduledSend: Hashable, Sendable {
    let view: View
    let sequence: SequenceNumber
    let time: Instant
  }

  init(pause: Duration) { self.pause = pause }

  /// Returns `message` for sending, with a delay if it is one of this primary's own proposals.
  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else {
      return [OutgoingMessage(message)]
    }
    let existingSend = scheduledSends.first {
      $0.view == prePrepare.view && $0.sequence == prePrepare.sequence
    }
    let sendTime = existingSend?.time ?? max(now, scheduledSends.last?.time ?? now) + pause
    if existingSend == nil {
      scheduledSends.removeAll { $0.sequence <= replica.lowWatermark || $0.view < replica.view }
      scheduledSends.append(
        ScheduledSend(view: prePrepare.view, sequence: prePrepare.sequence, time: sendTime))
    }
    let delay = max(0, sendTime.microseconds - now.microseconds)
    return [OutgoingMessage(message, after: Duration(microseconds: delay))]
  }

  func hashState(into fingerprint: inout Fingerprint) {
    fingerprint.combine(scheduledSends.count)
    for scheduledSend in scheduledSends {
      fingerprint.combine(scheduledSend.view, scheduledSend.sequence, scheduledSend.time)
    }
  }
}
