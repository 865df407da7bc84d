internal import PBFT

/// A faulty primary that skips at most one sequence number per view.
///
/// If it skips 3, it sends its proposals 3 and 4 as 4 and 5. Retransmissions of earlier proposals
/// keep their sequence numbers.
struct SequenceSkippingPrimary: Adversary {
  /// The sequence numbers that the primary may skip; nil if it may skip any.
  let skippableRange: ClosedRange<SequenceNumber>?
  /// The skipped sequence number and its view.
  private var skippedSlot: ViewAndSequence?
  /// The last sequence number that the primary assigned before the current step, with its view.
  ///
  /// In that view, a proposal with a higher sequence number is new, not a retransmission.
  private var lastAssignedSlot: ViewAndSequence?

  private struct ViewAndSequence: Equatable {
    let view: View
    let sequence: SequenceNumber
  }

  init(skippableRange: ClosedRange<SequenceNumber>?) { self.skippableRange = skippableRange }

  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else {
      return [OutgoingMessage(message)]
    }
    let n = prePrepare.sequence
    if skippedSlot?.view != prePrepare.view {
      // Skip a sequence number only for a new proposal, never for a retransmission.
      guard n > lastAssignedSequence(by: replica), skippableRange?.contains(n) ?? true else {
        return [OutgoingMessage(message)]
      }
      skippedSlot = ViewAndSequence(view: prePrepare.view, sequence: n)
    }
    guard let skippedSlot, n >= skippedSlot.sequence else {
      return [OutgoingMessage(message)]
    }
    return [OutgoingMessage(message.altered(.sequence(n.next), by: replica.signer))]
  }

  private func lastAssignedSequence(by replica: Replica) -> SequenceNumber {
    if let lastAssignedSlot, lastAssignedSlot.view == replica.view {
      return lastAssignedSlot.sequence
    }
    return replica.newView?.prePrepares.last?.sequence ?? replica.lowWatermark
  }

  /// Returns no messages.
  ///
  /// The method is called after each step, so this adversary uses it to keep `lastAssignedSlot` up
  /// to date.
  mutating func unpromptedMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    lastAssignedSlot = ViewAndSequence(view: replica.view, sequence: replica.lastAssigned)
    return []
  }

  func hashState(into fingerprint: inout Fingerprint) {
    fingerprint.combine(
      skippedSlot?.view, skippedSlot?.sequence, lastAssignedSlot?.view, lastAssignedSlot?.sequence)
  }
}
