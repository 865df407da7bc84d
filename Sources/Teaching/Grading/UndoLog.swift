internal import Simulation

/// Records which steps each line of a written answer has added.
///
/// In such an answer, `undo` goes back in time over a whole line such as `run 5s`, and `redo` goes
/// forward over it.
struct UndoLog: Sendable {
  private struct Entry {
    let startStep: Int
    let endStep: Int
    /// The stable ID of the history branch that contains `endStep`.
    let branchID: Int
  }

  private var entries: [Entry] = []

  private static let maxEntries: Int = 200

  /// Records a command that ran from step `start` to the current step.
  ///
  /// A command that did not advance the simulation is ignored.
  mutating func record(from start: Int, in history: History) {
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
  func stepsBack(in history: History) -> Int {
    stepCount(in: history) { $0.endStep == history.step }
  }

  /// Returns the number of steps that `redo` goes forward.
  ///
  /// If a recorded command began at the current step, this is the command's step count. Otherwise
  /// the result is 1.
  func stepsForward(in history: History) -> Int {
    stepCount(in: history) { $0.startStep == history.step }
  }

  private func stepCount(in history: History, where isMatch: (Entry) -> Bool) -> Int {
    let entry = entries.last {
      isMatch($0) && $0.endStep <= history.end
        && $0.branchID == Self.branchID(at: $0.endStep, in: history)
    }
    return entry.map { $0.endStep - $0.startStep } ?? 1
  }

  private static func branchID(at step: Int, in history: History) -> Int {
    history.branches[history.indexOfBranch(storing: step)].id
  }
}
