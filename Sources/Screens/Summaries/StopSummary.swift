package import Language
package import Scenarios
package import Simulation

/// What a lesson shows the student at one pause: the narration, and any question or assignment.
///
/// The presenter's notes are not included.
package struct StopSummary: Sendable {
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
