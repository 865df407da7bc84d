internal import Simulation

/// A cached summary of one branch of the history, valid while the branch still ends at `endStep`.
struct CachedBranchSummary: Hashable, Sendable {
  /// The branch's stable ID.
  let id: Int
  let endStep: Int
  let summary: BranchSummary
}

/// An action on the Timeline tab.
enum TimelineAction: TabAction {
  /// Moves the selection down by this many branches, or up if negative.
  case move(Int)
  /// Goes to the end of the selected branch, or shows a notice if that is already the current
  /// branch.
  case goToSelectedBranch
  /// Selects the branch at this index and, if `step` is not nil, goes to that step of it.
  case selectBranch(Int, step: Int?)

  func perform(on tab: inout TimelineTab, _ context: inout ActionContext) {
    let history: History = context.history
    switch self {
    case .move(let distance):
      let tree: BranchTree = BranchTree(history.branches)
      let row: Int = context.movedIndex(
        tree.row(of: tab.selectedBranch), by: distance, of: tree.rows.count, "branch")
      tab.selectedBranch = tree.rows[row].branch
    case .goToSelectedBranch where tab.selectedBranch == history.branch:
      context.notice = Notice(
        "you are already on \(context.scene.nameAndTitle(ofBranch: tab.selectedBranch)); End goes to its last step"
      )
    case .goToSelectedBranch: context.request(.goToBranch(tab.selectedBranch))
    case .selectBranch(let index, let step):
      tab.selectedBranch = index
      if let step {
        context.request(.historyCommand(.goTo(step: step, branch: history.branches[index].name)))
      }
    }
  }
}

extension TimelineTab {
  /// Returns a summary of the state at the end of a branch, from the cache if possible.
  func summary(of branch: Int, in scene: Scene) -> BranchSummary {
    cachedSummary(branch, in: scene) ?? scene.history.summary(of: branch)
  }

  private func cachedSummary(_ branch: Int, in scene: Scene) -> BranchSummary? {
    guard summaries.indices.contains(branch), let cached = summaries[branch] else { return nil }
    let historyBranch = scene.history.branches[branch]
    return cached.id == historyBranch.id && cached.endStep == historyBranch.end
      ? cached.summary : nil
  }

  /// Updates the tab after an input event.
  ///
  /// Selects the current branch if the user has switched branches or the selected index is out of
  /// range. If the tab is on screen, also caches the summaries of the visible branches.
  mutating func refresh(_ context: inout ActionContext) {
    let history: History = context.history
    let currentBranchID = history.branches[history.branch].id
    if currentBranchID != lastSeenBranchID || !history.branches.indices.contains(selectedBranch) {
      selectedBranch = history.branch
    }
    lastSeenBranchID = currentBranchID
    guard context.cursor.tab == .timeline, context.display.meetsMinimumSize else { return }
    let tree = BranchTree(history.branches)
    let drawing: TimelineDrawing = TimelineDrawing(scene: context.scene, tab: self)
    let branchListViewport: ListViewport = drawing.timelineTabLayout(context.layout.tabArea, tree)
      .list
    summaries += Array(repeating: nil, count: max(history.branches.count - summaries.count, 0))
    for row in tree.rows[branchListViewport.visibleIndices]
    where cachedSummary(row.branch, in: context.scene) == nil {
      let branch = history.branches[row.branch]
      summaries[row.branch] = CachedBranchSummary(
        id: branch.id, endStep: branch.end, summary: history.summary(of: row.branch))
    }
  }

  /// Keeps the same branch selected after the deletion of other branches has shifted the indices.
  mutating func updateBranchIndices(_ oldNames: [String], toMatch history: History) {
    selectedBranch = history.index(named: oldNames[selectedBranch]) ?? history.branch
  }
}
