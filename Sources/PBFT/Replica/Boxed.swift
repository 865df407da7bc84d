/// A value that starts empty.
protocol EmptyByDefault: Hashable, Sendable {
  init()
}

/// State that most clusters never use: one word, with nothing to copy while it is empty.
enum Boxed<Value: EmptyByDefault>: Hashable, Sendable {
  case empty
  indirect case filled(Value)

  var value: Value {
    get { if case .filled(let value) = self { value } else { Value() } }
    _modify {
      var value: Value = self.value
      // Releases the box, so that the value's arrays are changed in place.
      self = .empty
      defer { if value != Value() { self = .filled(value) } }
      yield &value
    }
  }

  var isEmpty: Bool { if case .empty = self { true } else { false } }
}
