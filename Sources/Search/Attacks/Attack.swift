package import Simulation

/// Commands that lead from the step at which a search began to one at which its goal holds.
package struct Attack: Hashable, Sendable {
  package let goal: Condition
  package let steps: [Step]
  /// How many faults and view changes it takes.
  package let moveCount: Int
  /// The number of the plan from which it was reduced, counted from 1.
  package let plan: Int

  /// One command of an attack.
  package struct Step: Hashable, Sendable {
    package let command: Command
    /// The same for all the commands of one move; nil where time passes.
    package let move: Int?

    init(_ command: Command, move: Int? = nil) { (self.command, self.move) = (command, move) }
  }

  package var commands: [Command] { steps.map(\.command) }
}
