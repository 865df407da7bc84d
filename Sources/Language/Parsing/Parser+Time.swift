internal import PBFT
package import Simulation

/// The keywords of the commands that navigate or annotate the recorded timeline.
///
/// `step` is not listed, because it is a timeline command only when a count follows, as in `step
/// 5`.
package let timelineKeywords = ["back", "next", "goto", "name", "note", "break", "watch", "forget"]

extension TimeCommand {
  /// Parses a timeline command, such as `back until R2 prepared 1`.
  package init(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    self = try Parser(text, in: vocabulary).parseLine { parser throws(LanguageError) in
      try parser.timelineCommand()
    }
  }
}

extension Parser {
  /// Whether the remaining input starts with a timeline command, such as `back` or `goto`.
  var nextIsTimelineCommand: Bool {
    nextIs("step") ? secondToken != nil : timelineKeywords.contains { nextIs($0) }
  }

  mutating func timelineCommand() throws(LanguageError) -> TimeCommand {
    let keywords = ["step"] + timelineKeywords
    let token = try expectWord(keywords.joined(separator: ", "), among: keywords)
    switch token.text.lowercased() {
    case "step": return .forward(try stepCount())
    case "back": return try backCommand()
    case "next": return .next(try navigationTarget("the kind of event to jump to"))
    case "goto": return try gotoCommand()
    case "name": return .name(try branchName())
    case "note": return .note(try parseQuotedText())
    case "break":
      if consume("off") { return .breakOff(isAtEnd ? nil : try condition()) }
      return .breakAt(try condition())
    case "watch":
      if consume("off") { return .watchOff(isAtEnd ? nil : try watchExpression()) }
      return .watch(try watchExpression())
    case "forget": return .forget(try branchName())
    default:
      throw parseError(
        "\(token.quotedExcerpt) is not a timeline command", at: token,
        keywords.joined(separator: ", "),
        among: keywords)
    }
  }

  /// Parses the argument of `back`: a number of steps, a duration, `until` with a condition, or a
  /// kind of event.
  private mutating func backCommand() throws(LanguageError) -> TimeCommand {
    guard let next else { return .back(1) }
    if consume("until") { return .backUntil(try condition()) }
    if next.kind == .word, isDigits(next.text) { return .back(try stepCount()) }
    if next.kind == .word, next.text.first?.isNumber == true { return .backFor(try duration()) }
    return .previous(
      try navigationTarget(
        "a number of steps, a time such as 500ms, until and a condition, or a kind of event",
        ["until"]))
  }

  private mutating func navigationTarget(
    _ expected: String, _ otherKeywords: [String] = []
  ) throws(LanguageError) -> NavigationTarget {
    let keywords = NavigationTarget.withoutArguments.map(\.keyword) + ["at", "change"]
    let expectedSyntax =
      "\(expected): \(keywords.dropLast(2).joined(separator: ", ")), at R2, change R1 view"
    let token = try expectWord(expectedSyntax, among: keywords + otherKeywords)
    if token.text.lowercased() == "at" { return .at(try replica()) }
    if token.text.lowercased() == "change" { return .change(try watchExpression()) }
    guard
      let target = NavigationTarget.withoutArguments.first(where: {
        $0.keyword == token.text.lowercased()
      })
    else {
      throw parseError(
        "\(token.quotedExcerpt) is not a kind of event", at: token, expectedSyntax,
        among: keywords + otherKeywords)
    }
    return target
  }

  /// Parses the argument of `goto`, such as `41`, `41 of crash-R2`, `start`, `end`, `crash-R2` or
  /// `3.2s`.
  private mutating func gotoCommand() throws(LanguageError) -> TimeCommand {
    guard let token = next, token.kind == .word else {
      throw unexpectedTokenError(
        "a step such as 41, a time such as 3.2s, a branch name, start or end")
    }
    let step: Int?
    if consume("end") {
      step = nil
    } else if consume("start") {
      step = 0
    } else if isDigits(token.text) {
      step = try stepNumber()
    } else if let time = TimeLiteral.microseconds(token.text) {
      skip()
      return .goToTime(Instant(microseconds: time))
    } else {
      return .goTo(step: nil, branch: try branchName())
    }
    return .goTo(step: step, branch: consume("of") ? try branchName() : nil)
  }

  /// Parses the name of a timeline branch, such as `crash-R2`.
  private mutating func branchName() throws(LanguageError) -> String {
    let expectedSyntax =
      "1 to \(Branch.maxNameLength) letters, digits, - or _, but not digits alone, as in crash-R2"
    return try expectWord(as: "a valid branch name", expectedSyntax) { text in
      let name: String = normalisedToNFC(text)
      return Branch.isValidName(name) ? name : nil
    }
  }

  /// Parses a positive number of steps.
  private mutating func stepCount() throws(LanguageError) -> Int {
    let token = next
    let count = try stepNumber("a number of steps, such as 12")
    if count == 0, let token {
      throw parseError("the number of steps cannot be 0", at: token, "at least 1")
    }
    return count
  }

  /// Parses a step number, such as `41`.
  mutating func stepNumber(
    _ expected: String = "a step number, such as 41"
  ) throws(LanguageError) -> Int {
    let token = try expectWord(expected)
    if let number = naturalNumber(token.text) { return number }
    throw isDigits(token.text)
      ? parseError("\(token.quotedExcerpt) is too large", at: token, "at most \(maxNumber)")
      : parseError("\(token.quotedExcerpt) is not a number", at: token, expected)
  }

  private func isDigits(_ text: String) -> Bool {
    text.unicodeScalars.allSatisfy { ("0"..."9").contains($0) }
  }
}
