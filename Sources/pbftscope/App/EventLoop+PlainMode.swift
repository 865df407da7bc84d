internal import Cells
internal import Language
internal import PBFT
internal import Platform
internal import Screens

/// The line-by-line text mode, `pbftscope --plain`.
extension EventLoop {
  /// The default screen size for a tab that is printed as text.
  private static let defaultScreenSize = Size(columns: 80, rows: 24)

  /// Reads and answers input lines one at a time, until the user quits, the input ends or printing
  /// fails.
  ///
  /// This mode neither needs nor reconfigures a terminal, and shows a prompt only if stdin is a
  /// terminal. `problems` lists the errors in the settings file, which are printed first.
  mutating func runPlainMode(reporting problems: [String] = []) throws {
    // The `model.update` call below may announce that an exercise is already solved. The
    // announcement depends on the demo list and on `isPlainMode`, so set those up first.
    loadDemoList()
    model.display.isPlainMode = true
    _ = model.update(.resize(Self.defaultScreenSize))
    let isInteractive = isatty(STDIN_FILENO) == 1
    if isInteractive { model.workQueue.isInterruptRequested = InterruptHandler.isInterruptPending }
    model.workQueue.reportStep = ProgressLine.report(step:)
    var output = LineWriter()
    for problem in problems { output.write(problem) }
    writeJournal()
    model.printNotice { output.write($0) }
    model.printGreeting { output.write($0) }
    output.flush()
    let input: LineReader = LineReader(.standardInput())
    while output.allWritesSucceeded {
      if isInteractive {
        StandardStreams.writeUnescaped(
          model.plainModePrompt.escapingControlCharacters, on: STDOUT_FILENO)
      }
      guard let line = try input.nextLineAsString() else {
        if isInteractive { output.write("") }
        break
      }
      let continues: Bool = ProgressLine.showing(.spoken) {
        isInteractive
          ? InterruptHandler.withInterruptBlocked({ respond(line, &output) })
          : respond(line, &output)
      }
      // A script has no one to answer the offer, and may have more lines after `quit`.
      if !continues, !isInteractive || !offerToSaveBeforeQuitting() { break }
      model.printNotice { output.write($0) }
      output.flush()
      syncJournal()
    }
    autosaveBeforeExit()
    try output.finish()
    try requireSavedWords()
  }

  /// Runs one input line and prints the response; returns false if the user quits.
  private mutating func respond(_ line: String, _ output: inout LineWriter) -> Bool {
    var responseLines: [String] = []
    let effect = model.handleLine(line) { responseLines.append($0) }
    finishSearch { responseLines.append($0) }
    // Autosave before printing, so that a command is already saved by the time the user sees its
    // response.
    writeJournal()
    // If Ctrl-C interrupted the command, shorten its output only if it exceeds 100 lines.
    let printsDespiteInterrupt =
      model.workQueue.isInterruptRequested() && responseLines.count <= 100
    for line in responseLines {
      if !printsDespiteInterrupt, model.workQueue.isInterruptRequested() {
        output.write("…")
        responseLines.suffix(2).forEach { output.write($0) }
        break
      }
      output.write(line)
    }
    if effect == .quit { return false }
    perform(effect)
    writeJournal()
    return true
  }

  /// Completes the search that the last command started, if any.
  private mutating func finishSearch(report: (String) -> Void) {
    guard model.isWorking else { return }
    let start: ContinuousClock.Instant = ContinuousClock.now
    model.finishSearch(
      clock: { Duration(microseconds: Int(Bench.seconds(since: start) * 1e6)) },
      showProgress: { ProgressLine.report($0) }, output: report)
  }

  /// Performs the side effect of an input line, such as saving or opening a file.
  mutating func perform(_ effect: UpdateEffect) {
    switch effect {
    case .save(let path): save(path)
    case .promptToSave: promptToSave()
    case .export(let path, let options):
      export(to: path, options) { try $0.waitWithoutScreen(for: $1) }
    case .load(let path, let line): load(path, toLine: line, by: InterruptHandler.read)
    case .open(let path): open(path, by: InterruptHandler.read)
    case .openPart(let place): openPart(at: place)
    case .reload: reload()
    case .startCluster(let configuration): startCluster(configuration)
    case .askInNewSession(let session): ask(in: session)
    case .startOver: startOver()
    case .returnToEarlierSession: returnToEarlierSession()
    case .returnToLaterSession: returnToLaterSession()
    case .screenshot: saveScreenshot(of: Self.defaultScreenSize)
    case .none: releaseLaterSessions()
    case .redraw, .setMouseCapture, .quit: break
    }
  }
}
