internal import Language
internal import Simulation

/// Compares a replay with the hashes that the saved session recorded in its `check` and `state`
/// lines.
struct ReplayVerifier: Sendable {
  /// The first mismatch between the replay and the saved run on each branch.
  ///
  /// A branch that inherits a mismatch from an ancestor gets no entry of its own.
  private(set) var differences: [ReplayReport.Difference] = []
  /// The last line of the saved session that passed its comparison with the replay.
  private(set) var lastMatchingLine: Session.Line?
  /// Whether the session contained a state hash that was computed with the algorithm of release
  /// 0.1.
  private(set) var sawLegacyStateHash: Bool = false
  /// The last step that matched the saved run, keyed by branch id.
  private var lastMatchingStepByBranch: [Int: Int] = [:]
  /// Maps a branch's ID to the index of that branch's entry in `differences`.
  private var differenceIndices: [Int: Int] = [:]

  /// Checks the replay against the hash saved in `line`.
  ///
  /// Returns nil if the hash matches or the line has no hash. Otherwise returns the earliest
  /// mismatch found so far on the current branch.
  mutating func compare(
    _ line: Session.Line, with history: History, _ stepMap: StepMap
  ) -> ReplayReport.Difference? {
    let id: Int = history.branches[history.branch].id
    guard let steps = differingSteps(line.entry, history, stepMap) else {
      lastMatchingLine = line
      lastMatchingStepByBranch[id] = history.step
      return nil
    }
    for segment in history.path(of: history.branch) {
      guard let index = differenceIndices[history.branches[segment.branch].id] else { continue }
      if differences[index].steps.upperBound <= segment.lastStep { return differences[index] }
    }
    differenceIndices[id] = differences.count
    differences.append(
      ReplayReport.Difference(
        branchID: id, branchName: history.branches[history.branch].name, steps: steps))
    return differences.last
  }

  private mutating func differingSteps(
    _ entry: Session.Entry, _ history: History, _ stepMap: StepMap
  ) -> ClosedRange<Int>? {
    switch entry {
    case .eventHash(let savedChecksum):
      let firstDifferingSavedStep: Int? = savedChecksum.firstDifference {
        history.eventHash(at: Moment(branch: history.branch, step: stepMap[$0]))
      }
      return firstDifferingSavedStep.map { stepMap[$0 - 1] + 1 }.map { $0...$0 }
    case .stateHash(_, let hash):
      if hash == history.world.stateHash { return nil }
      if hash == history.world.legacyStateHash {
        sawLegacyStateHash = true
        return nil
      }
      let lastMatchingSteps: [Int] = history.path(of: history.branch).map {
        min(lastMatchingStepByBranch[history.branches[$0.branch].id] ?? 0, $0.lastStep)
      }
      return min((lastMatchingSteps.max() ?? 0) + 1, history.step)...history.step
    default: return nil
    }
  }
}
