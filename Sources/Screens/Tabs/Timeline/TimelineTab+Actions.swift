internal import Cells
internal import Simulation

/// The summary of a branch, cached until the branch's end changes.
struct CachedBranchSummary: Hashable, Sendable {
  /// The branch's lasting number.
  let id: Int
  let end: Int
  let summary: BranchSummary
}

/// What the keys of the page Timeline do.
enum TimelineAction: TabAction {
  /// So many branches further down, or up.
  case move(Int)
  /// To the end of the chosen branch.
  case goThere
  /// This branch, and this step of it where that was meant.
  case choose(Int, step: Int?)

  func perform(on model: inout Model) -> UpdateEffect {
    switch self {
    case .move(let distance): model.moveBranch(by: distance)
    case .goThere: model.goToChosenBranch()
    case .choose(let index, let step):
      model.branchChoice = index
      if let step {
        model.performTimeCommand(.goTo(step: step, branch: model.history.branches[index].name))
      }
    }
    return .none
  }
}

extension Model {
  mutating func showTimeline() {
    if tab != .timeline { branchChoice = history.branch }
    tab = .timeline
  }

  fileprivate mutating func moveBranch(by distance: Int) {
    showTimeline()
    let tree = BranchTree(history.branches)
    let row = moved(tree.row(of: branchChoice), by: distance, of: tree.rows.count, "branch")
    branchChoice = tree.rows[row].branch
  }

  fileprivate mutating func goToChosenBranch() {
    showTimeline()
    guard branchChoice != history.branch else {
      notice = Notice(
        "you are already on \(history.branches[branchChoice].name); End goes to its last step")
      return
    }
    go(to: branchChoice)
  }

  /// The facts at the end of a branch.
  func summary(of branch: Int) -> BranchSummary {
    if let known = known(branch) { return known }
    return history.summary(of: branch)
  }

  private func known(_ branch: Int) -> BranchSummary? {
    guard summaries.indices.contains(branch), let known = summaries[branch] else { return nil }
    let there = history.branches[branch]
    return known.id == there.id && known.end == there.end ? known.summary : nil
  }

  /// After every input: the choice is a branch that is there, and what is shown of branches is known.
  ///
  /// It follows the present moment to another branch.
  mutating func refreshTimelineTab() {
    let present = history.branches[history.branch].id
    if present != followedBranch || !history.branches.indices.contains(branchChoice) {
      branchChoice = history.branch
    }
    followedBranch = present
    guard tab == .timeline, hasRoom(in: size) else { return }
    let tree = BranchTree(history.branches)
    let scene = Scene(self)
    let list: ListViewport = scene.timelineTabLayout(scene.currentBodyLayout.above, tree).list
    summaries += Array(repeating: nil, count: max(history.branches.count - summaries.count, 0))
    for row in tree.rows[list.visibleIndices] where known(row.branch) == nil {
      let branch = history.branches[row.branch]
      summaries[row.branch] = CachedBranchSummary(
        id: branch.id, end: branch.end, summary: history.summary(of: row.branch))
    }
  }
}
