package import Cells
internal import Language
package import PBFT
internal import Scenarios
package import Simulation

/// The whole state of the user interface, including the history of the simulation.
///
/// It is a value: the same model always draws the same screen.
package struct Model: SharedState, Sendable {
  package internal(set) var history: History
  package internal(set) var playback: Playback
  @CopyOnWrite package var preferences: Preferences
  package var display: Display = Display()
  /// The current tab, and the selections that all tabs share.
  package internal(set) var cursor: ScreenSelection = ScreenSelection()
  /// The lesson, quiz or introductory tour that is in progress, if any.
  package internal(set) var teachingAids: TeachingAids
  /// The round, outcome, answer or lesson's stop that the user has reached.
  package internal(set) var presentation: Presentation = Presentation()
  /// The scenarios that can be opened, and the one that is open.
  package var scenarioLibrary: ScenarioLibrary = ScenarioLibrary()
  /// The cached results of scanning the history.
  @CopyOnWrite package internal(set) var historyCache: HistoryLookupCache = HistoryLookupCache()
  @CopyOnWrite var actionLog: ActionLog<UndoableScreen> = ActionLog()
  /// The removals of notes that undo can still reverse.
  var noteRemovals: [NoteRemoval] = []
  /// The replica that was selected after the latest action, undo or stop of a lesson.
  var replicaBeforeSelecting: ReplicaID = ReplicaID(0)
  package var workQueue: WorkQueue = WorkQueue()
  var tabs: Tabs = Tabs()
  private(set) var overlay: Overlay?
  /// Set while the last key was a capital that acted as a shortcut in a searchable list.
  var interruptedSearch: InterruptedSearch?
  package internal(set) var prompt: Prompt = Prompt()
  /// The status or error message that is shown until the next key press, or an echo until its time is up.
  package internal(set) var notice: Notice?

  package init(
    history: History, lesson: Lesson? = nil, theme: Theme = Themes.dark, glyphs: Glyphs = .unicode
  ) {
    self.history = history
    playback = Playback(
      initialPosition: (
        history.branches[history.indexOfBranch(storing: history.step)].id, history.step
      ))
    preferences = Preferences(theme: theme, glyphs: glyphs)
    teachingAids = TeachingAids(lesson: lesson)
    historyCache.previousWorld = history.previousWorld
    if comparesProtocols { cursor.tab = .compare }
  }

  package var world: World { history.world }

  package internal(set) var lesson: Lesson? {
    get { teachingAids.lesson }
    _modify { yield &teachingAids.lesson }
  }

  /// Replaces the prompt or the window.
  ///
  /// An open outcome takes keys as they do, so it closes, unless the window shows its evidence.
  mutating func setOverlay(_ newOverlay: Overlay?) {
    if case .prompt = newOverlay {
      prompt.coversOutcome = presentation.isOutcomeOpen || isPromptOpen && prompt.coversOutcome
    }
    overlay = newOverlay
    if !(window is EvidenceWindow) { presentation.closeOutcome() }
  }

  /// Closes the prompt, and leaves open the outcome that a note is about.
  mutating func closePromptAboveOutcome() {
    if isPromptOpen { overlay = nil }
  }

  /// Closes the window with an outcome's evidence, and leaves the outcome as it is.
  mutating func closeEvidence() {
    if window is EvidenceWindow { overlay = nil }
  }

  /// The time to wait for the next ``Input/tick``; nil if the interface is idle and needs no ticks.
  package var tickInterval: Duration? {
    if isWorking { return .seconds(0) }
    if isRunning { return playbackTickInterval }
    if playback.stepAnimation != nil { return PlaybackAnimation.frameDuration }
    return isScanningHistory ? .milliseconds(1) : nil
  }

  /// Whether data for the screen is still being collected from the history or from trial runs.
  package var isScanningHistory: Bool {
    historyCache.scannedUpToStep != nil || tabs[tab].isScanningHistory
      || historyCache.diagnoses.isLookingAhead || isSearchingForCauses
  }
}
