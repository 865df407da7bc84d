internal import Cells
internal import Language
internal import PBFT
internal import Platform
internal import Screens

/// The line-by-line text mode, `pbftscope --plain`.
extension EventLoop {
  /// The default screen size for a tab that is printed as text.
  private static let pageSize = Size(columns: 80, rows: 24)

  /// A screen reader needs time to speak each progress report.
  private static let secondsBetweenReports: Double = 4

  /// Reads and answers input lines one at a time, until the user quits or the input ends.
  ///
  /// This mode neither needs nor reconfigures a terminal, and shows a prompt only if stdin is one.
  /// The `problems` with the settings are printed first.
  mutating func runPlainMode(telling problems: [String] = []) throws {
    // The first update announces an already solved exercise, so load the demos and set plain mode
    // before it.
    loadDemoList()
    model.display.isPlainMode = true
    _ = model.update(.resize(Self.pageSize))
    let isTyped = isatty(STDIN_FILENO) == 1
    if isTyped { model.pending.isStopped = InterruptHandler.isWaiting }
    var output = LineWriter()
    for problem in problems { output.write(problem) }
    model.printNotice { output.write($0) }
    model.printGreeting { output.write($0) }
    output.flush()
    let input: LineReader = LineReader(.standardInput())
    while output.isWhole {
      if isTyped { StandardStreams.send(model.plainModePrompt.visible, on: STDOUT_FILENO) }
      guard let line = try input.nextText() else {
        if isTyped { output.write("") }
        break
      }
      guard
        isTyped ? InterruptHandler.wait(during: { answer(line, &output) }) : answer(line, &output)
      else { break }
    }
    flushJournal()
    try output.finish()
  }

  /// Runs one input line and prints the response; returns false if the user quits.
  private mutating func answer(_ line: String, _ output: inout LineWriter) -> Bool {
    var answer: [String] = []
    let response = model.handleLine(line) { answer.append($0) }
    finishSearch { answer.append($0) }
    // Write the journal before printing, so that every answered command is saved however the
    // program ends.
    writeJournal()
    // If Ctrl-C interrupted the command early, its output is short and is printed in full.
    let isShort = model.pending.isStopped() && answer.count <= 100
    for line in answer {
      if !isShort, model.pending.isStopped() {
        output.write("…")
        answer.suffix(2).forEach { output.write($0) }
        break
      }
      output.write(line)
    }
    if response == .quit { return false }
    perform(response)
    writeJournal()
    model.printNotice { output.write($0) }
    output.flush()
    return true
  }

  /// Runs the search that a line has begun, if any; on a terminal it reports its progress now and then.
  private mutating func finishSearch(tell: (String) -> Void) {
    guard model.isWorking else { return }
    let start: ContinuousClock.Instant = ContinuousClock.now
    var nextReport: Double = isatty(STDIN_FILENO) == 1 ? 1 : .infinity
    model.finishSearch(
      clock: { Duration(microseconds: Int(Bench.seconds(since: start) * 1e6)) },
      showProgress: { progress in
        guard Bench.seconds(since: start) >= nextReport else { return }
        nextReport += Self.secondsBetweenReports
        StandardStreams.send("\(progress); Ctrl-C stops\n", on: STDOUT_FILENO)
      }, tell: tell)
  }

  /// Performs the file operation, if any, that a line has asked for.
  private mutating func perform(_ response: UpdateEffect) {
    switch response {
    case .save(let path): save(path)
    case .export(let path, let options): export(to: path, options)
    case .load(let path, let line): load(path, toLine: line, by: InterruptHandler.read)
    case .open(let path): open(path, by: InterruptHandler.read)
    case .begin(let configuration): begin(configuration)
    case .picture: savePicture(of: Self.pageSize)
    case .none, .redraw, .mouse, .quit: break
    }
  }
}
