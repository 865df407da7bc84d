internal import PBFT

/// A primary that skips one sequence number per view, and shifts its later proposals in that view
/// up by one.
///
/// Retransmissions of earlier proposals keep their sequence numbers.
struct SkippedSequenceNumber: Adversary {
  /// The range in which a sequence number may be skipped; nil allows any.
  let sequences: ClosedRange<SequenceNumber>?
  /// The skipped sequence number and its view.
  private var skippedPosition: Position?
  /// The primary's view and last assigned sequence number, as of its previous step.
  ///
  /// A proposal with a higher sequence number is new, not a retransmission.
  private var lastAssigned: Position?

  private struct Position: Equatable {
    let view: View
    let sequence: SequenceNumber
  }

  init(sequences: ClosedRange<SequenceNumber>?) { self.sequences = sequences }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else {
      return [OutgoingMessage(message)]
    }
    let n = prePrepare.sequence
    if skippedPosition?.view != prePrepare.view {
      // Skip a sequence number only for a new proposal, never for a retransmission.
      guard n > lastAssignedSequence(by: replica), sequences?.contains(n) ?? true else {
        return [OutgoingMessage(message)]
      }
      skippedPosition = Position(view: prePrepare.view, sequence: n)
    }
    guard let skippedPosition, n >= skippedPosition.sequence else {
      return [OutgoingMessage(message)]
    }
    return [OutgoingMessage(message.altered(.sequence(n.next), by: replica.signer))]
  }

  private func lastAssignedSequence(by replica: Replica) -> SequenceNumber {
    if let lastAssigned, lastAssigned.view == replica.view { return lastAssigned.sequence }
    return replica.newView?.prePrepares.last?.sequence ?? replica.lowWatermark
  }

  mutating func unpromptedMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    lastAssigned = Position(view: replica.view, sequence: replica.lastAssigned)
    return []
  }

  func combineState(into fingerprint: inout Fingerprint) {
    fingerprint.combine(
      skippedPosition?.view, skippedPosition?.sequence, lastAssigned?.view, lastAssigned?.sequence)
  }
}
