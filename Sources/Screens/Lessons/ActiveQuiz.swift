internal import Language
package import Scenarios

/// The user's response to a question, and the solution once it is revealed.
package struct QuizResponse: Hashable, Sendable {
  package internal(set) var guess: StudentAnswer?
  /// The number of students who raised a hand for each choice.
  var votesPerChoice: [Int] = []
  /// The correct answer; nil until it is revealed.
  package internal(set) var solution: Solution?
}

/// The question that is on the screen, with the user's response so far.
package struct ActiveQuiz: Hashable, Sendable {
  package let question: QuizQuestion
  package let response: QuizResponse

  package var isRevealed: Bool { response.solution != nil }
}

extension Lesson {
  /// Returns the index of the scenario line for a lesson stop (a point where the lesson waits).
  ///
  /// The result is nil for the implicit stop at the end of the scenario, which has no line.
  func lineIndex(ofStop lessonStopIndex: Int) -> Int? {
    stopLineIndices.indices.contains(lessonStopIndex) ? stopLineIndices[lessonStopIndex] : nil
  }

  /// Returns the question, if any, that is asked or answered at a lesson stop (a point where the
  /// lesson waits for the user).
  func questionBlock(at lessonStopIndex: Int) -> Scenario.QuizBlock? {
    lineIndex(ofStop: lessonStopIndex).flatMap {
      scenario.question(askedAt: $0) ?? scenario.question(revealedAt: $0)
    }
  }

  func activeQuiz(at lessonStopIndex: Int) -> ActiveQuiz? {
    guard let questionDefinition = questionBlock(at: lessonStopIndex) else { return nil }
    var response = answers[questionDefinition.questionLineIndex] ?? QuizResponse()
    // Keep the solution hidden while the question is being asked, even if the user has seen it and
    // then gone back.
    if lineIndex(ofStop: lessonStopIndex) == questionDefinition.questionLineIndex {
      response.solution = nil
    }
    return ActiveQuiz(question: questionDefinition.question, response: response)
  }
}
