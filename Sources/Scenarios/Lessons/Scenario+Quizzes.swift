internal import Explanations
package import Language
package import Simulation

/// The questions in a scenario.
extension Scenario {
  /// The lines of one question, from the `ask` to the `reveal`.
  package struct QuizBlock: Hashable, Sendable {
    package let question: QuizQuestion
    /// The index of the `ask` line in the scenario.
    package let questionLineIndex: Int
    /// The index of the `reveal` line; nil if the answer is never revealed.
    package let revealLineIndex: Int?
    let choices: [LessonLine.Choice]
    let answer: AnswerExpression?
    let explanations: [LessonLine.AnswerExplanation]
  }

  /// All questions in order.
  package var questions: [QuizBlock] {
    lines.indices.compactMap { question(askedAt: $0) }
  }

  /// Returns the question that starts at the given line; nil if that line is not an `ask` line.
  package func question(askedAt questionLineIndex: Int) -> QuizBlock? {
    guard case .lesson(.ask(let text)) = lines[questionLineIndex].statement else { return nil }
    var choices: [LessonLine.Choice] = []
    var answer: AnswerExpression?
    var explanations: [LessonLine.AnswerExplanation] = []
    var revealLineIndex: Int?
    search: for index in lines.indices.dropFirst(questionLineIndex + 1) {
      switch lines[index].statement {
      case .lesson(.choice(let choice)): choices.append(choice)
      case .lesson(.answer(let expression)): answer = expression
      case .lesson(.answerExplanation(let explanation)): explanations.append(explanation)
      case .lesson(.reveal):
        revealLineIndex = index
        break search
      case .lesson(.ask): break search
      default: break
      }
    }
    let answerKind = choices.isEmpty ? answer?.kind : nil
    return QuizBlock(
      question: QuizQuestion(text, choices: choices.map(\.text), answerKind: answerKind),
      questionLineIndex: questionLineIndex,
      revealLineIndex: revealLineIndex,
      choices: choices, answer: answer, explanations: explanations)
  }

  /// Returns the question whose answer is revealed at the given line; nil if that line reveals
  /// none.
  package func question(revealedAt revealLineIndex: Int) -> QuizBlock? {
    guard case .lesson(.reveal) = lines[revealLineIndex].statement else { return nil }
    let questionLineIndex = lines[..<revealLineIndex].lastIndex {
      if case .lesson(.ask) = $0.statement { true } else { false }
    }
    guard let questionLineIndex, let block = question(askedAt: questionLineIndex),
      block.revealLineIndex == revealLineIndex
    else {
      return nil
    }
    return block
  }
}

extension Scenario.QuizBlock {
  /// Computes the correct answer from the simulation's current state.
  ///
  /// - Throws: `CommandError` if the answer is missing, cannot be evaluated, matches no choice, or
  ///   contradicts the choice that the scenario marks as correct.
  package func solution(in world: World) throws(CommandError) -> Solution {
    let value = try answer?.value(in: world)
    var correctChoices: [Int] = []
    for (index, choice) in choices.enumerated() {
      if try isCorrectChoice(choice, value, in: world) { correctChoices.append(index) }
    }
    if !choices.isEmpty, correctChoices.isEmpty {
      throw CommandError(
        value.map { "the simulation gives the answer \($0.text), but no choice matches it" }
          ?? "no choice is correct", help: "mark one with `choice \"…\" right`")
    }
    guard value != nil || !correctChoices.isEmpty else {
      throw CommandError("this question has no answer", help: "add a line such as `answer R1 view`")
    }
    return Solution(
      correctChoices: correctChoices, value: value, choiceFeedback: choices.map(\.feedback),
      because: explanations.flatMap { explanation in
        switch explanation {
        case .text(let text): [text]
        case .query(let query): world.formatter.reasons(query, in: world)
        }
      })
  }

  private func isCorrectChoice(
    _ choice: LessonLine.Choice, _ value: AnswerValue?, in world: World
  ) throws(CommandError) -> Bool {
    if case .correctIf(let condition) = choice.correctness {
      try world.validate(condition)
      return world.holds(condition)
    }
    let isMarkedCorrect = choice.correctness != nil
    guard let value else { return isMarkedCorrect }
    let choiceValue = try? AnswerValue(
      parsing: choice.text, as: value.kind, in: Vocabulary(world.configuration))
    if isMarkedCorrect, choiceValue != value {
      throw CommandError(
        "the scenario marks \(choice.text) as correct, but the simulation gives \(value.text)")
    }
    return choiceValue == value
  }
}
