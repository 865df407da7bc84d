internal import Simulation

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
  /// `reset`: restarts the exercise, or marks the one selected on the Start tab as unsolved.
  case reset
  /// `continue`: resumes the lesson after the user has left it to experiment.
  case continueLesson

  package static let table: CommandTable<Self> = CommandTable(
    isInteractive: true, topics: [.teaching: records])

  private typealias Record = CommandRecord<Self>

  private static let records: [Record] = [
    Record(
      "ask", help: "ask a quiz question about the current step",
      needs: .capability(.generatedLessons)
    ) { .ask },
    Record(syntax: "answer VALUE", help: "answer the question on the screen", example: "answer 1") {
      guard !$0.isAtEnd else { throw $0.unexpectedTokenError("an answer, such as R2 or 3") }
      return .answer($0.restOfLine())
    },
    Record(
      syntax: "hands COUNTS", help: "record a show of hands for each choice", example: "hands 12 3"
    ) { parser in
      var counts: [Int] = []
      repeat {
        counts.append(
          try parser.expectNumber(
            as: "a valid number of hands", "a number for each choice, such as hands 12 3 5",
            in: 0...maxRaisedHands))
      } while !parser.isAtEnd
      return .showOfHands(counts)
    },
    Record("hint", help: "show the next hint for the current task") { .hint },
    Record(
      "solution", help: "show the shortest known solution of a solved task", after: "heal;run 2s"
    ) { .solution },
    Record("reset", help: "start again; on the Start tab, mark an exercise as unsolved") { .reset },
    Record("continue", help: "leave free play and continue the lesson") { .continueLesson },
  ]

  private static let maxRaisedHands: Int = 100_000
}
