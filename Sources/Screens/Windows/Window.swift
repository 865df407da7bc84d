internal import Cells
internal import Evidence

/// A pop-up window over the current tab.
///
/// A window keeps its own state, handles key presses and draws itself.
protocol Window: Sendable {
  /// Whether the window describes the selected replica.
  ///
  /// If so, the shortcuts that select a replica work while the window is open.
  var showsSelectedReplica: Bool { get }
  /// Whether the window describes the current step.
  ///
  /// If so, the shortcuts that move through the history work while the window is open.
  var showsCurrentStep: Bool { get }
  /// Returns whether the window stays open when a key that it does not use performs `action`.
  func staysOpen(for action: Action) -> Bool
  /// Whether the window receives key presses unchanged.
  ///
  /// If false, a custom shortcut from the user's settings is first translated to the default key
  /// for the same action.
  var receivesRawKeys: Bool { get }
  /// Whether the window takes any character as text, in any script.
  var isEditingFreeText: Bool { get }
  /// Whether the user can type into the window, which then keeps every key that could be text.
  var takesText: Bool { get }
  /// The search text that filters the window's list.
  ///
  /// The value is nil if the window treats typed letters as shortcuts instead.
  var search: SearchFilter? { get }
  /// Updates the window's search text after the user presses `key`.
  ///
  /// `filter` is the new search text. Returns false if the window does not treat `key` as search
  /// input.
  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool
  /// Returns the kinds of data that this window needs from the simulation's history, such as the
  /// list of invariant violations.
  func requiredHistoryData(in scene: Scene) -> [HistoryLookup]

  /// Returns the waits that this window explains, if any.
  func diagnosisSubject(in scene: Scene) -> Diagnosis.Subject?

  func draw(_ buffer: inout CellBuffer, _ region: Region, _ scene: Scene)
  /// Handles a key; returns false if the window does not use it.
  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool
  /// Moves up (-1) or down (1).
  mutating func handleWheel(by distance: Int, _ context: inout ActionContext)
  mutating func click(at position: Position, _ context: inout ActionContext)
  /// Updates the window from the model after every input; returns false if the window should close.
  mutating func refresh(from model: Model) -> Bool
}

extension Window {
  var showsSelectedReplica: Bool { false }
  var showsCurrentStep: Bool { false }
  var receivesRawKeys: Bool { false }
  var isEditingFreeText: Bool { false }
  var takesText: Bool { search != nil || isEditingFreeText }
  var search: SearchFilter? { nil }
  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool { false }
  func requiredHistoryData(in scene: Scene) -> [HistoryLookup] { [] }
  func diagnosisSubject(in scene: Scene) -> Diagnosis.Subject? { nil }
  mutating func click(at position: Position, _ context: inout ActionContext) {}
  mutating func refresh(from model: Model) -> Bool { true }

  /// A window stays open for global actions, and for those that change what it shows.
  ///
  /// The key that opens a window also closes it, so that key must find the window still open.
  func staysOpen(for action: Action) -> Bool {
    switch action {
    case _ where action.isGlobal: true
    case .faultMenu, .explainProgress, .showReplicaState, .toggleJumpMenu,
      .compareBranches, .listOtherTabs,
      .chooseVariableToWatch, .invariants:
      true
    case .togglePaneZoom: self is StateWindow
    case .undo: showsCurrentStep
    case .selectReplica, .nextPane, .previousPane: showsSelectedReplica
    case .forward, .back, .stepToSignificantEvent, .goToStart, .goToEnd, .pageUpOrDown, .next,
      .previous,
      .moveOnTimeline, .continueOrPause,
      .goBackInLesson,
      .runOrPause, .runBackOrPause, .runFromStart, .faster, .slower, .nextBranch:
      showsCurrentStep
    default: false
    }
  }
}
