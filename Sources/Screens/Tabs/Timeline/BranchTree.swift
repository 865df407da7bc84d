internal import Simulation

/// The history's branches in display order, each below the branch that it forked from.
///
/// Branches with the same parent are listed latest fork first. This keeps the connecting lines from
/// crossing other branches.
struct BranchTree {
  struct Row: Hashable {
    let branch: Int
    /// The branch's depth in the tree; 0 for the root.
    let depth: Int
    /// The row of the parent branch; nil for the root.
    let parentRowIndex: Int?
  }

  private(set) var rows: [Row] = []
  /// The highest step of any branch.
  let maxStep: Int

  init(_ branches: [Branch]) {
    maxStep = branches.map(\.end).max() ?? 0
    var children: [[Int]] = branches.map { _ in [] }
    for index in branches.indices { branches[index].parent.map { children[$0].append(index) } }
    var stack = [Row(branch: 0, depth: 0, parentRowIndex: nil)]
    while let row = stack.popLast() {
      let rowIndex = rows.count
      rows.append(row)
      // Push the latest fork last, so that it is popped and listed first.
      let sortedChildren = children[row.branch].sorted {
        (branches[$0].forkStep, $1) < (branches[$1].forkStep, $0)
      }
      stack += sortedChildren.map {
        Row(branch: $0, depth: row.depth + 1, parentRowIndex: rowIndex)
      }
    }
  }

  /// Returns the row index of a branch, or 0 if the branch is unknown.
  func row(of branch: Int) -> Int { rows.firstIndex { $0.branch == branch } ?? 0 }
}
