/// The batches known for one sequence number, in order of arrival.
///
/// There is nearly always just one batch, which is stored without an array.
public struct Batches: Hashable, Sendable {
  private var firstBatch: Batch?
  private var laterBatches: [Batch] = []
  /// An order-independent hash of the batches, updated on each append because a state-space search
  /// reads it often.
  private(set) var orderIndependentHash = UInt64(0)

  init() {}

  mutating func append(_ batch: Batch) {
    orderIndependentHash &+= Fingerprint.bits { $0.combine(batch) }
    if firstBatch.isNil { firstBatch = batch } else { laterBatches.append(batch) }
  }
}

extension Batches: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { firstBatch.isNil ? 0 : 1 + laterBatches.count }

  public subscript(index: Int) -> Batch {
    if index == 0, let firstBatch { return firstBatch }
    return laterBatches[index - 1]
  }
}

extension Batches: Fingerprintable {
  /// Hashes the number of batches, and then each batch in order.
  ///
  /// Saved sessions contain hashes that were computed this way, so `orderIndependentHash` cannot be
  /// used here.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    for batch in self { fingerprint.combine(batch) }
  }
}
