package import Language
internal import PBFT
package import Scenarios
package import Simulation

/// A scenario with a task, played up to the point at which the student takes control.
package struct Exercise: Sendable {
  package let title: String
  package let assignment: Assignment
  /// The history of the simulation at the point where the student takes control.
  package let history: History
  let scenario: Scenario

  /// Plays a scenario up to its `task` line, where the student takes control.
  ///
  /// - Parameters:
  ///   - scenario: The exercise's scenario.
  ///   - seed: A seed that replaces the scenario's own.
  /// - Throws: `LanguageError` if the scenario has no task with a goal, if it fails before the
  ///   task, or if a condition of the task can never hold.
  package init(_ scenario: Scenario, seed: UInt64? = nil) throws(LanguageError) {
    guard let (taskIndex, assignment) = scenario.exercise, !assignment.goals.isEmpty else {
      throw LanguageError(
        line: 1, column: 1, problem: "this scenario has no task with a goal",
        expected: "lines such as `task \"…\"` and `goal R1 executed 1`")
    }
    var setupScenario = scenario
    setupScenario.lines = Array(scenario.lines[..<taskIndex])
    setupScenario.session = nil
    if let seed { setupScenario.configuration.seed = seed }
    // Use simulated signatures: they give the same results, and real ones would take nearly all of
    // the grading time.
    setupScenario.configuration.scheme = .ideal
    var player = ScenarioPlayer(setupScenario)
    try player.play()
    if let failedOutcome = player.outcomes.first(where: { !$0.passed }) {
      throw LanguageError(
        line: failedOutcome.line, column: 1,
        problem:
          "`\(failedOutcome.text)` failed before the task started: \(failedOutcome.failure ?? "")")
    }
    if let problem = assignment.impossibleConditionReason(in: player.history.world) {
      throw LanguageError(line: scenario.lines[taskIndex].number, column: 1, problem: problem)
    }
    title = scenario.title ?? "exercise"
    self.assignment = assignment
    self.scenario = scenario
    history = player.history
  }
}
