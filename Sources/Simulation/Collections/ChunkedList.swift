internal import PBFT

/// An array-like list that is cheap to copy, because copies share the storage of unchanged
/// elements.
///
/// This is a public wrapper around `SharedList`.
public struct ChunkedList<Element: Sendable>: Sendable {
  private var elements: SharedList<Element> = SharedList()

  public var count: Int { elements.count }

  public init() {}

  public init(_ elements: some Sequence<Element>) { self.elements = SharedList(elements) }

  public mutating func append(_ element: Element) { elements.append(element) }
}

extension ChunkedList: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { count }

  public subscript(index: Int) -> Element {
    _read { yield elements[index] }
    _modify { yield &elements[index] }
  }
}

extension ChunkedList: Equatable where Element: Equatable {}
