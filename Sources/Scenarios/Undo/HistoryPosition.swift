package import Simulation

/// A step of a branch, which stays valid when other branches are deleted.
package struct HistoryPosition: Hashable, Sendable {
  package let branchID: Int
  package let step: Int

  package init(branchID: Int, step: Int) {
    self.branchID = branchID
    self.step = step
  }
}

extension History {
  package var position: HistoryPosition {
    HistoryPosition(branchID: branches[branch].id, step: step)
  }

  package func index(ofBranchAt position: HistoryPosition) -> Int? {
    branches.firstIndex { $0.id == position.branchID }
  }

  /// Returns a step of the current branch, as a position on the branch that stores it.
  package func storedPosition(ofStep step: Int) -> HistoryPosition {
    HistoryPosition(branchID: branches[indexOfBranch(storing: step)].id, step: step)
  }

  /// Returns whether the current branch has a position that `storedPosition(ofStep:)` has returned.
  package func isOnCurrentBranch(_ position: HistoryPosition) -> Bool {
    position.step <= end && storedPosition(ofStep: position.step) == position
  }
}
