internal import Cells
internal import Platform
internal import Screens
internal import Terminal

/// The display and input preferences in effect: from the command line, else from the settings file,
/// else the defaults.
struct ResolvedPreferences {
  let displayPreferences: DisplayPreferences
  /// What is wrong with the settings file, each in one line.
  let problems: [String]

  /// What there is before the terminal has said how light it is.
  var theme: Theme {
    displayPreferences.theme ?? Themes.fitting(ProcessInfo.processInfo.environment["COLORFGBG"])
  }

  func makeConsole() throws(ConsoleError) -> Console {
    let environment = ProcessInfo.processInfo.environment
    let wantsColour = environment["NO_COLOR", default: ""].isEmpty && theme.name != "mono"
    let console = try Console(mouse: displayPreferences.mouse ?? true, colour: wantsColour)
    if displayPreferences.theme == nil { console.askForBackground() }
    return console
  }

  func glyphs(of console: borrowing Console) -> Glyphs {
    displayPreferences.ascii == true ? .ascii : console.glyphs
  }

  /// Makes sure that there is a terminal to show pictures on; else says what to do without one.
  func requireTerminal(_ advice: String) throws {
    guard isatty(STDIN_FILENO) == 1, isatty(STDOUT_FILENO) == 1 else {
      printProblems()
      throw fail("the screen needs a terminal on stdin and stdout; without one try \(advice)")
    }
  }

  /// Says on stderr what is wrong with the settings, where there is no screen to say it on.
  func printProblems() {
    for problem in problems { StandardStreams.writeMessage("pbftscope: \(problem)") }
  }

  /// What the screen says of that, until a key is pressed.
  var notice: String? {
    problems.first.map { first in
      let others = problems.count - 1
      return first
        + (others == 0
          ? "" : " (and \(others) more; see `pbftscope doctor`)")
    }
  }
}
