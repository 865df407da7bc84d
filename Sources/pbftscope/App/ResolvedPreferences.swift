internal import Cells
internal import Platform
internal import Screens
internal import Terminal

/// The display and input preferences in effect: from the command line, else from the settings file,
/// else the defaults.
struct ResolvedPreferences {
  let displayPreferences: DisplayPreferences
  /// The errors in the settings file, one line each.
  let settingsErrors: [String]
  let typedWhileLoading: InputLog = InputLog()

  var isPlain: Bool { displayPreferences.isPlain ?? false }

  /// The theme that a flag or a setting names, or else the one that `NO_COLOR` asks for.
  private var chosenTheme: Theme? {
    let wantsNoColour = !ProcessInfo.processInfo.environment["NO_COLOR", default: ""].isEmpty
    return displayPreferences.theme ?? (wantsNoColour ? Themes.mono : nil)
  }

  /// The theme that the user chose, or else a guess to use until the terminal has reported its
  /// background colour.
  var theme: Theme {
    chosenTheme
      ?? Themes.theme(forTerminalColours: ProcessInfo.processInfo.environment["COLORFGBG"])
  }

  func makeConsole() throws(ConsoleError) -> Console {
    var console = try Console(
      mouse: displayPreferences.capturesMouse ?? true,
      escapeDelay: ProcessInfo.processInfo.environment["ESCDELAY"])
    console.request(
      backgroundColour: chosenTheme == nil, symbolWidth: displayPreferences.isASCIIOnly == nil)
    return console
  }

  func glyphs(of console: borrowing Console) -> Glyphs {
    displayPreferences.isASCIIOnly == true ? .ascii : console.glyphs
  }

  /// Throws unless both stdin and stdout are terminals.
  ///
  /// The error message suggests `advice` as an alternative.
  func requireTerminal(_ advice: String) throws {
    guard isatty(STDIN_FILENO) == 1, isatty(STDOUT_FILENO) == 1 else {
      printSettingsErrors()
      throw fail("the screen needs a terminal on stdin and stdout; without one try \(advice)")
    }
  }

  /// Prints the errors in the settings file to stderr, for use when there is no screen.
  func printSettingsErrors() {
    for problem in settingsErrors { StandardStreams.writeMessage("pbftscope: \(problem)") }
  }

  /// A summary of the errors in the settings file, shown on screen until a key is pressed.
  var settingsErrorNotice: String? {
    settingsErrors.first.map { first in
      let otherErrorCount = settingsErrors.count - 1
      return first
        + (otherErrorCount == 0
          ? "" : " (and \(otherErrorCount) more; see `pbftscope doctor`)")
    }
  }
}
