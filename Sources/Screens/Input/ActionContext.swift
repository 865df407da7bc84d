internal import Evidence
internal import Search
internal import Language
internal import Simulation

/// The application state that a tab or window can access while it handles an input.
///
/// The handler can change properties such as `cursor` directly. For other changes, it passes a
/// ``DeferredAction`` to `request`.
struct ActionContext {
  /// A read-only snapshot of the application state, taken before the input is handled.
  let scene: Scene
  /// The current tab, and the selections that all tabs share.
  var cursor: ScreenSelection
  /// The screen size and display options, such as whether a pane is zoomed.
  var display: Display
  var notice: Notice?
  /// The last simulation step that the tab has scanned, for the progress indicator.
  ///
  /// Only tabs that scan a long history in chunks set this. Other tabs leave it at `.max`.
  var lastScannedStep: Int = .max
  fileprivate var deferredActions: [DeferredAction] = []

  var world: World { scene.world }
  var history: History { scene.history }
  var layout: BodyLayout { BodyLayout(scene) }

  mutating func showError(_ reason: String) { notice = Notice(error: reason) }
  mutating func request(_ deferredActions: DeferredAction...) {
    self.deferredActions += deferredActions
  }

  /// Returns a list index moved by `distance` and clamped to the list.
  ///
  /// If the index stays the same, shows the user a notice with the reason.
  mutating func movedIndex(_ index: Int, by distance: Int, of count: Int, _ itemName: String) -> Int
  {
    let newIndex = min(max(index + distance, 0), count - 1)
    if newIndex == index {
      notice = Notice(
        error: count == 1
          ? "there is only one \(itemName)"
          : "this is the \(distance < 0 ? "first" : "last") \(itemName)")
    }
    return newIndex
  }
}

extension ActionContext {
  /// Creates a context for trying a handler, whose changes are then discarded.
  init(_ scene: Scene) { self.init(scene: scene, cursor: scene.cursor, display: scene.display) }
}

/// A change that an input handler requests, and that is performed after the handler returns.
indirect enum DeferredAction {
  case action(Action)
  case command(Command)
  /// Performs all of the commands or none, and closes the window if they succeed.
  case applyAndClose([Command])
  /// Does the same for a choice in the What if menu.
  case ask(PlannedQuestion)
  case historyCommand(TimeCommand)
  case beginLongRunningCommand(PendingWork)
  case search(SearchCommand), recordNearestMiss(Attack)
  case goToBranch(Int), goToLessonStop(Int), goToPreviousLessonStop
  case playAnswer(question: Int?)
  case parts(PartsCommand)
  case playChoice(ChoicePlan, words: String)
  case suspendRun, setSpeed(Speed)
  case open(any Window), closeWindow
  /// Opens the command prompt with this text already typed.
  case openPrompt(String)
  case eventLoopEffect(UpdateEffect)
}

extension Model {
  /// Runs `body` on a tab's state, and then performs the actions that `body` requested.
  @discardableResult
  mutating func update<Owner: TabDefinition>(
    _ owner: Owner.Type, _ body: (inout Owner, inout ActionContext) -> Void
  ) -> UpdateEffect {
    withContext { body(&$0.tabs[owner], &$1) }
  }

  /// Runs `body` with a new `ActionContext`, then applies the changes and actions that `body`
  /// requested.
  ///
  /// If `isPlain` is true, the context's `scene` has the display settings of `--plain` mode:
  /// line-based output and ASCII symbols.
  @discardableResult
  mutating func withContext(
    isPlain: Bool = false, _ body: (inout Model, inout ActionContext) -> Void
  ) -> UpdateEffect {
    let (deferredActions, lastScannedStep): ([DeferredAction], Int)
    // The `Scene` holds a reference to the history. This scope releases it before the history
    // changes, which avoids a copy-on-write.
    do {
      var context = ActionContext(
        scene: Scene(isPlain ? plainModeModel : self), cursor: cursor, display: display,
        notice: notice)
      body(&self, &context)
      (cursor, display, notice) = (context.cursor, context.display, context.notice)
      (deferredActions, lastScannedStep) = (context.deferredActions, context.lastScannedStep)
    }
    historyCache.recordProgress(lastScannedStep, in: history)
    return deferredActions.map { perform(deferredAction: $0) }.last ?? .none
  }

  private mutating func perform(deferredAction: DeferredAction) -> UpdateEffect {
    switch deferredAction {
    case .action(let action): return perform(action)
    case .command(let command): performCommand(command)
    case .applyAndClose(let commands): if performCommands(commands) { returnToTab() }
    case .ask(let question): ask(question)
    case .historyCommand(let command): performHistoryCommand(command)
    case .beginLongRunningCommand(let pendingWork): begin(pendingWork)
    case .search(let command): beginSearch(command)
    case .recordNearestMiss(let miss): recordNearestMiss(miss)
    case .goToBranch(let branch): goToBranch(at: branch)
    case .goToLessonStop(let stopIndex): goTo(stop: stopIndex)
    case .goToPreviousLessonStop: moveInLesson(previousLessonMove)
    case .playAnswer(let number): playAnswer(toQuestion: number)
    case .parts(let command): return execute(command)
    case .playChoice(let plan, let words): play(plan, asking: words)
    case .suspendRun: suspendRun()
    case .setSpeed(let speed): preferences.speed = speed
    case .open(let newWindow): window = newWindow
    case .closeWindow: returnToTab()
    case .openPrompt(let text): openPrompt(text)
    case .eventLoopEffect(let effect): return effect
    }
    return .none
  }
}
