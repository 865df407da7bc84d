internal import PBFT
internal import Simulation

extension Parser {
  /// Parses a timeline command; nil if none is next.
  ///
  /// `step` is a timeline command only when a count follows, as in `step 5`.
  mutating func timelineCommand() throws(LanguageError) -> TimeCommand? {
    nextIs("step") && secondToken == nil ? nil : try parseIfNext(TimeCommand.table)
  }

  /// Parses the argument of `back`: a number of steps, a duration, `until` with a condition, or a
  /// kind of event.
  mutating func backCommand() throws(LanguageError) -> TimeCommand {
    guard let next else { return .back(1) }
    if consume("until", "go back to the last step where a condition became true") {
      return .backUntil(try condition())
    }
    if next.kind == .word, isDigits(next.text) { return .back(try stepCount()) }
    if next.kind == .word, next.text.first?.isNumber == true { return .backFor(try duration()) }
    offerStart { try $0.stepCount() }
    offerStart { try $0.duration() }
    if let target = try parseIfNext(NavigationTarget.table) { return .previous(target) }
    let keywords: [String] = NavigationTarget.table.keywords
    throw parseError(
      "\(next.quotedExcerpt) is not a kind of event", at: next,
      "a number of steps, a time such as 500ms, until and a condition, or a kind of event: "
        + keywords.joined(separator: ", "), among: keywords + ["until"])
  }

  /// Parses the argument of `goto`, such as `41`, `41 of crash-R2`, `start`, `end`, `crash-R2` or
  /// `3.2s`.
  mutating func gotoCommand() throws(LanguageError) -> TimeCommand {
    offer("start", "the start of the run")
    offer("end", "the end of this branch")
    offer("41", "a step number")
    offerStart { try $0.branchName() }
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
      if token.text.contains(".") { try rejectIfTooLong(token) }
      return .goTo(step: nil, branch: try branchName())
    }
    return .goTo(step: step, branch: consume("of", "on another branch") ? try branchName() : nil)
  }

  /// Parses the name of a timeline branch, such as `crash-R2`.
  mutating func branchName(isNew: Bool = false) throws(LanguageError) -> String {
    if !isNew { offer { $0.branchNames.map { Completion($0, "a branch") } } }
    let expectedSyntax =
      "1 to \(Branch.maxNameLength) letters, digits, - or _, but not digits alone, as in crash-R2"
    return try expectWord(as: "a valid branch name", expectedSyntax) {
      Branch.isValidName($0) ? $0 : nil
    }
  }

  /// Parses a positive number of steps.
  mutating func stepCount() throws(LanguageError) -> Int {
    offer("12", "a number of steps")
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
