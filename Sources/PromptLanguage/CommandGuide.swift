internal import Language

/// The help for one command: its syntax, what it does, and examples.
package struct CommandGuide: Sendable {
  package let name: String
  /// The command's syntax, one line for each form.
  package let syntax: [String]
  private let ownSummary: String?
  /// The template for the examples, in the notation of ``Phrasing``.
  private let exampleTemplate: String

  /// Creates a guide from syntax forms and examples, each separated by `;`.
  ///
  /// Without a `summary`, the command's completion text is used.
  init(_ syntax: String, _ examples: String, _ summary: String? = nil) {
    self.name = String(syntax.prefix { $0 != " " && $0 != ";" })
    self.syntax = syntax.split(separator: ";").map(String.init)
    self.ownSummary = summary
    self.exampleTemplate = examples
  }

  /// The guide for a command, or for another word with its meaning: `slow` gives `delay`.
  package init?(meaning word: String) {
    let key: String = word.lowercased().filter { !"-_ ".contains($0) }
    guard let guide = Self.byWord[key] else { return nil }
    self = guide
  }

  private static let byWord: [String: CommandGuide] = {
    var guides: [String: CommandGuide] = [:]
    for guide in all { guides[guide.name] = guide }
    for phrasing in Phrasing.all {
      for verb in phrasing.verbs where guides[verb] == nil { guides[verb] = guides[phrasing.topic] }
    }
    for (word, topic) in subjects { guides[word] = guides[topic] }
    return guides
  }()

  /// The command or alias that is spelt most like a word, if any is near.
  package static func nearestVerb(to word: String) -> String? {
    nearestWord(to: word, among: all.map(\.name).filter { $0.count > 2 })
      ?? nearestWord(to: word, among: Phrasing.all.flatMap(\.verbs).filter { $0.count > 3 })
  }

  /// What the command does, in a short sentence.
  package var summary: String {
    ownSummary ?? completions(for: name, in: CompletionContext()).first { $0.text == name }?
      .explanation ?? ""
  }

  /// Returns valid example commands that use the current cluster's replicas and clients.
  package func examples(in context: PromptContext) -> [String] {
    context.expand(exampleTemplate).filter {
      (try? PromptCommand(parsing: $0, in: context.vocabulary)) != nil
    }
  }

  /// The summary, the syntax, what its placeholders mean, and the examples.
  package func lines(in context: PromptContext) -> [String] {
    let words: [Substring] = syntax.flatMap { $0.split { !$0.isLetter } }
    let notation: [String] = Self.notation.filter { words.contains($0.key[...]) }
      .map { "\($0.key) is \($0.value)" }
    return ["\(name): \(summary)"] + syntax.map { "syntax: \($0)" } + notation
      + examples(in: context).map { "example: \($0)" }
  }
}
