package import PBFT
package import Simulation

/// The options of `export`, which are the same at the prompt and on the command line.
package struct ExportOptions: Hashable, Sendable {
  /// The output format; if nil, the file's extension selects it.
  package var format: ExportFormat?
  package var firstStep: Int?
  package var lastStep: Int?
  package var sequence: SequenceNumber?
  package var view: View?
  /// The request whose whole way a figure shows in one diagram.
  package var request: RequestName?
  package var branch: String?
  /// The screen size for an exported terminal recording, such as `80x24`.
  package var screenSize: String?
  /// Whether the export includes STATUS messages, retransmissions and routine timeouts.
  package var includesBackgroundTraffic: Bool = false

  package var axis: Axis?

  /// What the horizontal position in a space-time diagram stands for.
  package enum Axis: String, Hashable, Sendable, CaseIterable {
    case phases, time
  }

  package init() {}

  /// Parses a view such as `1`, `v1` or `1.2` (view 2 of membership epoch 1); nil if the text is
  /// not a valid view.
  package static func view(named text: String) -> View? {
    let hasLetterPrefix: Bool = ["v", "b"].contains(text.first?.lowercased())
    return Parser.epochQualifiedView(text)
      ?? naturalNumber(text.dropFirst(hasLetterPrefix ? 1 : 0)).flatMap {
        $0 <= maxNumber ? View($0) : nil
      }
  }

  /// Parses a request's name such as `alice/1`, of one of the cluster's clients.
  package static func request(named text: String, in configuration: Configuration)
    throws(LanguageError) -> RequestName
  {
    try Parser(text, in: Vocabulary(configuration)).parseLine { parser throws(LanguageError) in
      try parser.requestName()
    }
  }

  /// The options in command-line form, such as `--seq 1`.
  package var argumentTexts: [String] {
    let values: [(name: String, value: String?)] = [
      ("format", format?.rawValue), ("from", firstStep.map(String.init)),
      ("to", lastStep.map(String.init)), ("seq", sequence.map { "\($0.number)" }),
      ("view", view?.name), ("request", request?.description), ("branch", branch),
      ("size", screenSize), ("axis", axis?.rawValue),
    ]
    return values.compactMap { name, value in value.map { "--\(name) \($0)" } }
      + (includesBackgroundTraffic ? ["--housekeeping"] : [])
  }

  fileprivate static let completions: [Completion] = [
    Completion("--seq", "only the messages about this sequence number"),
    Completion("--view", "only the messages of this view"),
    Completion("--request", "a figure of this request's whole way"),
    Completion("--from", "start at this step"), Completion("--to", "end at this step"),
    Completion("--branch", "export this branch"),
    Completion("--format", "choose the format, whatever the extension"),
    Completion("--size", "the screen size of a recording, such as 80x24"),
    Completion("--axis", "phases for one column per phase, or time"),
    Completion("--housekeeping", "include STATUS messages and repeats"),
  ]
}

extension Parser {
  /// Reads options up to the end of the line; their dashes may be left out.
  mutating func exportOptions() throws(LanguageError) -> ExportOptions {
    let names: [String] = ExportOptions.completions.map(\.text)
    var options: ExportOptions = ExportOptions()
    while !isAtEnd {
      offer { _ in ExportOptions.completions }
      if consume(option: "format") {
        options.format = try expectName(of: ExportFormat.allCases, \.rawValue, as: "a format")
      } else if consume(option: "from") {
        options.firstStep = try expectNumber(as: "a step", "a step number, such as 10")
      } else if consume(option: "to") {
        options.lastStep = try expectNumber(as: "a step", "a step number, such as 90")
      } else if consume(option: "seq") {
        options.sequence = SequenceNumber(
          try expectNumber(as: "a sequence number", "a number from 1", in: 1...maxNumber))
      } else if consume(option: "view") {
        offer("1", "a view")
        options.view = try expectWord(
          as: "a view", "a view, such as 1", convert: ExportOptions.view)
      } else if consume(option: "request") {
        options.request = try requestName()
      } else if consume(option: "branch") {
        offerStart { try $0.branchName() }
        options.branch = try expectWord("the name of a branch, such as main").text
      } else if consume(option: "size") {
        offer(["80x24", "120x36"], "columns and rows")
        options.screenSize = try expectWord("columns and rows, such as 80x24").text
      } else if consume(option: "axis") {
        options.axis = try expectName(of: ExportOptions.Axis.allCases, \.rawValue, as: "an axis")
      } else if consume(option: "housekeeping") {
        options.includesBackgroundTraffic = true
      } else {
        throw unexpectedTokenError("an option: \(names.joined(separator: ", "))", among: names)
      }
    }
    return options
  }

  /// Consumes `--name` or `name`, followed by an optional `=`.
  ///
  /// Returns false if the next token is something else.
  mutating func consume(option name: String) -> Bool {
    guard consume("--\(name)") || consume(name) else { return false }
    _ = consume(sign: "=")
    return true
  }
}
