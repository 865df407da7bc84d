internal import PBFT
package import Simulation

/// Incrementally replays a history branch without one of its faults.
///
/// Later commands run at their original simulated times, provided that they are still valid.
package struct ReplayWithoutFault: Sendable {
  /// The commands that injected the fault, which the replay leaves out.
  package let omittedCommands: [Command]
  /// The step at which the replay branches off from the original run, just before the fault.
  package let forkStep: Int
  private let worldAtFork: World
  private var recordedRun: RecordedRun
  /// The replay in progress; nil until `recordedRun` has collected the original commands and their
  /// times.
  @CopyOnWrite private var replay: PartialReplay?

  /// Prepares a replay that leaves out the command given at `step`.
  ///
  /// If `step` is nil, the replay leaves out the command recorded right after the current step. If
  /// there is none, it leaves out the most recent fault.
  ///
  /// - Throws: `CommandError` if the current branch has no command to leave out.
  package init(of step: Int?, in history: History) throws(CommandError) {
    let nextCommandStep: Int? = history.nextCommand == nil ? nil : history.step + 1
    guard let step = step ?? nextCommandStep ?? history.faults.last?.step else {
      throw CommandError("there is no fault to take back on this branch")
    }
    let laterFaults: [InjectedFault] = InjectedFault.all(
      in: history.recordedCommands(upTo: history.end).filter { $0.step >= step })
    guard let fault = laterFaults.first, fault.step == step else {
      let faultStepTexts: [String] = history.faults.suffix(6).map { "\($0.step)" }
      throw CommandError(
        "no command was given at step \(step)",
        help: faultStepTexts.isEmpty
          ? "this branch has no fault so far"
          : "steps with a fault: " + faultStepTexts.joined(separator: ", "))
    }
    (omittedCommands, forkStep, worldAtFork) = (
      fault.commands, step - 1, history.world(at: step - 1)
    )
    recordedRun = RecordedRun(
      history.recordedActions(after: forkStep, upTo: history.end), from: worldAtFork)
  }

  /// The commands that reproduce the replay as a new history branch, starting at ``forkStep``.
  package var commands: [Command] {
    guard let commands = replay?.commands, !commands.isEmpty else {
      // A branch cannot be empty, so return one command that only advances the simulation.
      return [worldAtFork.nextEvent == nil ? .run(BranchBuilder.placeholderWaitDuration) : .step]
    }
    return commands
  }

  /// Returns the builder that records the finished replay as a branch of the original history.
  package func branchBuilder(for history: History) -> BranchBuilder {
    BranchBuilder(commands, named: .without(omittedCommands[0]), from: forkStep, of: history)
  }

  /// The commands that the replay skipped, because removing the fault made them invalid.
  package var skippedCommands: [Command] { replay?.skippedCommands ?? [] }

  /// Continues for about `steps` steps, and returns whether the replay is over.
  package mutating func continueReplay(for steps: Int) -> Bool {
    if replay == nil {
      guard recordedRun.continueRecording(for: steps) else { return false }
      replay = PartialReplay(
        recordedRun.entries, leavingOut: Set(omittedCommands.indices), from: worldAtFork)
    }
    replay?.advance(bySteps: steps)
    return replay?.wasConditionMet != nil
  }
}

extension History {
  /// Goes to the branch that a replay without a fault has added; `replayed` is at that branch's end.
  ///
  /// If the user had rewound, this stays near the same simulated time. It goes at least one step past
  /// the fork, because the two branches are identical up to there.
  package mutating func go(toReplay replayed: History, forkedAt fork: Int) {
    let original: History = self
    self = replayed
    guard original.step < original.end else { return }
    let nearest: Int = original.step <= fork ? fork : latestStep(notAfter: original.world.now)
    seek(max(nearest, fork + 1))
  }
}
