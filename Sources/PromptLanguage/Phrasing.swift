internal import Language

/// A set of informal ways to type a command at the prompt, such as `kill R1` for `crash R1`.
///
/// The user's line is matched against patterns. Each pattern has a template, from which the
/// standard command is built.
///
/// In a pattern:
/// - `a|b` is a choice, and `[a]` is optional.
/// - A lower-case word matches itself, however it is hyphenated or spaced.
/// - A word in capitals, such as `REPLICA`, is a placeholder. ``PlaceholderPatterns`` or
///   ``PatternPlaceholder`` defines what it matches.
///
/// In a template:
/// - `$1` is the value of the first placeholder, and `$primary` is a variable of the
///   ``PromptContext``. If either has several values, the command is repeated for each.
/// - `;` separates commands.
struct Phrasing: Sendable {
  /// The command to explain when the user asks for help on a word in `verbs`.
  ///
  /// For example, `help kill` shows the help for `crash`.
  let helpTopic: String
  /// The accepted verbs, without hyphens.
  ///
  /// A matching line must contain one of them, unless the list is empty.
  let verbs: [String]
  let verbsByFirstByte: [UInt8?: [String]]
  /// Whether matching is strict: the verb must come first, and filler words such as `the` are not
  /// skipped.
  ///
  /// Commands that can contain free text need strict matching.
  let requiresExactWording: Bool
  /// Filler words, such as `the` and `please`, that are skipped during matching.
  let ignoredWords: Set<String>
  let patterns: [CommandPattern]

  /// All phrasings in order of priority; the first one that matches a line interprets it.
  static let all: [Phrasing] =
    generalCommandPhrasings + settingPhrasings + requestPhrasings + replicaCommandPhrasings
    + networkCommandPhrasings
    + timelinePhrasings + displayPhrasings

  private static let commonFillerWords: [String] = [
    "the", "a", "an", "please", "now", "just", "make", "let", "be", "become", "becomes", "again",
  ]

  /// Creates a set of wordings in which the verb may appear anywhere, as in `kill R1` or `R1 dies`.
  ///
  /// The patterns describe the line without its verb.
  init(
    _ helpTopic: String, verbs: String, ignoring ignoredWords: String = "",
    _ patterns: KeyValuePairs<String, MatchAction>
  ) {
    self.init(
      helpTopic, verbs, Set(Self.commonFillerWords + Self.words(ignoredWords)),
      patterns.map(CommandPattern.init))
  }

  /// Creates a set of wordings in which the verb, if any, must start the line.
  ///
  /// Filler words such as `the` are not skipped.
  init(
    _ helpTopic: String, leading verbs: String = "", _ patterns: KeyValuePairs<String, MatchAction>
  ) {
    self.init(helpTopic, verbs, [], patterns.map(CommandPattern.init))
  }

  private init(
    _ helpTopic: String, _ verbs: String, _ ignoredWords: Set<String>, _ patterns: [CommandPattern]
  ) {
    self.helpTopic = helpTopic
    self.verbs = Self.words(verbs).map(CommandPattern.removingHyphens)
    self.verbsByFirstByte = Dictionary(grouping: self.verbs, by: \.utf8.first)
    self.requiresExactWording = ignoredWords.isEmpty
    self.ignoredWords = ignoredWords
    self.patterns = patterns
  }

  private static func words(_ list: String) -> [String] {
    list.split(whereSeparator: \.isWhitespace).map(String.init)
  }
}

/// What the prompt does with a line that matches a pattern.
enum MatchAction: Sendable, ExpressibleByStringLiteral {
  /// Runs the commands that this template expands to.
  case commands(String)
  /// Starts a new cluster with the current configuration, changed by the settings in this template.
  case settings(String)
  /// Runs nothing and shows an error.
  ///
  /// The first value is the error message, and the second is a template for the commands to
  /// suggest.
  case error(String, String)

  init(stringLiteral template: String) { self = .commands(template) }
}

/// One pattern of an informal command, and what to do with a line that matches it.
struct CommandPattern: Sendable {
  struct Element: Sendable {
    let choices: [String]
    let isOptional: Bool

    /// Whether the element contains a placeholder, whose value a template can refer to as `$1`,
    /// `$2` and so on.
    var hasPlaceholder: Bool { choices.contains(where: CommandPattern.isPlaceholder) }
  }

  let elements: [Element]
  let matchAction: MatchAction

  init(_ pattern: String, _ matchAction: MatchAction) {
    self.matchAction = matchAction
    elements = pattern.split(separator: " ").map { element in
      let isOptional: Bool = element.hasPrefix("[")
      let choices: Substring = isOptional ? element.dropFirst().dropLast() : element
      return Element(
        choices: choices.split(separator: "|").map { Self.removingHyphens(String($0)) },
        isOptional: isOptional)
    }
  }

  static func isPlaceholder(_ choice: String) -> Bool {
    choice.utf8.first.map { $0 >= UInt8(ascii: "A") && $0 <= UInt8(ascii: "Z") } == true
  }

  /// Returns the word without hyphens, so that it matches user input, whose hyphens are also
  /// removed.
  ///
  /// A token that does not start with a letter, such as `->`, is unchanged.
  static func removingHyphens(_ word: String) -> String {
    word.first?.isLetter == true ? word.filter { $0 != "-" } : word
  }
}
