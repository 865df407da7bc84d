internal import PBFT

/// A primary that skips one sequence number, and shifts all its later proposals up by one.
///
/// Retransmissions of earlier proposals keep their sequence numbers.
struct SkippedNumber: Adversary {
  /// The range in which a sequence number may be skipped; nil allows any.
  let numbers: ClosedRange<SequenceNumber>?
  /// The skipped sequence number and its view.
  private var gap: Place?
  /// The last sequence number that the honest replica code had assigned as of the previous step.
  private var given: Place?

  private struct Place: Equatable {
    let view: View
    let number: SequenceNumber
  }

  init(numbers: ClosedRange<SequenceNumber>?) { self.numbers = numbers }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else { return [Outgoing(message)] }
    let n = prePrepare.sequence
    if gap?.view != prePrepare.view {
      // Only a new proposal opens a gap.
      guard n > lastGiven(by: replica), numbers?.contains(n) ?? true else {
        return [Outgoing(message)]
      }
      gap = Place(view: prePrepare.view, number: n)
    }
    guard let gap, n >= gap.number else { return [Outgoing(message)] }
    return [Outgoing(message.altered(.sequence(n.next), by: replica.signer))]
  }

  private func lastGiven(by replica: Replica) -> SequenceNumber {
    if let given, given.view == replica.view { return given.number }
    return replica.newView?.prePrepares.last?.sequence ?? replica.low
  }

  mutating func ownMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    given = Place(view: replica.view, number: replica.lastAssigned)
    return []
  }

  func combineMemory(into fingerprint: inout Fingerprint) {
    fingerprint.combine(gap?.view, gap?.number, given?.view, given?.number)
  }
}
