internal import PBFT
internal import Simulation

/// Parsing of the lesson lines whose arguments are not a fixed list.
extension Parser {
  mutating func quotedTextIfNext() throws(LanguageError) -> String? {
    next?.kind == .quoted ? try parseQuotedText() : nil
  }

  /// Parses the `say "…"` that follows the condition of `when`.
  mutating func remark() throws(LanguageError) -> String {
    guard consume("say") else {
      throw unexpectedTokenError("`say` with a quoted text, `and` or `or`", among: ["say"])
    }
    return try parseQuotedText()
  }

  /// Parses the arguments of `choice`, such as `"R1 leads" if R1 view 1 because "…"`.
  mutating func choice() throws(LanguageError) -> LessonLine.Choice {
    let text = try parseQuotedText()
    var correctness: LessonLine.Choice.Correctness?
    if consume("right") {
      correctness = .alwaysCorrect
    } else if consume("if") {
      correctness = .correctIf(try condition())
    }
    return LessonLine.Choice(
      text, correctness, because: consume("because") ? try parseQuotedText() : nil)
  }

  /// Parses an exercise goal, such as `2 "Alice has her answer" alice/1 accepted`.
  ///
  /// The score and the quoted text are optional, but the condition is required.
  mutating func goal(mustHoldThroughout: Bool) throws(LanguageError) -> LessonLine.Goal {
    var points = 1
    if let token = next, token.kind == .word, let number = naturalNumber(token.text) {
      guard (1...Self.maxPoints).contains(number) else {
        throw parseError(
          "a goal cannot be worth \(number) points", at: token, "1 to \(Self.maxPoints)")
      }
      points = number
      skip()
    }
    let text = try quotedTextIfNext()
    return LessonLine.Goal(
      try condition(), points: points, text: text, mustHoldThroughout: mustHoldThroughout)
  }

  /// The maximum number of points for one goal.
  private static let maxPoints = 1_000

  mutating func allowedCommands() throws(LanguageError) -> [String] {
    var words: [String] = []
    repeat {
      let word: String = try expectName(
        of: Command.table.keywords, \.self, as: "a command", expected: "a command name")
      if !words.contains(word) { words.append(word) }
    } while !isAtEnd
    return words
  }

  /// Parses the argument of `limit`, such as `12 commands`, `1 fault` or `30s`.
  mutating func limit() throws(LanguageError) -> LessonLine.Limit {
    let expected = "a number of commands or faults, or a time such as 30s"
    guard let token = next, token.kind == .word else { throw unexpectedTokenError(expected) }
    guard let number = naturalNumber(token.text) else { return .time(try duration()) }
    skip()
    if consume("commands") || consume("command") { return .commands(number) }
    if consume("faults") || consume("fault") { return .faults(number) }
    throw unexpectedTokenError("commands or faults", among: ["commands", "faults"])
  }
}
