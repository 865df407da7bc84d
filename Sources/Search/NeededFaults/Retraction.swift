internal import PBFT
package import Simulation

/// Incrementally replays a history branch without one of its faults.
///
/// Later commands run at their original simulated times, provided that they are still valid.
package struct Retraction: Sendable {
  /// The commands that are left out.
  package let leftOut: [Command]
  /// The step before the first omitted command, where the new branch starts.
  package let fork: Int
  private let start: World
  private var recorded: RecordedRun
  /// The replay in progress; nil while the original branch is still being recorded.
  private var replay: PartialReplay?

  /// Prepares to leave out the command at `step`; the default is the next command, or else the
  /// latest fault.
  ///
  /// - Throws: `CommandError` if the current branch has no such command.
  package init(of step: Int?, in history: History) throws(CommandError) {
    let next: Int? = history.nextCommand == nil ? nil : history.step + 1
    guard let step = step ?? next ?? history.faults.last?.step else {
      throw CommandError("there is no fault to take back on this branch")
    }
    let later: [PastFault] = PastFault.all(
      in: history.recordedCommands(upTo: history.end).filter { $0.step >= step })
    guard let fault = later.first, fault.step == step else {
      let steps: [String] = history.faults.suffix(6).map { "\($0.step)" }
      throw CommandError(
        "no command was given at step \(step)",
        help: steps.isEmpty
          ? "this branch has no fault so far"
          : "steps with a fault: " + steps.joined(separator: ", "))
    }
    (leftOut, fork, start) = (fault.commands, step - 1, history.world(at: step - 1))
    recorded = RecordedRun(history.recordedActions(after: fork, upTo: history.end), from: start)
  }

  /// The commands to perform after ``forkStep``; never empty, because a branch needs at least one
  /// step.
  package var commands: [Command] {
    guard let commands = replay?.commands, !commands.isEmpty else {
      return [start.next == nil ? .run(BranchBuilder.idleStep) : .step]
    }
    return commands
  }

  /// The later commands that were skipped because they are invalid without the fault.
  package var inapplicable: [Command] { replay?.inapplicable ?? [] }

  /// Continues for about `steps` steps, and returns whether the replay is over.
  package mutating func proceed(for steps: Int) -> Bool {
    if replay == nil {
      guard recorded.proceed(for: steps) else { return false }
      replay = PartialReplay(recorded.entries, leavingOut: Set(leftOut.indices), from: start)
    }
    replay?.proceed(for: steps)
    return replay?.result != nil
  }
}
