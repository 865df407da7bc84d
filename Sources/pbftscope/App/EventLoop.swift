internal import Cells
internal import Language
internal import PBFT
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation
internal import Terminal

/// The application's event loop, which owns the model and the files of the session.
///
/// It reads input, updates the model, performs each `UpdateEffect`, autosaves the session and draws
/// the next frame.
struct EventLoop {
  typealias HeldSession = (
    model: Model, scenario: Scenario, savedFiles: SavedFiles, journal: Journal?
  )

  var model: Model
  /// The scenario on which the current session is based.
  var scenario: Scenario
  /// The sessions that questions and new starts have replaced, the latest last.
  var earlierSessions: [HeldSession] = []
  /// The sessions that undo has just left, the latest last.
  var laterSessions: [HeldSession] = []
  /// The cluster that the program starts with when it has no file.
  var firstConfiguration: Configuration = Configuration()
  /// The file to which the session is autosaved, if any.
  var journal: Journal?
  /// The journals of sessions that were left before they could be written, the oldest first.
  var unwrittenJournals: [Journal] = []
  /// Whether the user has been told that autosave fails, and not yet that it works again.
  var hasReportedAutosaveFailure: Bool = false
  /// Whether autosave is wanted, but the environment names no folder for it.
  var lacksStateFolder: Bool = false
  var offeredWork: OfferedWork?
  /// The file given on the command line.
  ///
  /// Its folder is searched for demos.
  private let launchFile: String?
  /// The maximum number of steps in a history.
  let maxSteps: Int
  /// The time at which the current long-running command started.
  private var commandStartTime = ContinuousClock.now
  /// The time at which the last command finished, if it ran long enough to show progress.
  private var longCommandEndTime: ContinuousClock.Instant?
  /// The signal that asked the program to end.
  var quitReason: QuitReason?
  /// The inputs that arrived during an export, to be handled after it.
  var deferredInputs: [Input] = []
  var savedFiles: SavedFiles = SavedFiles()
  let autosaveFolder: StateFolder?
  var solvedExercisesFile: SolvedExercisesFile?
  /// The SVG text of the last screenshot, and the names of the files that it was saved to.
  var lastScreenshot: (svg: String, names: [String])?

  init(
    _ model: Model, on scenario: Scenario, journal: Journal?, maxSteps: Int,
    launchFile: String? = nil
  ) {
    self.launchFile = launchFile
    self.model = model
    self.scenario = scenario
    self.journal = journal
    self.maxSteps = maxSteps
    autosaveFolder = journal?.folder
    solvedExercisesFile = autosaveFolder.map { SolvedExercisesFile(in: $0) }
    if let solvedExercisesFile {
      self.model.scenarioLibrary.solvedExercises = solvedExercisesFile.solvedExercises
    }
    if let problem = solvedExercisesFile?.readError { self.model.showFileError(problem) }
  }

  /// Runs the full-screen interface until the user quits; a termination signal ends the process.
  mutating func run(_ preferences: ResolvedPreferences) throws {
    do throws(ConsoleError) {
      var console = try preferences.makeConsole()
      model.preferences.glyphs = preferences.glyphs(of: console)
      if let notice = preferences.settingsErrorNotice {
        let earlierError = model.notice.flatMap { $0.isError ? $0.text + "; " : nil } ?? ""
        model.showFileError(earlierError + notice)
      }
      model.workQueue.runsWorkInSlices = true
      for input in preferences.typedWhileLoading.inputs { model.keepIfText(input) }
      let reason = runUntilQuit(&console)
      // If this final autosave fails, the error is printed after the terminal has been restored.
      autosaveBeforeExit()
      console.close()
      reason?.terminateProcess()
    } catch {
      preferences.printSettingsErrors()
      throw fail(
        error.description.replacing("\n", with: "; ") + "; or `pbftscope --plain`")
    }
    try requireSavedWords()
  }

  /// Lists the demos, without reading them.
  mutating func loadDemoList() {
    model.scenarioLibrary.demos = findDemos(beside: launchFile)
    model.openFilePath = (launchFile ?? pathOfShownEntry).map {
      demoPath(of: $0, among: model.scenarioLibrary.demos)
    }
  }

  /// Reads input, updates the model, autosaves and draws until the user quits.
  ///
  /// Returns the signal that should end the process, if one arrived.
  private mutating func runUntilQuit(_ console: inout Console) -> QuitReason? {
    loadDemoList()
    _ = model.update(.resize(console.size))
    let firstFrame = draw(model, console.size)
    // The theme depends on the terminal's background colour, which was requested earlier. A local
    // terminal has usually replied by now, in time for the first frame.
    if let background = console.takeBackgroundColourReply() { _ = model.update(background) }
    console.present(firstFrame, theme: model.preferences.theme)
    writeJournal()
    while true {
      let frameStart: ContinuousClock.Instant = ContinuousClock.now
      console.present(draw(model, console.size), theme: model.preferences.theme)
      syncJournal()
      // After a failed autosave, wake up every second to retry, even without input.
      let retryInterval = autosaveProblem == nil ? nil : 1_000
      // Subtract the drawing time from the tick interval, so that slow drawing does not slow down
      // playback.
      let drawingMicroseconds: Int = Int(frameStart.duration(to: .now) / .microseconds(1))
      let waitMilliseconds =
        model.tickInterval.map { max($0.microseconds - drawingMicroseconds, 0) / 1_000 }
        ?? retryInterval
      // Handle all pending input before drawing, so that a burst of key repeats costs only one
      // frame.
      let inputs: [Input] =
        deferredInputs.isEmpty && !model.hasTypedInput
        ? waitForInput(on: &console, milliseconds: waitMilliseconds) : deferredInputs
      deferredInputs = []
      if inputs.count == 1, !model.hasTypedInput, let echo = model.echoing(inputs[0]) {
        console.present(draw(echo, console.size), theme: model.preferences.theme)
      }
      var remaining: ArraySlice<Input> = inputs[...]
      // Text that has waited for the end of long work comes before anything that was typed later.
      while let input = model.takeTypedInput() ?? remaining.popFirst() {
        guard handle(input, on: &console) else { return quitReason }
      }
      if !continueWork(for: workSliceMilliseconds, on: &console) { return quitReason }
      writeJournal()
    }
  }

  /// Returns false if the program should quit.
  private mutating func handle(_ input: Input, on console: inout Console) -> Bool {
    // Ctrl-C cancels a running command; it quits the program only if no command is running.
    if case .quit(let reason) = input, reason != .interrupt || !model.isWorking {
      if reason == .interrupt, ignoreInterruptIfLate() || offerToSaveBeforeQuitting() {
        return true
      }
      writeJournal()
      quitReason = reason
      return false
    }
    let wasWorking = model.isWorking
    if !wasWorking { commandStartTime = .now }
    guard perform(model.update(input), on: &console) else { return false }
    // Let a quick command finish before the next key is handled.
    return wasWorking || continueWork(for: progressDelayMilliseconds, on: &console)
  }

  /// Waits for input, or continues the trial runs of a diagnosis or an outcome until they end or input arrives.
  private mutating func waitForInput(on console: inout Console, milliseconds: Int?) -> [Input] {
    guard model.isOnlyLookingAhead else { return console.wait(milliseconds: milliseconds) }
    repeat {
      let inputs: [Input] = console.wait(milliseconds: 0)
      guard inputs.allSatisfy({ $0 == .tick }) else { return inputs }
    } while !model.continueLookingAhead()
    return []
  }

  /// Ignores a Ctrl-C that arrives within a second after a long command finished, and returns
  /// whether it did so.
  ///
  /// The user probably meant to cancel that command rather than quit. A notice says that the next
  /// Ctrl-C quits.
  private mutating func ignoreInterruptIfLate() -> Bool {
    guard let longCommandEndTime, longCommandEndTime.duration(to: .now) < .seconds(1) else {
      return false
    }
    self.longCommandEndTime = nil
    model.showNotice("the command had already finished; press Ctrl-C again to quit")
    return true
  }

  /// Continues a long-running command for about `milliseconds`; returns false if the user has quit.
  private mutating func continueWork(for milliseconds: Int, on console: inout Console) -> Bool {
    guard model.isWorking else { return true }
    let start = commandStartTime
    func elapsedTime() -> PBFT.Duration {
      Duration(microseconds: Int(start.duration(to: .now) / .microseconds(1)))
    }
    let deadline = Duration(microseconds: elapsedTime().microseconds + milliseconds * 1_000)
    let effect = model.continueWork(until: deadline, clock: elapsedTime)
    longCommandEndTime =
      !model.isWorking && elapsedTime().microseconds > progressDelayMilliseconds * 1_000
      ? .now : nil
    return perform(effect, on: &console)
  }

  /// Performs the side effect of a model update; returns false if the program should quit.
  private mutating func perform(_ effect: UpdateEffect, on console: inout Console) -> Bool {
    switch effect {
    case .redraw: console.setNeedsFullRedraw()
    case .export(let path, let options):
      export(to: path, options) { try $0.wait(for: $1, on: &console) }
    case .load(let path, let line):
      loadWithProgress(path, on: &console) { eventLoop, read in
        eventLoop.load(path, toLine: line, by: read)
      }
    case .open(let path):
      loadWithProgress(path, on: &console) { eventLoop, read in eventLoop.open(path, by: read) }
    case .none, .save, .promptToSave, .openPart, .reload, .startCluster, .askInNewSession,
      .startOver, .returnToEarlierSession, .returnToLaterSession:
      // These need no terminal.
      perform(effect)
    case .screenshot: saveScreenshot(of: console.size)
    case .setMouseCapture(let isEnabled): console.setMouseEnabled(isEnabled)
    case .quit: return offerToSaveBeforeQuitting()
    }
    return quitReason == nil
  }

  /// Loads a file, and shows a progress screen if loading takes long.
  private mutating func loadWithProgress(
    _ path: String, on console: inout Console,
    _ open: (inout EventLoop, SessionReadFunction) -> Void
  ) {
    let model = model
    var reason: QuitReason?
    let typed: InputLog = InputLog()
    open(&self) { reader throws(SessionProblem) in
      if try SessionLoadingScreen.read(&reader, for: progressDelayMilliseconds) { return true }
      switch try SessionLoadingScreen.read(&reader, of: path, on: &console, like: model, typed) {
      case .finished: return true
      case .cancelled, .quit(.interrupt): return false
      case .quit(let newReason):
        reason = newReason
        return false
      }
    }
    for input in typed.inputs { self.model.keepIfText(input) }
    if reason != nil { writeJournal() }
    quitReason = reason
  }
}
