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
    let survey = TerminalInfo()
    var output = LineWriter()
    for finding in Self.lines(survey, ProcessInfo.processInfo.environment) {
      output.write("\(finding.isMissing ? "!" : " ") \(finding.subject.padded(10)) \(finding.text)")
    }
    try output.finish()
    if survey.error != nil { throw ExitCode(1) }
  }

  /// One line of the report: its subject, its text, and whether it reports a problem.
  private struct Diagnostic {
    var isMissing = false
    let subject, text: String

    init(_ subject: String, _ text: String, isMissing: Bool = false) {
      (self.subject, self.text, self.isMissing) = (subject, text, isMissing)
    }
  }

  private static func lines(_ survey: TerminalInfo, _ environment: [String: String]) -> [Diagnostic]
  {
    [Diagnostic("program", PBFTScope.fullVersion), Diagnostic("system", system), terminal(survey)]
      + (survey.error == nil ? screen(survey, environment) : [])
      + settings(environment)
      + [state(environment), Diagnostic("demos", "\(BuiltInScenario.all.count) built in")]
  }

  private static var system: String {
    var names = utsname()
    guard uname(&names) == 0 else { return "unknown" }
    func text<Field>(_ field: Field) -> String {
      withUnsafeBytes(of: field) { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
    }
    return "\(text(names.sysname)) \(text(names.release)) \(text(names.machine))"
  }

  private static func terminal(_ survey: TerminalInfo) -> Diagnostic {
    if let error = survey.error {
      let advice = error.description.replacing("\n", with: "; ")
      return Diagnostic("terminal", "\(advice); or `pbftscope --plain`", isMissing: true)
    }
    var text = "TERM=\(survey.name)"
    if let relative = survey.relative { text += ", treated as \(relative)" }
    if survey.isCarried { text += "; using a built-in description because the system has none" }
    return Diagnostic("terminal", text)
  }

  private static func screen(_ survey: TerminalInfo, _ environment: [String: String])
    -> [Diagnostic]
  {
    let size = survey.size
    let isTold = size.columns > 0 && size.rows > 0
    let isSmall = isTold && (size.columns < leastSize.columns || size.rows < leastSize.rows)
    let least = "; the tabs need \(leastSize.columns)x\(leastSize.rows), so make the window larger"
    let noColour =
      environment["NO_COLOR", default: ""].isEmpty ? "" : "; turned off because NO_COLOR is set"
    let locale = ["LC_ALL", "LC_CTYPE", "LANG"].first { !environment[$0, default: ""].isEmpty }
    let chosen = locale.map { "\($0)=\(environment[$0, default: ""])" } ?? "no locale is set"
    return [
      Diagnostic(
        "size",
        isTold
          ? "\(size.columns)x\(size.rows)" + (isSmall ? least : "")
          : "not reported by the terminal",
        isMissing: isSmall),
      Diagnostic("colours", "\(survey.colours)" + noColour),
      Diagnostic("characters", "\(survey.letters.rawValue); \(chosen)"),
      Diagnostic("mouse", survey.hasMouse ? "supported" : "not supported by this terminal"),
    ]
  }

  private static func settings(_ environment: [String: String]) -> [Diagnostic] {
    let file = SettingsFile(environment)
    guard file.problems.isEmpty else {
      return file.problems.map { Diagnostic("settings", $0, isMissing: true) }
    }
    let nowhere = "no file: neither XDG_CONFIG_HOME nor HOME names a folder"
    return [
      Diagnostic(
        "settings", file.name.map { $0 + (file.isThere ? "" : " (does not exist)") } ?? nowhere)
    ]
  }

  /// Reports the folder in which sessions are autosaved, and whether it is writable.
  private static func state(_ environment: [String: String]) -> Diagnostic {
    guard let folder = StateFolder(environment) else {
      return Diagnostic(
        "sessions", "not saved: neither XDG_STATE_HOME nor HOME names a folder", isMissing: true)
    }
    do throws(FileError) {
      try folder.make()
      try folder.checkReadable()
    } catch {
      return Diagnostic("sessions", "not saved: \(error.line)", isMissing: true)
    }
    guard access(folder.path, W_OK) == 0 else {
      return Diagnostic(
        "sessions", "not saved: \(shortPath(folder.path, environment)) cannot be written to",
        isMissing: true)
    }
    var system = statvfs()
    let isKnown = statvfs(folder.path, &system) == 0
    let free = isKnown ? Int(system.f_bavail) * Int(system.f_frsize) / 1_000_000 : 0
    let count = folder.entries.count
    return Diagnostic(
      "sessions",
      "\(count) saved in \(shortPath(folder.path, environment))"
        + (isKnown ? ", \(free) MB free" : ""),
      isMissing: isKnown && free < 10)
  }
}
