/// The batches known for one number, in order of arrival: nearly always one, which needs no list.
public struct Batches: Hashable, Sendable {
  private var only: Batch?
  private var others: [Batch] = []
  /// Which they are, whatever their order; worked out as they come, since a search asks again and again.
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
  /// As a list, which is what old sessions know.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    for batch in self { fingerprint.combine(batch) }
  }
}
