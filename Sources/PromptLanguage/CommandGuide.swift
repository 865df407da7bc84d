internal import Language

/// The help for one command: its syntax, what it does, and examples.
package struct CommandGuide: Sendable {
  package let name: String
  /// The command's syntax, one line for each form.
  package let syntax: [String]
  private let explicitSummary: String?
  /// The example commands, separated by `;`, with variables such as `$replica` that are filled in
  /// from the current cluster.
  private let exampleTemplate: String

  /// Creates a guide from a `;`-separated list of syntax forms and a `;`-separated list of
  /// examples.
  ///
  /// If `summary` is nil, the guide uses the description that tab completion shows for the command.
  init(_ syntax: String, _ examples: String, _ summary: String? = nil) {
    self.name = String(syntax.prefix { $0 != " " && $0 != ";" })
    self.syntax = syntax.split(separator: ";").map(String.init)
    self.explicitSummary = summary
    self.exampleTemplate = examples
  }

  /// Looks up the guide for a command by its name or a synonym; for example, `slow` finds the guide
  /// for `delay`.
  package init?(meaning word: String) {
    let key: String = word.lowercased().filter { !"-_ ".contains($0) }
    guard let guide = Self.guidesByWord[key] else { return nil }
    self = guide
  }

  private static let guidesByWord: [String: CommandGuide] = {
    var guides: [String: CommandGuide] = [:]
    for guide in all { guides[guide.name] = guide }
    for phrasing in Phrasing.all {
      for verb in phrasing.verbs where guides[verb] == nil {
        guides[verb] = guides[phrasing.helpTopic]
      }
    }
    for (word, topic) in helpAliases { guides[word] = guides[topic] }
    return guides
  }()

  /// Suggests the command that a misspelled `word` was meant to be; nil if no command is similar.
  ///
  /// Command names are preferred to their synonyms. Very short words are never suggested.
  package static func closestCommandName(to word: String) -> String? {
    nearestWord(to: word, among: all.map(\.name).filter { $0.count > 2 })
      ?? nearestWord(to: word, among: Phrasing.all.flatMap(\.verbs).filter { $0.count > 3 })
  }

  /// What the command does, in a short sentence.
  package var summary: String {
    explicitSummary ?? completions(for: name, in: CompletionContext()).first { $0.text == name }?
      .explanation ?? ""
  }

  /// Returns valid example commands that use the current cluster's replicas and clients.
  package func examples(in context: PromptContext) -> [String] {
    context.expand(exampleTemplate).filter {
      (try? PromptCommand(parsing: $0, in: context.vocabulary)) != nil
    }
  }

  /// Returns the lines of the command's help: its summary, its syntax, the meaning of each
  /// placeholder, and examples.
  package func lines(in context: PromptContext) -> [String] {
    let words: [Substring] = syntax.flatMap { $0.split { !$0.isLetter } }
    let placeholderLines: [String] = Self.placeholderDescriptions.filter {
      words.contains($0.key[...])
    }
    .map { "\($0.key) is \($0.value)" }
    return ["\(name): \(summary)"] + syntax.map { "syntax: \($0)" } + placeholderLines
      + examples(in: context).map { "example: \($0)" }
  }
}
