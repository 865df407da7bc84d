internal import Simulation

/// Records which simulation steps each recent command added, so that `undo` reverts a whole command
/// such as `run 5s`.
struct UndoLog: Sendable {
  private struct Entry {
    let start: Int
    let end: Int
    /// The stable ID of the history branch that contains `endStep`.
    let branch: Int
  }

  private var entries: [Entry] = []

  private static let maxEntries: Int = 200

  /// Records a command that ran from step `start` to the history's current step.
  mutating func record(from start: Int, in history: History) {
    guard history.step > start else { return }
    if entries.count == Self.maxEntries { entries.removeFirst() }
    entries.append(
      Entry(start: start, end: history.step, branch: Self.branch(at: history.step, in: history)))
  }

  /// Returns how many steps `undo` goes back: those of the command that ended at the current step,
  /// or else 1.
  func stepsBack(in history: History) -> Int { steps(in: history) { $0.end == history.step } }

  /// Returns how many steps `redo` goes forward: those of the command that began at the current
  /// step, or else 1.
  func stepsForward(in history: History) -> Int { steps(in: history) { $0.start == history.step } }

  private func steps(in history: History, where isMatch: (Entry) -> Bool) -> Int {
    let entry: Entry? = entries.last {
      isMatch($0) && $0.end <= history.end && $0.branch == Self.branch(at: $0.end, in: history)
    }
    return entry.map { $0.end - $0.start } ?? 1
  }

  private static func branch(at step: Int, in history: History) -> Int {
    history.branches[history.owner(of: step)].id
  }
}
