/// A list whose copies share most of their storage, optimised for changes near its end.
///
/// The simulation's history keeps many copies of each log, and changing a shared array would
/// duplicate all of it. This list stores its elements in chunks, and its chunks in groups.
/// Appending or replacing an element duplicates only one chunk, one group and the list of groups.
@usableFromInline package struct SharedList<Element: Sendable>: Sendable {
  /// The elements, in nested arrays: a group holds up to 32 chunks, and a chunk up to 32 elements.
  ///
  /// Only the last group and its last chunk can be partly filled. No group or chunk is empty.
  @usableFromInline var groups: [[[Element]]] = []
  @usableFromInline var length: Int = 0
  @inlinable static var chunkSize: Int { 32 }
  /// The number of elements that fit in one entry of `groups`.
  @inlinable static var groupSize: Int { 32 * chunkSize }

  @inlinable package init() {}

  @inlinable package init(_ elements: some Sequence<Element>) {
    for element in elements { append(element) }
  }

  @inlinable package mutating func append(_ element: Element) {
    if length % Self.groupSize == 0 { groups.append([]) }
    let groupIndex: Int = length / Self.groupSize
    if length % Self.chunkSize == 0 {
      var chunk: [Element] = []
      chunk.reserveCapacity(Self.chunkSize)
      groups[groupIndex].append(chunk)
    }
    groups[groupIndex][length % Self.groupSize / Self.chunkSize].append(element)
    length += 1
  }

  /// Inserts an element, in time proportional to the number of elements after `index`.
  @inlinable package mutating func insert(_ element: Element, at index: Int) {
    append(element)
    for position in (index..<length - 1).reversed() { swapAt(position, position + 1) }
  }

  /// Keeps the first `count` elements.
  @inlinable package mutating func truncate(to count: Int) {
    while length > count {
      length -= 1
      let groupIndex: Int = length / Self.groupSize
      groups[groupIndex][length % Self.groupSize / Self.chunkSize].removeLast()
      if length % Self.chunkSize == 0 { groups[groupIndex].removeLast() }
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
  /// Returns the index of the first entry whose sequence number is at least n, or `count` if there
  /// is none.
  ///
  /// The log must be sorted, but may have gaps.
  package func firstIndex(from n: SequenceNumber) -> Int {
    // An entry's sequence number is never below its index, so the backward search can start at
    // index n.
    self[..<Swift.min(Swift.max(n.number, 0), count)].lastIndex { $0.sequence < n }.map { $0 + 1 }
      ?? 0
  }

  /// The entry at n, if there is one.
  package func entry(at n: SequenceNumber) -> AcceptedEntry? {
    let index: Int = firstIndex(from: n)
    return index < count && self[index].sequence == n ? self[index] : nil
  }

  /// Adds an entry, or replaces the one with the same sequence number.
  package mutating func insertOrReplace(_ entry: AcceptedEntry) {
    let index: Int = firstIndex(from: entry.sequence)
    if index < count, self[index].sequence == entry.sequence {
      self[index] = entry
    } else {
      insert(entry, at: index)
    }
  }
}
