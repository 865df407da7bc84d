/// The batches known for one sequence number, in order of arrival.
///
/// There is nearly always just one batch, which is stored without an array.
public struct Batches: Hashable, Sendable {
  private var only: Batch?
  private var others: [Batch] = []
  /// An order-independent hash of the batches, updated on each append because a state-space search
  /// reads it often.
  private(set) var searchKeyBits = UInt64(0)

  init() {}

  mutating func append(_ batch: Batch) {
    searchKeyBits &+= Fingerprint.bits { $0.combine(batch) }
    if only.isNil { only = batch } else { others.append(batch) }
  }
}

extension Batches: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { only.isNil ? 0 : 1 + others.count }

  public subscript(index: Int) -> Batch {
    if index == 0, let only { return only }
    return others[index - 1]
  }
}

extension Batches: Fingerprintable {
  /// Hashes the batches as a list, to match the fingerprints in older saved sessions.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    for batch in self { fingerprint.combine(batch) }
  }
}
