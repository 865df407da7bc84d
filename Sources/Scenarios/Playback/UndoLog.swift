package import Simulation

/// Records which simulation steps each recent command added, so that `undo` reverts a whole command
/// such as `run 5s`.
package struct UndoLog: Sendable {
  private struct Entry {
    let startStep: Int
    let endStep: Int
    /// The stable ID of the history branch that contains `endStep`.
    let branchID: Int
  }

  private var entries: [Entry] = []

  private static let maxEntries: Int = 200

  package init() {}

  /// Records a command that ran from step `start` to the current step.
  ///
  /// A command that did not advance the simulation is ignored.
  package mutating func record(from start: Int, in history: History) {
    guard history.step > start else { return }
    if entries.count == Self.maxEntries { entries.removeFirst() }
    entries.append(
      Entry(
        startStep: start, endStep: history.step,
        branchID: Self.branchID(at: history.step, in: history)))
  }

  /// Returns the number of steps that `undo` goes back.
  ///
  /// If a recorded command ended at the current step, this is the command's step count. Otherwise
  /// the result is 1.
  package func stepsBack(in history: History) -> Int {
    stepCount(in: history) { $0.endStep == history.step }
  }

  /// Returns the number of steps that `redo` goes forward.
  ///
  /// If a recorded command began at the current step, this is the command's step count. Otherwise
  /// the result is 1.
  package func stepsForward(in history: History) -> Int {
    stepCount(in: history) { $0.startStep == history.step }
  }

  /// Returns the step before the user's command, or group of commands, that added `step`.
  package func start(ofCommandAt step: Int, in history: History) -> Int? {
    entry(in: history) {
      $0.startStep < step && step <= $0.endStep
        && history.recordedAction(after: $0.startStep)?.isCommand == true
    }?.startStep
  }

  private func stepCount(in history: History, where isMatch: (Entry) -> Bool) -> Int {
    entry(in: history, where: isMatch).map { $0.endStep - $0.startStep } ?? 1
  }

  private func entry(in history: History, where isMatch: (Entry) -> Bool) -> Entry? {
    entries.last {
      isMatch($0) && $0.endStep <= history.end
        && $0.branchID == Self.branchID(at: $0.endStep, in: history)
    }
  }

  private static func branchID(at step: Int, in history: History) -> Int {
    history.branches[history.indexOfBranch(storing: step)].id
  }
}
