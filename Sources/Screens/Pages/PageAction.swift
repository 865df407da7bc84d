/// An action that a key or a click performs on one tab only.
protocol TabAction: Hashable, Sendable {
  /// Does it.
  func perform(on model: inout Model) -> UpdateEffect
}

/// A type-erased `TabAction`, so that `Action` can hold the action of any tab.
package struct AnyTabAction: Sendable {
  let action: any TabAction
}

extension AnyTabAction: Hashable {
  package static func == (one: AnyTabAction, other: AnyTabAction) -> Bool {
    AnyHashable(one.action) == AnyHashable(other.action)
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(AnyHashable(action)) }
}

extension Action {
  /// Wraps an action that belongs to one tab.
  static func onTab(_ action: some TabAction) -> Action { .own(AnyTabAction(action: action)) }
}
