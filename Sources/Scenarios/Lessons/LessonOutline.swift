package import Language
internal import PBFT
internal import Simulation

/// A lesson plan for the teacher, which lists each pause in the lesson with any question and
/// correct answer.
package struct LessonOutline: Sendable {
  package let scenario: Scenario
  package let stops: [Stop]

  package struct Stop: Sendable {
    /// The narration and caption shown at this pause in the lesson.
    package let text: String
    /// The presenter's notes since the lesson's previous pause.
    package let notes: [String]
    package let question: Question?
    /// The correct answer, if the lesson reveals one at this pause.
    package let solution: Solution?
    /// The hands-on activity, graded or not, that the student starts at this pause, if any.
    package let assignment: Assignment?
  }

  /// Plays the lesson to compute every answer.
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
