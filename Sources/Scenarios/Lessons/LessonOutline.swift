package import Language
internal import PBFT
internal import Simulation

/// A lesson plan for the teacher: each stop, with its question and the right answer.
package struct LessonOutline: Sendable {
  package let scenario: Scenario
  package let stops: [Stop]

  package struct Stop: Sendable {
    /// What is said there.
    package let text: String
    /// What only the teacher sees: before it, and at it.
    package let notes: [String]
    package let question: Question?
    /// What is right, where the answer is told.
    package let solution: Solution?
    /// What is handed over.
    package let assignment: Assignment?
  }

  /// Plays the lesson to find out every answer.
  ///
  /// - Throws: `LanguageError` for a command that makes no sense at its moment.
  package init(_ scenario: Scenario) throws(LanguageError) {
    self.scenario = scenario
    var player = ScenarioPlayer(scenario)
    try player.play()
    var stops: [Stop] = []
    var (said, notes) = ([String](), [String]())
    for (index, line) in scenario.lines.enumerated() {
      switch line.statement {
      case .say(let text): said.append(text)
      case .lesson(.presenterNote(let text)): notes.append(text)
      case .stop(let text): said.append(text ?? "")
      case .lesson(let line) where line.isStop: said.append(line.caption ?? "")
      default: break
      }
      guard line.statement.isStop else { continue }
      let asked = scenario.question(askedAt: index) ?? scenario.question(revealedAt: index)
      stops.append(
        Stop(
          text: said.filter { !$0.isEmpty }.joined(separator: " "), notes: notes,
          question: asked?.question, solution: player.solutions[index],
          assignment: scenario.assignment(at: index)))
      (said, notes) = ([], [])
    }
    if !said.isEmpty || !notes.isEmpty {
      stops.append(
        Stop(
          text: said.joined(separator: " "), notes: notes, question: nil, solution: nil,
          assignment: nil))
    }
    self.stops = stops
  }
}
