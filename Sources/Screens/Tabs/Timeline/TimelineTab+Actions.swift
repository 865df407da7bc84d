internal import Simulation

/// The summary of a branch, cached until the branch's end changes.
struct CachedBranchSummary: Hashable, Sendable {
  /// The branch's stable ID.
  let id: Int
  let end: Int
  let summary: BranchSummary
}

/// An action on the Timeline tab.
enum TimelineAction: TabAction {
  /// Moves the selection down by this many branches, or up if negative.
  case move(Int)
  /// Goes to the end of the selected branch.
  case goThere
  /// Selects the branch at this index and, if `step` is not nil, goes to that step of it.
  case choose(Int, step: Int?)

  func perform(on tab: inout TimelineTab, _ context: inout ActionContext) {
    let history: History = context.history
    switch self {
    case .move(let distance):
      let tree: BranchTree = BranchTree(history.branches)
      let row: Int = context.moved(
        tree.row(of: tab.choice), by: distance, of: tree.rows.count, "branch")
      tab.choice = tree.rows[row].branch
    case .goThere where tab.choice == history.branch:
      context.notice = Notice(
        "you are already on \(history.branches[tab.choice].name); End goes to its last step")
    case .goThere: context.request(.goToBranch(tab.choice))
    case .choose(let index, let step):
      tab.choice = index
      if let step {
        context.request(.time(.goTo(step: step, branch: history.branches[index].name)))
      }
    }
  }
}

extension TimelineTab {
  /// Returns a summary of the state at the end of a branch, from the cache if possible.
  func summary(of branch: Int, in scene: Scene) -> BranchSummary {
    known(branch, in: scene) ?? scene.history.summary(of: branch)
  }

  private func known(_ branch: Int, in scene: Scene) -> BranchSummary? {
    guard summaries.indices.contains(branch), let known = summaries[branch] else { return nil }
    let there = scene.history.branches[branch]
    return known.id == there.id && known.end == there.end ? known.summary : nil
  }

  /// Validates the selection and caches the summaries of the visible branches; called after every
  /// input.
  ///
  /// When the history switches to another branch, the selection follows.
  mutating func refresh(_ context: inout ActionContext) {
    let history: History = context.history
    let present = history.branches[history.branch].id
    if present != followedBranch || !history.branches.indices.contains(choice) {
      choice = history.branch
    }
    followedBranch = present
    guard context.cursor.tab == .timeline, context.display.hasRoom else { return }
    let tree = BranchTree(history.branches)
    let drawing: TimelineDrawing = TimelineDrawing(scene: context.scene, tab: self)
    let list: ListViewport = drawing.timelineTabLayout(context.layout.above, tree).list
    summaries += Array(repeating: nil, count: max(history.branches.count - summaries.count, 0))
    for row in tree.rows[list.visibleIndices] where known(row.branch, in: context.scene) == nil {
      let branch = history.branches[row.branch]
      summaries[row.branch] = CachedBranchSummary(
        id: branch.id, end: branch.end, summary: history.summary(of: row.branch))
    }
  }

  /// Keeps the selection on its branch after other branches have been deleted.
  mutating func renumber(_ oldNames: [String], as history: History) {
    choice = history.index(named: oldNames[choice]) ?? history.branch
  }
}
