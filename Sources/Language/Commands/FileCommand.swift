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

  package static let table: CommandTable<Self> = CommandTable(
    isInteractive: true, topics: [.program: records])

  private static let records: [CommandRecord<Self>] = [
    CommandRecord(
      syntax: "world SETTING=VALUE ...",
      help: "start a cluster with another number of replicas or settings",
      details: "n is the cluster size.",
      example: "world n=7 seed=3"
    ) {
      $0.offerSettings()
      guard !$0.isAtEnd else { throw $0.unexpectedTokenError("a setting such as n=7") }
      return .world(try $0.settings(base: Configuration(), at: $0.previous))
    },
    CommandRecord(
      syntax: "open DEMO;open \"FILE\";open again",
      help: "open a lesson, a scenario file or a saved session",
      details:
        "A lesson's number is enough. `open again` restarts the current file. On the screen or in a lecture, "
        + "`reload` reads the file again and stays at the current stop.",
      example: "open \"session.pbft\";open 2-primary-crash;open again"
    ) { try $0.parseOpenArgument() },
    CommandRecord(
      syntax: "save \"FILE\"", help: "save the session to a file", example: "save \"session.pbft\""
    ) { .save(try $0.parseQuotedPath()) },
    CommandRecord(
      syntax: "load \"FILE\" [to line NUMBER]", help: "reopen a saved session, to resume it",
      details:
        "In the shell, `pbftscope resume` continues the latest session, even an unsaved one.",
      example: "load \"session.pbft\""
    ) { .load(try $0.parseQuotedPath(), toLine: try $0.parseLastLine()) },
    CommandRecord(
      syntax: "export \"FILE\" [--seq N] [--view V] [--from STEP] [--to STEP]",
      help: "write a lecture, a web page, a figure or a recording",
      details: "The extension selects the format; a lecture ends in .pbft.",
      example: "export \"run.html\";export \"figure.svg\" --seq 1;export \"run.mmd\""
    ) { .export(try $0.parseExportPath(), try $0.exportOptions()) },
  ]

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
  /// Parses the optional `to line 56` of `load`.
  fileprivate mutating func parseLastLine() throws(LanguageError) -> Int? {
    guard consume("to", "load part of the file: to line 56") else { return nil }
    try expect(
      "line", "load only the lines before this one", expected: "the word line and a line number")
    return try expectNumber(as: "a line number", "a line number, such as 56", in: 1...maxNumber)
  }

  /// Parses the argument of `open`: a demo name such as `2-primary-crash`, a quoted file name, or
  /// `again`.
  fileprivate mutating func parseOpenArgument() throws(LanguageError) -> FileCommand {
    offer { $0.scenarios() }
    offer("again", "restart the current scenario or session")
    guard let name = next, name.kind == .word else { return .open(try parseQuotedPath()) }
    skip()
    if name.text.lowercased() == "again" { return .openAgain }
    return .open(name.text)
  }

  /// Parses the file name of `export`, which needs no quotation marks if it is one word with an
  /// extension.
  fileprivate mutating func parseExportPath() throws(LanguageError) -> String {
    guard let name = next, name.kind == .word, name.text.contains(".") else {
      return try parseQuotedPath()
    }
    skip()
    return name.text
  }

  mutating func parseQuotedPath() throws(LanguageError) -> String {
    let expectedInput = "a file name in quotation marks"
    offer("\"", expectedInput)
    guard let token = next, token.kind == .quoted else { throw unexpectedTokenError(expectedInput) }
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
}
