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
  private(set) var refusal: InputRefusal?
  private(set) var deferredActions: [DeferredAction] = []

  var world: World { scene.world }
  var history: History { scene.history }
  var layout: BodyLayout { BodyLayout(scene) }

  /// Refuses the input; `Model.withContext` throws the refusal once the handler has returned.
  mutating func showError(_ reason: String) { refusal = InputRefusal(reason) }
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
      showError(
        count == 1
          ? "there is only one \(itemName)"
          : "this is the \(distance < 0 ? "first" : "last") \(itemName)")
    }
    return newIndex
  }
}

extension ActionContext {
  init(_ scene: Scene) {
    self.scene = scene
    cursor = scene.cursor
    display = scene.display
  }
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
  /// Does the same as `updateTabs` for the state of one tab.
  mutating func update<Owner: TabDefinition>(
    _ owner: Owner.Type, _ body: (inout Owner, inout ActionContext) -> Void
  ) {
    updateTabs { body(&$0.tabs[owner], &$1) }
  }

  /// Lets tabs follow a change that goes ahead whatever they reply.
  mutating func updateTabs(_ body: (inout Model, inout ActionContext) -> Void) {
    do throws(InputRefusal) { try withContext(body) } catch { report(error) }
  }

  /// Runs `body` with a new `ActionContext`, then applies the changes and actions that `body`
  /// requested.
  ///
  /// If `isPlain` is true, the context's `scene` has the display settings of `--plain` mode:
  /// line-based output and ASCII symbols.
  @discardableResult
  mutating func withContext(
    isPlain: Bool = false, _ body: (inout Model, inout ActionContext) -> Void
  ) throws(InputRefusal) -> UpdateEffect {
    let deferredActions: [DeferredAction]
    let refusal: InputRefusal?
    // The `Scene` holds a reference to the history. This scope releases it before the history
    // changes, which avoids a copy-on-write.
    do {
      var context = ActionContext(Scene(isPlain ? plainModeModel : self))
      context.display = display
      context.notice = notice
      body(&self, &context)
      (cursor, display, notice) = (context.cursor, context.display, context.notice)
      historyCache.recordProgress(context.lastScannedStep, in: history)
      deferredActions = context.deferredActions
      refusal = context.refusal
    }
    var effect = UpdateEffect.none
    for action in deferredActions { effect = try perform(deferredAction: action) }
    if let refusal { throw refusal }
    return effect
  }

  private mutating func perform(deferredAction: DeferredAction) throws(InputRefusal) -> UpdateEffect
  {
    switch deferredAction {
    case .action(let action): return try perform(action)
    case .command(let command): try give(.chosen([command]))
    case .applyAndClose(let commands):
      try give(.chosen(commands))
      returnToTab()
    case .ask(let question): try give(.question(question))
    case .historyCommand(let command): try performHistoryCommand(command)
    case .beginLongRunningCommand(let pendingWork): try begin(pendingWork)
    case .search(let command): try beginSearch(command)
    case .recordNearestMiss(let miss): try recordNearestMiss(miss)
    case .goToBranch(let branch): try goToBranch(at: branch)
    case .goToLessonStop(let stopIndex): try goTo(stop: stopIndex)
    case .goToPreviousLessonStop: try moveInLesson(previousLessonMove)
    case .playAnswer(let number): try playAnswer(toQuestion: number)
    case .parts(let command): return try execute(command)
    case .playChoice(let plan, let words):
      history.seek(plan.step)
      try give(.setUp(LogSetUp(choice: plan, asking: words)))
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
