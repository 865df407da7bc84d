internal import Cells
internal import Language
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation
internal import Terminal

/// The delay before a slow operation starts to show progress and to check for key presses.
///
/// It is short enough that the program does not seem frozen.
let progressDelayMilliseconds = 100
/// How long a slow operation runs before its progress is redrawn.
let workSliceMilliseconds = 25

/// A function that reads a session to its end; it returns false if the user has cancelled.
typealias SessionReadFunction = (inout SessionReader) throws(SessionProblem) -> Bool

/// Reads a whole session without using the screen or checking for input.
func readWithoutScreen(_ reader: inout SessionReader) throws(SessionProblem) -> Bool {
  while !(try reader.continueLoading(steps: 10_000)) {
    ProgressLine.report(
      "reading line \(reader.currentLineNumber.withThousandsSeparators) of \(reader.lineCount.withThousandsSeparators)"
    )
  }
  return true
}

/// Reads a whole session before plain mode starts, and reports progress as that mode does.
func readInPlainMode(_ reader: inout SessionReader) throws(SessionProblem) -> Bool {
  try ProgressLine.showing(.spoken) { () throws(SessionProblem) in try readWithoutScreen(&reader) }
}

/// Collects what the user types while a session loads, for `Model.keepIfText`.
final class InputLog {
  var inputs: [Input] = []
}

/// Shows progress while a long session file is loading, and lets the user cancel the load.
enum SessionLoadingScreen {
  enum LoadResult {
    case finished
    case cancelled
    case quit(QuitReason)
  }

  /// Reads the session for about `milliseconds`, and returns whether the whole session has been
  /// read.
  static func read(
    _ reader: inout SessionReader, for milliseconds: Int
  ) throws(SessionProblem) -> Bool {
    let deadline = ContinuousClock.now + .milliseconds(milliseconds)
    repeat {
      if try reader.continueLoading(steps: 16) { return true }
    } while ContinuousClock.now < deadline
    return false
  }

  /// Reads the session in time slices, and after each slice draws the state that has been replayed
  /// so far.
  static func read(
    _ reader: inout SessionReader, of path: String, on console: inout Console, like model: Model,
    _ typed: InputLog
  ) throws(SessionProblem) -> LoadResult {
    var model = model
    while !(try read(&reader, for: workSliceMilliseconds)) {
      let loadingScreenModel = makeLoadingScreenModel(
        reader, of: path, like: model, on: console.size)
      console.present(
        draw(loadingScreenModel, console.size), theme: loadingScreenModel.preferences.theme)
      for input in console.wait(milliseconds: 0) {
        switch input {
        case .quit(let reason): return .quit(reason)
        case .key(.escape), .key(.control("c")): return .cancelled
        case .resize, .key(.control("l")): console.setNeedsFullRedraw()
        case .backgroundColour, .wideSymbols: _ = model.update(input)
        case .key, .paste: typed.inputs.append(input)
        case .mouse, .tick: break
        }
      }
    }
    return .finished
  }

  private static func makeLoadingScreenModel(
    _ reader: SessionReader, of path: String, like model: Model, on size: Size
  ) -> Model {
    var model = model
    model.open(reader.history, nil)
    _ = model.update(.resize(size))
    let name = URL(fileURLWithPath: path).lastPathComponent
    model.showNotice(
      "reading \(name): line \(reader.currentLineNumber.withThousandsSeparators) of \(reader.lineCount.withThousandsSeparators), "
        + "step \(reader.history.step.withThousandsSeparators); Esc cancels")
    return model
  }
}

extension ResolvedPreferences {
  /// Reads a session at start-up; returns false if the user cancels.
  ///
  /// In a terminal, a progress screen appears if reading is slow.
  func read(_ reader: inout SessionReader, of path: String) throws(SessionProblem) -> Bool {
    if try SessionLoadingScreen.read(&reader, for: progressDelayMilliseconds) { return true }
    guard isatty(STDIN_FILENO) == 1, isatty(STDOUT_FILENO) == 1, var console = try? makeConsole()
    else { return try readWithoutScreen(&reader) }
    var model = Model(history: reader.history, theme: theme, glyphs: glyphs(of: console))
    model.applyPreferences(displayPreferences)
    let outcome = try SessionLoadingScreen.read(
      &reader, of: path, on: &console, like: model, typedWhileLoading)
    console.close()
    switch outcome {
    case .finished: return true
    case .cancelled: return false
    case .quit(let reason): reason.terminateProcess()
    }
  }
}
