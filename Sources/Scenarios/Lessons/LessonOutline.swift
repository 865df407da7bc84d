package import Language
internal import PBFT
internal import Simulation

/// A lesson plan for the teacher, with the lesson's narration, questions and correct answers.
package struct LessonOutline: Sendable {
  package let scenario: Scenario
  package let stops: [Stop]

  /// A point where the lesson waits for the user, or the lesson's closing text.
  package struct Stop: Sendable {
    /// The narration and caption shown at this lesson stop.
    package let text: String
    /// The presenter's notes since the previous lesson stop.
    package let notes: [String]
    package let question: Question?
    /// The correct answer, if the lesson reveals one here.
    package let solution: Solution?
    /// The hands-on activity, graded or not, that the student starts here, if any.
    package let assignment: Assignment?
  }

  /// Creates the outline, running the lesson to compute the answers to its questions.
  ///
  /// - Throws: `LanguageError` if the simulation rejects one of the lesson's commands.
  package init(_ scenario: Scenario) throws(LanguageError) {
    self.scenario = scenario
    var player = ScenarioPlayer(scenario)
    try player.play()
    var stops: [Stop] = []
    var (narration, notes) = ([String](), [String]())
    for (index, line) in scenario.lines.enumerated() {
      switch line.statement {
      case .say(let text): narration.append(text)
      case .lesson(.presenterNote(let text)): notes.append(text)
      case .stop(let text): narration.append(text ?? "")
      case .lesson(let line) where line.pausesLesson: narration.append(line.caption ?? "")
      default: break
      }
      guard line.statement.pausesLesson else { continue }
      let questionBlock = scenario.question(askedAt: index) ?? scenario.question(revealedAt: index)
      stops.append(
        Stop(
          text: narration.filter { !$0.isEmpty }.joined(separator: " "), notes: notes,
          question: questionBlock?.question, solution: player.solutions[index],
          assignment: scenario.assignment(at: index)))
      (narration, notes) = ([], [])
    }
    if !narration.isEmpty || !notes.isEmpty {
      stops.append(
        Stop(
          text: narration.joined(separator: " "), notes: notes, question: nil, solution: nil,
          assignment: nil))
    }
    self.stops = stops
  }
}
