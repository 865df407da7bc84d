internal import PBFT

/// A Byzantine behaviour that falsely reports a request as prepared or pre-prepared in a
/// VIEW-CHANGE.
///
/// It implements the faults `invent-prepared` and `invent-pre-prepared`, which apply to view
/// changes with MACs (TOCS 2002, §4.5).
///
/// The false entry is for sequence number h + 1 in the previous view. Its digest differs from the
/// one that the replica really prepared.
struct ViewChangeEntryForger: Adversary {
  /// Whether the false entry goes into the prepared set *P* as well as the pre-prepared set *Q*.
  let forgesPreparedEntry: Bool

  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let originalViewChange = replica.ownViewChange(in: message),
      let originalLogReport = originalViewChange.claims,
      originalViewChange.view.numberInEpoch > 0
    else { return nil }
    let n: SequenceNumber = originalLogReport.low.next
    let preparedDigest: Digest? = replica.claims.prepared.first { $0.sequence == n }?.digest
    let digest: Digest =
      candidateBatches(at: replica).map(\.digest).first { $0 != preparedDigest } ?? .bogus
    let inventedEntry: Claims.Entry = Claims.Entry(
      n, digest,
      in: View(originalViewChange.view.numberInEpoch - 1, in: originalViewChange.view.epoch))
    // Remove the true entries for n, because a receiver accepts only a limited number of entries
    // per sequence number.
    let withInventedEntry: ([Claims.Entry]) -> [Claims.Entry] = {
      [inventedEntry] + $0.filter { $0.sequence != n }
    }
    let forgedLogReport: Claims = originalLogReport.with(
      prepared: forgesPreparedEntry ? withInventedEntry(originalLogReport.prepared) : nil,
      prePrepared: withInventedEntry(originalLogReport.prePrepared))
    return .viewChange(originalViewChange.replacingClaims(forgedLogReport, by: replica.signer))
  }

  /// Answers a FETCH for the batch named in the false VIEW-CHANGE entry.
  ///
  /// The replica's normal handler cannot answer, because its log does not hold that batch at that
  /// sequence number.
  func extraResponses(to message: Message, at replica: Replica) -> [AddressedMessage] {
    guard case .fetch(let fetch) = message, case .batch(let n, let digest) = fetch.item,
      n == replica.lowWatermark.next,
      let batch = candidateBatches(at: replica).first(where: { $0.digest == digest })
    else { return [] }
    let data: DataMessage = DataMessage(
      fetch.item, .batch(batch), replica: replica.id,
      by: replica.signer.usingSingleMAC(for: fetch.replica))
    return [(.data(data), .replica(fetch.replica))]
  }

  /// Returns the batches that the replica could falsely report: one for each waiting request,
  /// followed by those in its log.
  private func candidateBatches(at replica: Replica) -> [Batch] {
    replica.waitingRequests.map { Batch([$0.request]) } + replica.log.slots.compactMap(\.batch)
  }
}
