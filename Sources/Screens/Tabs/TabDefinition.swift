internal import Cells
internal import PBFT

/// The definition of one tab: its state, name and key bindings, and how it is drawn, clicked and
/// printed as plain text.
///
/// Requirements that most tabs don't need have default implementations.
protocol TabDefinition: Sendable {
  init()

  /// The name in the tab bar.
  static var title: String { get }

  /// The tab's identifier in settings and benchmarks, which stays the same across releases.
  ///
  /// Typing its first letter in upper case opens the tab. The default is derived from `title`, so
  /// if you change a title, define `stableName` to keep the old identifier.
  static var stableName: String { get }

  /// A short description of what the tab shows.
  static var shortDescription: String { get }

  /// Whether the tab shows something that only PBFT has.
  static var requiresPBFT: Bool { get }

  /// The key bindings that are specific to this tab.
  static var keys: [KeyBinding] { get }

  /// Returns the drawable parts of the tab, each with its click targets.
  ///
  /// The parts fill the region `bodyLayout.tabArea`.
  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart]

  /// Returns the highlighted item, the target of keyboard commands.
  func selection(in scene: Scene) -> SelectedItem
  /// Clears the tab's own selection; called when the user selects a replica.
  mutating func clearSelection()
  /// Returns the tab-specific actions for the selected item.
  func actions(in scene: Scene) -> [OfferedAction]
  /// Whether this tab lists the in-flight messages for the user to select.
  static var listsMessages: Bool { get }
  /// The hint on how to select a message, shown when the user tries to act on a message without
  /// selecting one.
  static func messageSelectionHint(_ keys: KeyMap) -> String

  /// The search text that filters the tab's list; nil if typed letters act as keyboard shortcuts
  /// instead.
  var searchFilter: SearchFilter? { get }
  mutating func setSearchFilter(_ filter: SearchFilter, in scene: Scene)

  /// The commands of the line-based `--plain` mode that print what the tab shows.
  static var plainModeCommands: [TabQuery] { get }

  /// The legend for the symbols that this tab introduces.
  static func legend(_ scene: Scene) -> [LegendSection]

  /// The kinds of data, such as the message log, that the tab needs from the history.
  ///
  /// This data is kept up to date while the tab is shown.
  var requiredHistoryData: [HistoryLookup] { get }
  /// Whether the tab is still loading its content from the history.
  ///
  /// Loading continues on each timer tick.
  var isScanningHistory: Bool { get }
  /// Returns the tab's tables for a web page; nil if the page's logs and diagrams stand for the tab.
  func summary(in scene: Scene) -> TabSummary?
  /// Prepares the tab just before a key press opens it; `selection` is the item selected on the
  /// previous tab.
  mutating func open(from selection: SelectedItem, _ context: inout ActionContext)

  /// Returns the reason why the tab currently blocks an action; nil if the action is allowed.
  func rejectionReason(of action: Action) -> String?
  /// Handles Esc; returns false if Esc should leave the tab.
  mutating func handleEscape(_ context: inout ActionContext) -> Bool

  /// Scrolls what is under the pointer; returns false if the wheel should act like the arrow keys.
  mutating func handleWheel(by distance: Int, at position: Position, _ context: inout ActionContext)
    -> Bool

  /// Brings the state of this tab up to date; called after every input, whichever tab is shown.
  mutating func refresh(_ context: inout ActionContext)
}

extension TabDefinition {
  static var stableName: String { Tab.lowercasedAndHyphenated(title) }

  static var requiresPBFT: Bool { false }

  mutating func clearSelection() {}
  func actions(in scene: Scene) -> [OfferedAction] { [] }
  static var listsMessages: Bool { false }
  static func messageSelectionHint(_ keys: KeyMap) -> String {
    "press \(keys.name(of: .showTab(.network))) for the Network tab, then ↓"
  }
  var searchFilter: SearchFilter? { nil }
  mutating func setSearchFilter(_ filter: SearchFilter, in scene: Scene) {}
  static func legend(_ scene: Scene) -> [LegendSection] { [] }

  mutating func open(from selection: SelectedItem, _ context: inout ActionContext) {}
  var requiredHistoryData: [HistoryLookup] { [] }
  var isScanningHistory: Bool { false }
  func summary(in scene: Scene) -> TabSummary? { nil }
  func rejectionReason(of action: Action) -> String? { nil }

  mutating func handleEscape(_ context: inout ActionContext) -> Bool { false }

  mutating func handleWheel(by distance: Int, at position: Position, _ context: inout ActionContext)
    -> Bool
  { false }

  mutating func refresh(_ context: inout ActionContext) {}

  /// Makes a key binding that applies only on this tab.
  static func keyBinding(
    _ keys: [Key], _ label: String, _ action: some TabAction, _ hint: String, _ help: String,
    command: String? = nil, rank: Int? = nil
  ) -> KeyBinding {
    KeyBinding(
      keys, label, .onTab(action), hint, help, in: .tab(Tab(self)), command: command,
      footerPriority: rank)
  }
}

/// A tab-specific action, triggered by a key press or a click.
protocol TabAction: Hashable, Sendable {
  associatedtype Owner: TabDefinition
  func perform(on tab: inout Owner, _ context: inout ActionContext)
}

extension TabAction {
  func perform(on model: inout Model) throws(InputRefusal) -> UpdateEffect {
    try model.withContext { perform(on: &$0.tabs[Owner.self], &$1) }
  }
}

/// A type-erased `TabAction`, so that `Action` can hold the action of any tab.
package struct AnyTabAction: Sendable {
  let action: any TabAction
}

extension AnyTabAction: Hashable {
  package static func == (lhs: AnyTabAction, rhs: AnyTabAction) -> Bool {
    func equalsRight<Left: TabAction>(_ left: Left) -> Bool { left == rhs.action as? Left }
    return equalsRight(lhs.action)
  }

  package func hash(into hasher: inout Hasher) { action.hash(into: &hasher) }
}

extension Action {
  /// Converts a tab-specific action to a general `Action`.
  static func onTab(_ action: some TabAction) -> Action {
    .tabSpecific(AnyTabAction(action: action))
  }
}
