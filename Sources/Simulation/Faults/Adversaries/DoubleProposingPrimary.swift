internal import PBFT

/// A Byzantine primary that sends each backup a second, conflicting proposal for a sequence number,
/// some time after the first.
///
/// The second proposal holds another authentic request if one is known, and otherwise the null
/// request.
struct DoubleProposingPrimary: Adversary {
  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let (prePrepare, batch) = replica.ownProposal(in: message) else {
      return [OutgoingMessage(message)]
    }
    let conflictingBatch = replica.otherRequest(than: batch).map { Batch([$0]) } ?? .null
    guard conflictingBatch.digest != prePrepare.digest else { return [OutgoingMessage(message)] }
    // The second proposal should arrive after the first, but while the first is still in the log.
    let secondProposalDelay = Duration(microseconds: replica.settings.resendPeriod.microseconds / 4)
    return [
      OutgoingMessage(message),
      OutgoingMessage(
        replica.proposal(conflictingBatch, at: prePrepare.sequence, in: prePrepare.view),
        after: secondProposalDelay),
    ]
  }
}
