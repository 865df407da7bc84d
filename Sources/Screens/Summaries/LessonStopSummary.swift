package import Language
package import Scenarios
package import Simulation

/// What a lesson shows the student at one pause: the narration, and any question or assignment.
///
/// The presenter's notes are not included.
package struct LessonStopSummary: Sendable {
  package let text: String
  /// The question that is asked or answered at this pause of the lesson.
  package let question: Scenario.QuestionBlock?
  /// Whether this pause of the lesson reveals the answer to `question`, rather than asking it.
  package let revealsAnswer: Bool
  /// The question's solution; nil if there is no question or its solution is not available, as
  /// before the lesson reaches the answer.
  package let solution: Solution?
  package let assignment: Assignment?

  /// Whether there is no narration, question or assignment, as at the end of a scenario that is not
  /// a lesson.
  package var isEmpty: Bool { text.isEmpty && question == nil && assignment == nil }
}

extension Lesson {
  /// The position in the simulation's history of each lesson pause reached so far.
  ///
  /// An element is nil if that branch of the history has been deleted.
  package var stopPositions: [Moment?] {
    reachedStops.map { lessonStop in
      lessonStop.branch.map { Moment(branch: $0, step: lessonStop.step) }
    }
  }

  /// Returns a summary of each lesson pause reached so far.
  package func stopSummaries(in history: History) -> [LessonStopSummary] {
    let positions: [Moment?] = stopPositions
    func solution(of block: Scenario.QuestionBlock) -> Solution? {
      if let cached = answers[block.questionLineIndex]?.solution { return cached }
      guard let revealStopIndex = block.revealLineIndex.flatMap(stopLineIndices.firstIndex),
        revealStopIndex < positions.count,
        let revealPosition = positions[revealStopIndex]
      else { return nil }
      return try? block.solution(in: history.world(at: revealPosition))
    }
    return positions.indices.map { lessonStopIndex in
      let question: Scenario.QuestionBlock? = questionBlock(at: lessonStopIndex)
      return LessonStopSummary(
        text: reachedStops[lessonStopIndex].narration, question: question,
        revealsAnswer: question.map { $0.questionLineIndex != lineIndex(ofStop: lessonStopIndex) }
          ?? false,
        solution: question.flatMap(solution),
        assignment: lineIndex(ofStop: lessonStopIndex).flatMap(scenario.assignment))
    }
  }
}
