package import Language
package import Scenarios
package import Simulation

/// What a lesson says and asks at a stop; the speaker's notes are not part of it.
package struct StopSummary: Sendable {
  package let text: String
  /// The question that it asks or answers.
  package let question: Scenario.QuestionBlock?
  /// Whether the text belongs to the answer.
  package let revealsAnswer: Bool
  /// Nil without a question, or if the lesson was not played as far as the answer.
  package let solution: Solution?
  package let assignment: Assignment?

  /// Whether it says nothing, as the end of a scenario without a lesson's lines does.
  package var isEmpty: Bool { text.isEmpty && question == nil && assignment == nil }
}

extension Lesson {
  /// The moment of each stop that has been reached; nil where its branch was forgotten.
  package var stopMoments: [Moment?] {
    reached.map { stop in stop.branch.map { Moment(branch: $0, step: stop.step) } }
  }

  /// A summary for each stop that has been reached.
  package func stopSummaries(in history: History) -> [StopSummary] {
    let moments: [Moment?] = stopMoments
    func solution(of asked: Scenario.QuestionBlock) -> Solution? {
      if let known = answers[asked.ask]?.solution { return known }
      guard let stop = asked.reveal.flatMap(stops.firstIndex), stop < moments.count,
        let moment = moments[stop]
      else { return nil }
      return try? asked.solution(in: history.world(at: moment))
    }
    return moments.indices.map { stop in
      let question: Scenario.QuestionBlock? = asked(at: stop)
      return StopSummary(
        text: reached[stop].narration, question: question,
        revealsAnswer: question.map { $0.ask != line(of: stop) } ?? false,
        solution: question.flatMap(solution),
        assignment: line(of: stop).flatMap(scenario.assignment))
    }
  }
}
