internal import Evidence
internal import Language
internal import Questions
internal import Scenarios
internal import Search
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

  init(_ scene: Scene) {
    self.scene = scene
    cursor = scene.cursor
    display = scene.display
  }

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
  case parts(PartsCommand), replaceParts(PartList)
  case playChoice(ChoicePlan, words: String)
  /// Replaces the notice of an earlier request.
  case showNotice(String)
  case suspendRun, setSpeed(Speed)
  case open(any Window), closeWindow
  /// Opens the command prompt with this text already typed.
  case openPrompt(String)
  case choose(HelpEntry)
  case eventLoopEffect(UpdateEffect)
}
