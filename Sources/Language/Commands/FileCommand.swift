package import Simulation

/// A command that reads or writes a file, or starts a new simulation.
///
/// These commands can be typed at the prompt. Except for `world`, they cannot appear in a scenario
/// file.
package enum FileCommand: Hashable, Sendable {
  /// `save "FILE"`: writes the session to a file.
  case save(String)
  /// `load "FILE"`: reads a session from a file.
  ///
  /// `load "FILE" to line 56` stops before line 56.
  case load(String, toLine: Int?)
  /// `export "FILE" --seq 1`: writes the run as a figure, a web page or a recording.
  case export(String, ExportOptions)
  /// `open "FILE"` or `open 2-primary-crash`: opens a scenario or session file, or a built-in demo.
  case open(String)
  /// `open again`: restarts the current scenario or session.
  case openAgain
  /// `world n=7 seed=3`: starts a new simulation with these settings and the defaults for all
  /// others.
  case world(Configuration)

  /// The maximum length of a file path, in bytes of UTF-8.
  package static let maxPathLength = 4_096

  /// Returns whether a line starts like a file command.
  ///
  /// `load` counts only if a quoted file name follows, because `load 300ms` is a different command,
  /// which generates client requests.
  package static func isFileCommand(_ text: String) -> Bool {
    let line = text.unicodeScalars.drop { $0 == " " }
    let word = line.prefix { $0 != " " && $0 != "\"" }
    let rest = line[word.endIndex...].drop { $0 == " " }
    switch String(word.prefix(8)).lowercased() {
    case "save", "export", "open", "world": return true
    case "load": return rest.first == "\""
    default: return false
    }
  }

  /// Parses a file command.
  package init(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    self = try Parser(text, in: vocabulary).parseLine { parser throws(LanguageError) in
      try parser.parseFileCommand()
    }
  }

  /// The canonical text, which parses back to the same command.
  package var text: String {
    switch self {
    case .save(let path): "save \(quoted(path))"
    case .export(let path, let options):
      (["export", quoted(path)] + options.argumentTexts).joined(separator: " ")
    case .load(let path, nil): "load \(quoted(path))"
    case .open(let name):
      "open \(name.contains { $0 == "/" } || name.lowercased() == "again" ? quoted(name) : quotedIfNeeded(name))"
    case .openAgain: "open again"
    case .world(let configuration): "world \(configuration.text)"
    case .load(let path, let line?): "load \(quoted(path)) to line \(line)"
    }
  }
}

extension Parser {
  fileprivate mutating func parseFileCommand() throws(LanguageError) -> FileCommand {
    if consume("save") { return .save(try parseQuotedPath()) }
    if consume("export") { return .export(try parseExportPath(), try exportOptions()) }
    if consume("open") { return try parseOpenArgument() }
    if let keywordToken = next, consume("world") {
      guard !isAtEnd else { throw unexpectedTokenError("a setting such as n=7") }
      return .world(try settings(base: Configuration(), at: keywordToken))
    }
    guard consume("load") else {
      throw unexpectedTokenError(
        "save, load or open, followed by a file name", among: ["save", "load", "open"])
    }
    let path = try parseQuotedPath()
    guard consume("to") else { return .load(path, toLine: nil) }
    guard consume("line") else {
      throw unexpectedTokenError("the word line and a line number", among: ["line"])
    }
    return .load(path, toLine: try parseLineNumber())
  }

  /// Parses the argument of `open`: a demo name such as `2-primary-crash`, a quoted file name, or
  /// `again`.
  private mutating func parseOpenArgument() throws(LanguageError) -> FileCommand {
    guard let name = next, name.kind == .word else { return .open(try parseQuotedPath()) }
    skip()
    if name.text.lowercased() == "again" { return .openAgain }
    return .open(name.text)
  }

  /// Parses the file name of `export`, which needs no quotation marks if it is one word with an
  /// extension.
  private mutating func parseExportPath() throws(LanguageError) -> String {
    guard let name = next, name.kind == .word, name.text.contains(".") else {
      return try parseQuotedPath()
    }
    skip()
    return name.text
  }

  private mutating func parseQuotedPath() throws(LanguageError) -> String {
    let expectedInput = "a file name in quotation marks"
    guard let token = next, token.kind == .quoted else { throw unexpectedTokenError(expectedInput) }
    // The path is not Unicode-normalised, because a file system may distinguish characters that
    // look the same.
    let path = token.text
    try checkLength(path, maxBytes: FileCommand.maxPathLength, at: token)
    skip()
    if path.isEmpty { throw parseError("the file name is empty", at: token, expectedInput) }
    if path.unicodeScalars.contains("\0") {
      throw parseError(
        "a file name cannot contain the character U+0000", at: token, expectedInput)
    }
    return path
  }

  private mutating func parseLineNumber() throws(LanguageError) -> Int {
    try expectNumber(as: "a line number", "a line number, such as 56", in: 1...maxNumber)
  }
}

extension Completer {
  /// Returns the completions for the arguments of `open`, `save`, `export` or `load "FILE"`; nil
  /// for any other command.
  func fileCommandCompletions(_ keyword: String, _ arguments: [String]) -> [Completion]? {
    let fileNameCompletion = Completion("\"", "a file name in quotation marks")
    switch (keyword, arguments.last?.lowercased()) {
    case ("open", nil):
      let openAgainCompletion = Completion("again", "restart the current scenario or session")
      return context.scenarios() + [openAgainCompletion, fileNameCompletion]
    case ("open", _): return []
    case ("save", nil), ("export", nil): return [fileNameCompletion]
    case ("export", "--format"):
      return ExportFormat.allCases.map { Completion($0.rawValue, "the format of the file") }
    case ("export", let lastArgument?):
      return lastArgument.hasPrefix("--") && lastArgument != "--housekeeping"
        ? [] : ExportOptions.completions
    case ("save", _): return []
    case ("load", let lastArgument?) where arguments.first?.hasPrefix("\"") == true:
      if lastArgument == "to" { return [Completion("line", "load only the lines before this one")] }
      return lastArgument.hasSuffix("\"")
        ? [Completion("to", "load part of the file: to line 56")] : []
    default: return nil
    }
  }
}
