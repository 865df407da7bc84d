internal import PBFT

/// The faults `invent-prepared` and `invent-pre-prepared`, which put a false claim in each
/// VIEW-CHANGE (TOCS 2002, §4.5).
///
/// The claim names a different request at the first sequence number above h, in the view before the
/// new one.
struct InventedClaims: Adversary {
  /// Whether the false claim goes into both *P* and *Q*, rather than only into *Q*.
  let isPrepared: Bool

  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let old = replica.ownViewChange(in: message), let claims = old.claims, old.view.place > 0
    else { return nil }
    let n: SequenceNumber = claims.low.next
    let real: Digest? = replica.claims.prepared.first { $0.sequence == n }?.digest
    let digest: Digest = batches(at: replica).map(\.digest).first { $0 != real } ?? .bogus
    let invented: Claims.Entry = Claims.Entry(
      n, digest, in: View(old.view.place - 1, in: old.view.epoch))
    // The false entry replaces the true ones, because receivers limit the entries per sequence
    // number.
    let replacing: ([Claims.Entry]) -> [Claims.Entry] = {
      [invented] + $0.filter { $0.sequence != n }
    }
    let lie: Claims = claims.with(
      prepared: isPrepared ? replacing(claims.prepared) : nil,
      prePrepared: replacing(claims.prePrepared))
    return .viewChange(old.claiming(lie, by: replica.signer))
  }

  /// Answers a FETCH for the falsely claimed batch, which the honest replica code does not hold at
  /// that sequence number.
  func answers(to message: Message, at replica: Replica) -> [AddressedMessage] {
    guard case .fetch(let fetch) = message, case .batch(let n, let digest) = fetch.item,
      n == replica.low.next,
      let batch = batches(at: replica).first(where: { $0.digest == digest })
    else { return [] }
    let data: DataMessage = DataMessage(
      fetch.item, .batch(batch), replica: replica.id, by: replica.signer.addressing(fetch.replica))
    return [(.data(data), .replica(fetch.replica))]
  }

  /// Returns the authentic batches that the adversary can claim: waiting requests first, then
  /// logged batches.
  private func batches(at replica: Replica) -> [Batch] {
    replica.waiting.map { Batch([$0.request]) } + replica.log.slots.compactMap(\.batch)
  }
}
