internal import Cells

/// Defines a tab: its name, its keys, and how it is drawn, clicked and printed in plain mode.
///
/// Requirements that most tabs don't need have default implementations.
protocol TabDefinition: Sendable {
  /// The name in the tab bar.
  static var title: String { get }

  /// The name in settings and benchmarks, whose first letter is the tab's key.
  ///
  /// It follows from the title unless a release has used another.
  static var word: String { get }

  /// A short description of what the tab shows.
  static var purpose: String { get }

  /// Whether the tab shows something that only PBFT has.
  static var requiresPBFT: Bool { get }

  /// The key bindings that are specific to this tab.
  static var keys: [KeyBinding] { get }

  /// The parts of the tab's screen, each with its click targets.
  ///
  /// They fill the space above the rows that all tabs share: `bodyLayout.above`.
  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart]

  /// What the tab highlights, and so what the keys act on.
  static func selection(in model: Model) -> SelectedItem
  /// Forgets the tab's own highlighted item, because a replica has been selected.
  static func clearSelection(_ model: inout Model)
  /// The tab's own actions for the selection.
  static func actions(in model: Model) -> [OfferedAction]
  /// Whether the tab can highlight each of the messages in flight.
  static var listsMessages: Bool { get }
  /// How to select a message, for the answer to a key that needs one.
  static var messageHint: String { get }

  /// What has been typed to search the tab's list; nil if letters act as keys on this tab.
  static func filter(in model: Model) -> TypedFilter?
  static func setFilter(_ filter: TypedFilter, in model: inout Model)

  /// The plain-mode commands that print what the tab shows.
  static var queries: [TabQuery] { get }

  /// The legend for the symbols that this tab introduces.
  static func legend(_ scene: Scene) -> [LegendChapter]

  /// Opens the tab.
  static func open(_ model: inout Model)

  /// Handles Esc; returns false if Esc should leave the tab.
  static func handleEscape(_ model: inout Model) -> Bool

  /// Scrolls what is under the pointer; returns false if the wheel should act like the arrow keys.
  static func handleWheel(
    _ model: inout Model, by distance: Int, at position: Position, _ bodyLayout: BodyLayout
  ) -> Bool

  /// Brings the state of this tab up to date; called after every input, whichever tab is shown.
  static func refresh(_ model: inout Model)
}

extension TabDefinition {
  static var word: String { Tab.typed(title) }

  static var requiresPBFT: Bool { false }

  static var keys: [KeyBinding] { [] }

  static func clearSelection(_ model: inout Model) {}
  static func actions(in model: Model) -> [OfferedAction] { [] }
  static var listsMessages: Bool { false }
  static var messageHint: String { "press N for the Network tab, then ↓" }
  static func filter(in model: Model) -> TypedFilter? { nil }
  static func setFilter(_ filter: TypedFilter, in model: inout Model) {}
  static func legend(_ scene: Scene) -> [LegendChapter] { [] }

  static func open(_ model: inout Model) { model.tab = Tab(self) }

  static func handleEscape(_ model: inout Model) -> Bool { false }

  static func handleWheel(
    _ model: inout Model, by distance: Int, at position: Position, _ bodyLayout: BodyLayout
  ) -> Bool { false }

  static func refresh(_ model: inout Model) {}

  /// Makes a key binding that applies only on this tab.
  static func key(
    _ keys: [Key], _ label: String, _ action: some TabAction, _ hint: String, _ help: String,
    command: String? = nil, rank: Int? = nil
  ) -> KeyBinding {
    KeyBinding(
      keys, label, .onTab(action), hint, help, in: .tab(Tab(self)), command: command,
      rank: rank)
  }
}

/// An action that a key or a click performs on one tab only.
protocol TabAction: Hashable, Sendable {
  /// Performs the action on the model.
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
