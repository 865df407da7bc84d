/// A command that a teacher or student types at the prompt during a lesson, such as `answer` or
/// `hint`.
///
/// Scenario files use some of the same keywords, but those lines are parsed as `LessonLine`.
package enum ClassroomCommand: Hashable, Sendable {
  /// `ask`: poses a quiz question about the current step.
  case ask
  /// `answer R2`: an answer to the question on the screen.
  case answer(String)
  /// `hands 12 3 0 5`: records how many students raised their hands for each choice.
  case showOfHands([Int])
  /// `hint`: the next hint for the task on the screen.
  case hint
  /// `solution`: shows the shortest known solution of a task that the student has solved.
  case solution
  /// `reset`: restarts the exercise and marks it as unsolved.
  case reset
  /// `continue`: resumes the lesson after the user has left it to experiment.
  case continueLesson

  /// The keyword of each classroom command, with its description.
  package static let keywords = [
    Completion("ask", "ask a quiz question about the current step"),
    Completion("answer", "answer the question on the screen: answer R2"),
    Completion("hands", "record a show of hands for each choice: hands 12 3 5"),
    Completion("hint", "show the next hint for the current task"),
    Completion("solution", "show the shortest known solution of a solved task"),
    Completion("reset", "restart the exercise and mark it as unsolved"),
    Completion("continue", "leave free play and continue the lesson"),
  ]

  /// Returns whether a line starts with the keyword of a classroom command.
  package static func isClassroomCommand(_ line: String) -> Bool {
    let firstWord = line.split(separator: " ").first.map { $0.prefix(10).lowercased() }
    return keywords.contains { $0.text == firstWord }
  }

  /// Parses a line that starts with the keyword of a classroom command.
  package init(parsing text: String) throws(LanguageError) {
    var parser = try Parser(text, in: Vocabulary())
    if parser.consume("hint") {
      self = .hint
    } else if parser.consume("ask") {
      self = .ask
    } else if parser.consume("solution") {
      self = .solution
    } else if parser.consume("reset") {
      self = .reset
    } else if parser.consume("continue") {
      self = .continueLesson
    } else if parser.consume("hands") {
      var handCounts: [Int] = []
      repeat {
        let usageHint = "a number for each choice, such as hands 12 3 5"
        handCounts.append(
          try parser.expectNumber(
            as: "a valid number of hands", usageHint, in: 0...Self.maxRaisedHands)
        )
      } while !parser.isAtEnd
      self = .showOfHands(handCounts)
    } else {
      parser.skip()
      guard !parser.isAtEnd else { throw parser.unexpectedTokenError("an answer, such as R2 or 3") }
      let words = text.split(separator: " ", maxSplits: 1)
      self = .answer(words.count == 2 ? String(words[1]) : "")
      return
    }
    try parser.expectEnd()
  }

  private static let maxRaisedHands = 100_000
}
