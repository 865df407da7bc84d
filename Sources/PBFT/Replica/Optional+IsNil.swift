extension Optional {
  /// Whether the optional is nil.
  ///
  /// `== nil` copies an `Equatable` wrapped value, which is too slow for checks that run on every
  /// message.
  @inline(__always)
  var isNil: Bool { if case .none = self { true } else { false } }
}
