/// A list that changes near its end and shares its older parts with its copies.
///
/// A history keeps many copies of each log. Changing a copy of an array copies all of it; changing a copy of this
/// list copies one chunk, one group of chunks and the list of groups.
@usableFromInline package struct SharedList<Element: Sendable>: Sendable {
  /// Groups of chunks of elements; all are full but the last, and none is empty.
  @usableFromInline var groups: [[[Element]]] = []
  @usableFromInline var length: Int = 0
  @inlinable static var chunkSize: Int { 32 }
  @inlinable static var groupSize: Int { 32 * chunkSize }

  @inlinable package init() {}

  @inlinable package init(_ elements: some Sequence<Element>) {
    for element in elements { append(element) }
  }

  @inlinable package mutating func append(_ element: Element) {
    if length % Self.groupSize == 0 { groups.append([]) }
    let group: Int = length / Self.groupSize
    if length % Self.chunkSize == 0 {
      var chunk: [Element] = []
      chunk.reserveCapacity(Self.chunkSize)
      groups[group].append(chunk)
    }
    groups[group][length % Self.groupSize / Self.chunkSize].append(element)
    length += 1
  }

  /// Takes time in proportion to the number of elements after `index`.
  @inlinable package mutating func insert(_ element: Element, at index: Int) {
    append(element)
    for position in (index..<length - 1).reversed() { swapAt(position, position + 1) }
  }

  /// Keeps the first `count` elements.
  @inlinable package mutating func truncate(to count: Int) {
    while length > count {
      length -= 1
      let group: Int = length / Self.groupSize
      groups[group][length % Self.groupSize / Self.chunkSize].removeLast()
      if length % Self.chunkSize == 0 { groups[group].removeLast() }
      if length % Self.groupSize == 0 { groups.removeLast() }
    }
  }
}

extension SharedList: RandomAccessCollection, MutableCollection {
  @inlinable package var startIndex: Int { 0 }
  @inlinable package var endIndex: Int { length }

  @inlinable package subscript(index: Int) -> Element {
    _read {
      yield groups[index / Self.groupSize][index % Self.groupSize / Self.chunkSize][
        index % Self.chunkSize]
    }
    _modify {
      yield &groups[index / Self.groupSize][index % Self.groupSize / Self.chunkSize][
        index % Self.chunkSize]
    }
  }
}

extension SharedList: Equatable where Element: Equatable {}
extension SharedList: Hashable where Element: Hashable {}

extension SharedList: Fingerprintable where Element: Fingerprintable {
  /// Produces the same fingerprint as an array of the same elements.
  @usableFromInline package func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    for element in self { fingerprint.combine(element) }
  }
}

extension SharedList<AcceptedEntry> {
  /// The index of the first entry at or above n, in a log that is in order and may have gaps.
  package func firstIndex(from n: SequenceNumber) -> Int {
    // No entry has a sequence number below its position, so the search can start there.
    self[..<Swift.min(Swift.max(n.number, 0), count)].lastIndex { $0.sequence < n }.map { $0 + 1 }
      ?? 0
  }

  /// The entry at n, if there is one.
  package func entry(at n: SequenceNumber) -> AcceptedEntry? {
    let index: Int = firstIndex(from: n)
    return index < count && self[index].sequence == n ? self[index] : nil
  }

  /// Adds an entry, or replaces the one with the same sequence number.
  package mutating func put(_ entry: AcceptedEntry) {
    let index: Int = firstIndex(from: entry.sequence)
    if index < count, self[index].sequence == entry.sequence {
      self[index] = entry
    } else {
      insert(entry, at: index)
    }
  }
}
