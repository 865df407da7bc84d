package import Language
package import Scenarios
package import Simulation

/// The narration, question and assignment at one stop (pause) of a lesson, without the speaker's
/// notes.
package struct StopSummary: Sendable {
  package let text: String
  /// The question that is asked or answered at this pause of the lesson.
  package let question: Scenario.QuestionBlock?
  /// Whether the lesson reveals the answer here, rather than asking the question.
  package let revealsAnswer: Bool
  /// The question's solution; nil if there is no question or the lesson has not reached the answer.
  package let solution: Solution?
  package let assignment: Assignment?

  /// Whether there is no narration, question or assignment, as at the end of a scenario that is not
  /// a lesson.
  package var isEmpty: Bool { text.isEmpty && question == nil && assignment == nil }
}

extension Lesson {
  /// The history position of each lesson pause reached so far; nil for a pause whose branch was
  /// deleted.
  package var stopMoments: [Moment?] {
    reachedStops.map { stop in stop.branch.map { Moment(branch: $0, step: stop.step) } }
  }

  /// Returns a summary of each lesson pause reached so far.
  package func stopSummaries(in history: History) -> [StopSummary] {
    let moments: [Moment?] = stopMoments
    func solution(of block: Scenario.QuestionBlock) -> Solution? {
      if let cached = answers[block.askIndex]?.solution { return cached }
      guard let stop = block.revealIndex.flatMap(stopLineIndices.firstIndex), stop < moments.count,
        let moment = moments[stop]
      else { return nil }
      return try? block.solution(in: history.world(at: moment))
    }
    return moments.indices.map { stop in
      let question: Scenario.QuestionBlock? = questionBlock(at: stop)
      return StopSummary(
        text: reachedStops[stop].narration, question: question,
        revealsAnswer: question.map { $0.askIndex != lineIndex(ofStop: stop) } ?? false,
        solution: question.flatMap(solution),
        assignment: lineIndex(ofStop: stop).flatMap(scenario.assignment))
    }
  }
}
