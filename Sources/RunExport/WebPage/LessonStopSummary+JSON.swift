internal import Explanations
internal import FileFormats
internal import Language
internal import Scenarios
internal import Screens
internal import Simulation

extension LessonStopSummary {
  /// The text, question and task that the lesson shows when it stops here, as JSON for the exported
  /// web page.
  var json: JSON {
    .object([
      ("text", .string(text)), ("revealsAnswer", .bool(revealsAnswer)),
      ("question", question.map(json) ?? .null), ("task", assignment.map(Self.json) ?? .null),
    ])
  }

  private func json(_ block: Scenario.QuizBlock) -> JSON {
    let answer: JSON? = solution.map { solution in
      .object([
        ("text", .string(block.question.correctAnswerText(solution))),
        ("right", .array(solution.correctChoices.map(JSON.number))),
        ("remarks", Self.jsonArray(solution.choiceFeedback.map { $0 ?? "" })),
        ("reasons", Self.jsonArray(solution.explanationTexts)),
      ])
    }
    return .object([
      ("id", .number(block.questionLineIndex)), ("text", .string(block.question.text)),
      ("choices", Self.jsonArray(block.question.choices)), ("answer", answer ?? .null),
    ])
  }

  private static func json(_ assignment: Assignment) -> JSON {
    .object([
      ("goals", jsonArray(assignment.goals.map { $0.text ?? $0.condition.text })),
      // Students must not see the solution of a graded assignment, and its last hint often gives that.
      ("solution", jsonArray(assignment.isGraded ? [] : assignment.solution.map(\.text))),
    ])
  }

  private static func jsonArray(_ texts: [String]) -> JSON { .array(texts.map(JSON.string)) }
}

extension AnswerStopSummary {
  var json: JSON {
    .object([
      ("text", .string(text)), ("isInAnswer", .bool(true)),
      ("beginsQuestion", place.index == 0 ? title.map(JSON.string) ?? .null : .null),
    ])
  }
}
