/// A type whose `init()` creates its empty value.
protocol EmptyByDefault: Hashable, Sendable {
  init()
}

/// Heap storage for a value that is usually empty.
///
/// The box takes one machine word. An empty box has no heap storage, so it is cheap to copy.
enum Boxed<Value: EmptyByDefault>: Hashable, Sendable {
  case empty
  indirect case filled(Value)

  var value: Value {
    get { if case .filled(let value) = self { value } else { Value() } }
    _modify {
      var value: Value = self.value
      // Release the box first, so that the value's arrays are uniquely referenced and can be
      // changed without copying.
      self = .empty
      defer { if value != Value() { self = .filled(value) } }
      yield &value
    }
  }

  var isEmpty: Bool { if case .empty = self { true } else { false } }
}
