package import Language
internal import Simulation

/// Identifies an exercise by its setup commands and goals, so that its saved sessions are
/// recognised even if its wording changes.
package struct ExerciseIdentity: Hashable, Sendable {
  private let setupCommands: [Command]
  private let goals: [Condition]

  /// Creates the identity of a scenario's exercise; nil if the scenario has no exercise.
  package init?(_ scenario: Scenario) {
    guard let (taskIndex, assignment) = scenario.exercise else { return nil }
    setupCommands = scenario.lines[..<taskIndex].compactMap {
      if case .command(let command) = $0.statement { command } else { nil }
    }
    goals = assignment.goals.map(\.condition)
  }
}
