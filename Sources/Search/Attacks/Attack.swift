package import Simulation

/// The result of an attack search: the commands that lead from the search's starting state to a
/// state in which the goal condition holds.
package struct Attack: Hashable, Sendable {
  package let goal: Condition
  package let steps: [Step]
  /// The size of the attack: the number of faults and view changes that the attacker causes.
  ///
  /// A link fault is not counted if it merely decides where or when a request arrives. An attack
  /// that consists entirely of such faults has size 1.
  package let attackerMoveCount: Int
  /// The number, counted from 1, of the first plan that reached the goal.
  package let attemptNumber: Int
  /// The number of other latency seeds with which the attack was tested.
  package let otherSeedCount: Int
  /// The number of those seeds with which it misses the goal.
  package let failedSeedCount: Int

  /// One command of an attack.
  package struct Step: Hashable, Sendable {
    package let command: Command
    /// Identifies the attacker's move (a fault, view change or request) that this command is part
    /// of.
    ///
    /// It is nil if the command only advances time.
    package let attackerMoveID: Int?

    init(_ command: Command, attackerMoveID: Int? = nil) {
      (self.command, self.attackerMoveID) = (command, attackerMoveID)
    }
  }

  package var commands: [Command] { steps.map(\.command) }
}

extension Command {
  /// The links that this command affects, if it is one of the link faults that attacks use.
  package var faultyLinks: LinkPattern? {
    switch self {
    case .cut(let links), .holdLink(let links), .delay(let links, _), .duplicateLink(let links, _):
      links
    default: nil
    }
  }
}
