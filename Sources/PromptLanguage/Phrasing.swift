internal import Language

/// Informal ways to type a command at the prompt, and the canonical lines that they expand to.
///
/// A pattern is a sequence of elements. `a|b` is a choice and `[a]` is optional. A word in lower
/// case matches itself however it is hyphenated or spaced. A word in capitals is a slot: one of the
/// ``Phrase``s, or a ``PatternSlot``.
///
/// In a template, `$1` is the first slot, `$primary` is a variable of the ``PromptContext``, and
/// `;` separates lines. A line is repeated for each value of a slot or variable that has several.
struct Phrasing: Sendable {
  /// The ``CommandGuide`` that help and errors show for these verbs.
  let topic: String
  /// The verbs that select this phrasing, with hyphens removed; empty if the patterns cover the
  /// whole line.
  let verbs: [String]
  let verbsByInitial: [UInt8?: [String]]
  /// Whether the verb must come first and no word may be skipped, because the line can contain free
  /// text.
  let isExact: Bool
  /// Words that may be skipped.
  let ignored: Set<String>
  let forms: [Form]

  /// Every phrasing, in order of priority: the first matching form is used.
  static let all: [Phrasing] = program + settings + requests + replicas + links + time + display

  private static let fillers: [String] = [
    "the", "a", "an", "please", "now", "just", "make", "let", "be", "become", "becomes", "again",
  ]

  /// Creates a phrasing whose verb may appear anywhere in the line; the patterns match the
  /// remaining words.
  init(
    _ topic: String, verbs: String, ignoring ignored: String = "",
    _ forms: KeyValuePairs<String, Meaning>
  ) {
    self.init(topic, verbs, Set(Self.fillers + Self.words(ignored)), forms)
  }

  /// Creates a phrasing whose verb, if any, must start the line, and in which no word is skipped.
  init(_ topic: String, leading verbs: String = "", _ forms: KeyValuePairs<String, Meaning>) {
    self.init(topic, verbs, [], forms)
  }

  private init(
    _ topic: String, _ verbs: String, _ ignored: Set<String>,
    _ forms: KeyValuePairs<String, Meaning>
  ) {
    self.topic = topic
    self.verbs = Self.words(verbs).map(Form.spelling)
    self.verbsByInitial = Dictionary(grouping: self.verbs, by: \.utf8.first)
    self.isExact = ignored.isEmpty
    self.ignored = ignored
    self.forms = forms.map(Form.init)
  }

  private static func words(_ list: String) -> [String] {
    list.split(whereSeparator: \.isWhitespace).map(String.init)
  }
}

/// The interpretation of a line that matches a pattern.
enum Meaning: Sendable, ExpressibleByStringLiteral {
  /// Runs the commands that this template expands to.
  case lines(String)
  /// Starts a new cluster that differs from the current one only in these settings.
  case settings(String)
  /// Runs nothing, but shows a problem (the first value) and the commands that a template (the
  /// second) suggests.
  case unclear(String, String)

  init(stringLiteral template: String) { self = .lines(template) }
}

/// A pattern and its meaning.
struct Form: Sendable {
  struct Element: Sendable {
    let choices: [String]
    let isOptional: Bool

    /// Whether the element contains a slot, whose value a template can refer to.
    var isCaptured: Bool { choices.contains(where: Form.isSlot) }
  }

  let elements: [Element]
  let meaning: Meaning

  init(_ pattern: String, _ meaning: Meaning) {
    self.meaning = meaning
    elements = pattern.split(separator: " ").map { element in
      let isOptional: Bool = element.hasPrefix("[")
      let choices: Substring = isOptional ? element.dropFirst().dropLast() : element
      return Element(
        choices: choices.split(separator: "|").map { Self.spelling(String($0)) },
        isOptional: isOptional)
    }
  }

  static func isSlot(_ choice: String) -> Bool {
    choice.utf8.first.map { $0 >= UInt8(ascii: "A") && $0 <= UInt8(ascii: "Z") } == true
  }

  /// Removes a word's hyphens, as splitting a line into terms does; symbols such as `->` are
  /// unchanged.
  static func spelling(_ word: String) -> String {
    word.first?.isLetter == true ? word.filter { $0 != "-" } : word
  }
}
