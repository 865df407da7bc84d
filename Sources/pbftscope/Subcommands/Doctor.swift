internal import ArgumentParser
internal import Cells
internal import Language
internal import Platform
internal import Screens
internal import Terminal

/// `pbftscope doctor`: prints diagnostics about the terminal and the system, for bug reports.
struct Doctor: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Check the terminal, settings and folders.",
    discussion: """
      A line that starts with `!` reports a problem and how to fix it. Include the output in bug reports. The \
      exit code is 0 if this terminal can show the interface, and 1 if it cannot.
      """)

  func run() throws {
    let terminalInfo = TerminalInfo()
    var output = LineWriter()
    for diagnostic in Self.diagnostics(terminalInfo, ProcessInfo.processInfo.environment) {
      output.write(
        "\(diagnostic.isProblem ? "!" : " ") \(diagnostic.topic.padded(10)) \(diagnostic.text)")
    }
    try output.finish()
    if terminalInfo.error != nil { throw ExitCode(1) }
  }

  /// One line of the `doctor` report, on a topic such as `terminal`.
  private struct Diagnostic {
    var isProblem = false
    let topic, text: String

    init(_ topic: String, _ text: String, isProblem: Bool = false) {
      (self.topic, self.text, self.isProblem) = (topic, text, isProblem)
    }
  }

  private static func diagnostics(_ terminalInfo: TerminalInfo, _ environment: [String: String])
    -> [Diagnostic]
  {
    [
      Diagnostic("program", PBFTScope.fullVersion), Diagnostic("system", systemDescription),
      terminalDiagnostic(terminalInfo),
    ]
      + (terminalInfo.error == nil ? screenDiagnostics(terminalInfo, environment) : [])
      + settingsDiagnostics(environment)
      + [
        autosaveDiagnostic(environment),
        Diagnostic("demos", "\(BuiltInScenario.all.count) built in"),
      ]
  }

  private static var systemDescription: String {
    var systemInfo = utsname()
    guard uname(&systemInfo) == 0 else { return "unknown" }
    func text<Field>(_ field: Field) -> String {
      withUnsafeBytes(of: field) { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
    }
    return "\(text(systemInfo.sysname)) \(text(systemInfo.release)) \(text(systemInfo.machine))"
  }

  private static func terminalDiagnostic(_ terminalInfo: TerminalInfo) -> Diagnostic {
    if let error = terminalInfo.error {
      let errorText = error.description.replacing("\n", with: "; ")
      return Diagnostic("terminal", "\(errorText); or `pbftscope --plain`", isProblem: true)
    }
    var text = "TERM=\(terminalInfo.name)"
    if let fallbackName = terminalInfo.fallbackTerminalType {
      text += ", treated as \(fallbackName)"
    }
    if terminalInfo.usesBuiltInTerminfo {
      text += "; using a built-in description because the system has none"
    }
    return Diagnostic("terminal", text)
  }

  private static func screenDiagnostics(
    _ terminalInfo: TerminalInfo, _ environment: [String: String]
  )
    -> [Diagnostic]
  {
    let size = terminalInfo.size
    let isSizeKnown = size.columns > 0 && size.rows > 0
    let isTooSmall =
      isSizeKnown
      && (size.columns < minimumScreenSize.columns || size.rows < minimumScreenSize.rows)
    let sizeAdvice =
      "; the tabs need \(minimumScreenSize.columns)x\(minimumScreenSize.rows), so make the window larger"
    let noColourNote =
      environment["NO_COLOR", default: ""].isEmpty ? "" : "; NO_COLOR makes mono the default theme"
    let localeVariable = ["LC_ALL", "LC_CTYPE", "LANG"].first {
      !environment[$0, default: ""].isEmpty
    }
    let localeText =
      localeVariable.map { "\($0)=\(environment[$0, default: ""])" } ?? "no locale is set"
    return [
      Diagnostic(
        "size",
        isSizeKnown
          ? "\(size.columns)x\(size.rows)" + (isTooSmall ? sizeAdvice : "")
          : "not reported by the terminal",
        isProblem: isTooSmall),
      Diagnostic("colours", "\(terminalInfo.colourCount)" + noColourNote),
      Diagnostic("characters", "\(terminalInfo.encoding.rawValue); \(localeText)"),
      Diagnostic(
        "mouse", terminalInfo.supportsMouse ? "supported" : "not supported by this terminal"),
    ] + (terminalInfo.encoding == .utf8 ? [symbolDiagnostic(terminalInfo)] : [])
  }

  private static func symbolDiagnostic(_ terminalInfo: TerminalInfo) -> Diagnostic {
    switch terminalInfo.measureSymbolWidth() {
    case nil: Diagnostic("symbols", "width not measured; if boxes overlap, use `pbftscope --ascii`")
    case 1: Diagnostic("symbols", "one cell wide")
    case let width?:
      Diagnostic(
        "symbols",
        "\(width) cells wide, so the screen uses ASCII by default; for symbols, set the terminal's ambiguous-width characters to narrow",
        isProblem: true)
    }
  }

  private static func settingsDiagnostics(_ environment: [String: String]) -> [Diagnostic] {
    let file = SettingsFile(environment)
    guard file.problems.isEmpty else {
      return file.problems.map { Diagnostic("settings", $0, isProblem: true) }
    }
    let noFolderMessage = "no file: neither XDG_CONFIG_HOME nor HOME names a folder"
    return [
      Diagnostic(
        "settings",
        file.displayPath.map { $0 + (file.exists ? "" : " (does not exist)") } ?? noFolderMessage)
    ]
  }

  /// Reports the folder in which sessions are autosaved, and whether it is writable.
  private static func autosaveDiagnostic(_ environment: [String: String]) -> Diagnostic {
    guard let folder = StateFolder(environment) else {
      return Diagnostic(
        "sessions", "not saved: neither XDG_STATE_HOME nor HOME names a folder", isProblem: true)
    }
    do throws(FileError) {
      try folder.create()
      try folder.checkReadable()
    } catch {
      return Diagnostic("sessions", "not saved: \(error.message)", isProblem: true)
    }
    guard access(folder.path, W_OK) == 0 else {
      return Diagnostic(
        "sessions",
        "not saved: \(shortPath(folder.path, home: homeFolder(environment))) cannot be written to",
        isProblem: true)
    }
    var fileSystem = statvfs()
    let isFreeSpaceKnown = statvfs(folder.path, &fileSystem) == 0
    let freeMegabytes =
      isFreeSpaceKnown ? Int(fileSystem.f_bavail) * Int(fileSystem.f_frsize) / 1_000_000 : 0
    let savedSessionCount = folder.journals.count
    return Diagnostic(
      "sessions",
      "\(savedSessionCount) saved in \(shortPath(folder.path, home: homeFolder(environment)))"
        + (isFreeSpaceKnown ? ", \(freeMegabytes) MB free" : ""),
      isProblem: isFreeSpaceKnown && freeMegabytes < 10)
  }
}
