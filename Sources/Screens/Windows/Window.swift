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
  /// Whether an action that the window does not use closes it, and then acts as usual.
  var closesForOtherActions: Bool { get }
  /// Whether the window receives key presses unchanged.
  ///
  /// If false, a custom shortcut from the user's settings is first translated to the default key
  /// for the same action.
  var receivesRawKeys: Bool { get }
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
  mutating func handleWheel(isUp: Bool, _ context: inout ActionContext)
  mutating func click(at position: Position, _ context: inout ActionContext)
  /// Updates the window from the model after every input; returns false if the window should close.
  mutating func refresh(from model: Model) -> Bool
}

extension Window {
  var showsSelectedReplica: Bool { false }
  var showsCurrentStep: Bool { false }
  var closesForOtherActions: Bool { false }
  var receivesRawKeys: Bool { false }
  var search: SearchFilter? { nil }
  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool { false }
  func requiredHistoryData(in scene: Scene) -> [HistoryLookup] { [] }
  func diagnosisSubject(in scene: Scene) -> Diagnosis.Subject? { nil }
  mutating func handleWheel(isUp: Bool, _ context: inout ActionContext) {
    _ = handle(isUp ? .up : .down, &context)
  }
  mutating func click(at position: Position, _ context: inout ActionContext) {}
  mutating func refresh(from model: Model) -> Bool { true }

  /// Returns whether an action may run while the window is open.
  ///
  /// - Global actions, such as quitting, are always allowed.
  /// - Opening a window such as the What if menu is allowed, unless the help window is open.
  /// - Selecting another replica is allowed if the window shows the selected replica.
  /// - Moving to another step is allowed if the window shows the current step.
  func allows(_ action: Action) -> Bool {
    switch action {
    case _ where action.isGlobal || closesForOtherActions: true
    case .outcome, .replayWithoutCommand: showsCurrentStep
    case .faultMenu, .explainProgress, .showReplicaState, .toggleJumpMenu, .compareBranches,
      .addNote,
      .chooseVariableToWatch, .invariants:
      !(self is HelpWindow)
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
