internal import PBFT
package import Simulation

/// Replays a branch without one of its commands, in increments.
///
/// The later commands are given at the same simulated times as before, as far as they still apply.
package struct Retraction: Sendable {
  /// The command that is left out.
  package let command: Command
  /// The step before that command.
  package let fork: Int
  private let start: World
  private var recorded: RecordedRun
  /// Nil while the branch is being recorded.
  private var replay: PartialReplay?

  /// Leaves out the command of a step; by default the command that comes next, or else the latest fault.
  ///
  /// - Throws: `CommandError` if there is no such command on the present line.
  package init(of step: Int?, in history: History) throws(CommandError) {
    let next: Int? = history.nextCommand == nil ? nil : history.step + 1
    guard let step = step ?? next ?? history.faults.last?.step else {
      throw CommandError("there is no fault to take back on this branch")
    }
    guard case .command(let command)? = history.recordedAction(after: step - 1) else {
      let steps: [String] = history.faults.suffix(6).map { "\($0.step)" }
      throw CommandError(
        "no command was given at step \(step)",
        help: steps.isEmpty
          ? "this branch has no fault so far"
          : "steps with a fault: " + steps.joined(separator: ", "))
    }
    (self.command, fork, start) = (command, step - 1, history.world(at: step - 1))
    recorded = RecordedRun(history.recordedActions(after: fork, upTo: history.end), from: start)
  }

  /// What to perform after ``fork``; it is never empty, because a branch needs a step.
  package var commands: [Command] {
    guard let commands = replay?.commands, !commands.isEmpty else {
      return [start.next == nil ? .run(BranchBuilder.idleStep) : .step]
    }
    return commands
  }

  /// The later commands that no longer applied.
  package var inapplicable: [Command] { replay?.inapplicable ?? [] }

  /// Continues for about `steps` steps, and returns whether the replay is over.
  package mutating func proceed(for steps: Int) -> Bool {
    if replay == nil {
      guard recorded.proceed(for: steps) else { return false }
      replay = PartialReplay(recorded.entries, leavingOut: [0], from: start)
    }
    replay?.proceed(for: steps)
    return replay?.result != nil
  }
}

extension History {
  /// The faults that were injected on the present line up to the present step.
  package var faults: [(step: Int, command: Command)] {
    recordedCommands(upTo: step).filter(\.command.isFault)
  }
}
