/// A type whose `init()` creates its empty value.
protocol EmptyByDefault: Hashable, Sendable {
  init()
}

/// A box for rarely used state, which takes one machine word and has nothing to copy while empty.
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
