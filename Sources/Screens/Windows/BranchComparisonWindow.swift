internal import Cells
internal import PBFT
internal import Simulation

/// One of two compared branches, at the step at which it is shown.
struct ComparedBranch: Sendable {
  let moment: Moment
  private(set) var history: History

  init(_ moment: Moment, in history: History) {
    self.moment = moment
    self.history = history
    self.history.go(to: moment.branch, step: moment.step)
  }
}

/// The window that compares the current branch, at the top, with another branch.
struct BranchComparisonWindow: Window {
  var otherBranch: Int
  /// The step at which the two branches are compared, counted from their fork.
  ///
  /// If it is nil, the last step of each branch is used.
  var stepsAfterFork: Int?
  /// The index of the first replica that is shown.
  var scrollOffset: Int = 0
  /// The current branch and the other one, kept because each takes a replay.
  var sides: [ComparedBranch] = []

  func draw(_ buffer: inout CellBuffer, _ region: Region, _ scene: Scene) {
    guard !sides.isEmpty else { return }
    BranchComparisonDrawing(scene: scene, sides: sides).draw(
      &buffer, region, firstReplica: min(scrollOffset, maxScrollOffset(in: scene)))
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let history: History = context.history
    let maxStepsAfterFork: Int =
      max(history.end, history.branches[otherBranch].end)
      - history.lastCommonStep(history.branch, otherBranch)
    switch key {
    case _ where history.branches.count == 2 && [.up, .down, .character("j")].contains(key):
      context.showError("there is no third branch to compare with")
    case .home where stepsAfterFork == 0: context.showError("the two branches split at this step")
    case .end where stepsAfterFork == nil: context.showError("neither branch has a later step")
    case .up: otherBranch = adjacentBranch(in: history, by: -1)
    case .down, .character("j"): otherBranch = adjacentBranch(in: history, by: 1)
    case .left:
      let steps = stepsAfterFork ?? maxStepsAfterFork
      if steps == 0 { context.showError("the two branches split at this step") }
      self.stepsAfterFork = max(steps - 1, 0)
    case .right:
      let steps = (stepsAfterFork ?? maxStepsAfterFork) + 1
      if steps > maxStepsAfterFork { context.showError("neither branch has a later step") }
      self.stepsAfterFork = steps >= maxStepsAfterFork ? nil : steps
    case .home: self.stepsAfterFork = 0
    case .end: self.stepsAfterFork = nil
    case .pageUp: scroll(pages: -1, &context)
    case .pageDown: scroll(pages: 1, &context)
    case .enter:
      let destination = moment(on: otherBranch, comparedWith: history.branch, in: history)
      context.request(
        .closeWindow,
        .historyCommand(
          .goTo(step: destination.step, branch: history.branches[destination.branch].name)))
    default: return false
    }
    return true
  }

  private func maxScrollOffset(in scene: Scene) -> Int {
    scene.totalReplicaCount - pageSize(in: scene)
  }

  private func pageSize(in scene: Scene) -> Int {
    BranchComparisonDrawing(scene: scene, sides: sides).visibleLogCount(
      in: BodyLayout(scene).tabArea)
  }

  /// Scrolls the window, as Page Up and Page Down do.
  ///
  /// The wheel must not act as the arrow keys here, because those select another branch.
  mutating func handleWheel(by distance: Int, _ context: inout ActionContext) {
    scroll(pages: distance, &context)
  }

  private mutating func scroll(pages: Int, _ context: inout ActionContext) {
    let maxOffset: Int = maxScrollOffset(in: context.scene)
    let before: Int = min(scrollOffset, maxOffset)
    scrollOffset = min(max(before + pages * pageSize(in: context.scene), 0), maxOffset)
    if scrollOffset == before {
      context.showError("this is the \(pages < 0 ? "first" : "last") replica")
    }
  }

  mutating func refresh(from model: Model) -> Bool {
    let history: History = model.history
    guard history.branches.count > 1 else { return false }
    if !history.branches.indices.contains(otherBranch) { otherBranch = 0 }
    if otherBranch == history.branch { otherBranch = adjacentBranch(in: history, by: 1) }
    let moments: [Moment] = [
      moment(on: history.branch, comparedWith: otherBranch, in: history),
      moment(on: otherBranch, comparedWith: history.branch, in: history),
    ]
    sides = moments.map { moment in
      sides.first { $0.moment == moment } ?? ComparedBranch(moment, in: history)
    }
    return true
  }

  /// Returns the next or previous branch to compare with, skipping the current branch.
  private func adjacentBranch(in history: History, by distance: Int) -> Int {
    let count: Int = history.branches.count
    let next: Int = (otherBranch + distance + count) % count
    return next == history.branch ? (next + distance + count) % count : next
  }

  /// Returns the step of a branch that is `stepsAfterFork` past the fork, or else its last.
  private func moment(on branch: Int, comparedWith other: Int, in history: History) -> Moment {
    let end: Int = history.branches[branch].end
    guard let steps = stepsAfterFork else { return Moment(branch: branch, step: end) }
    // A branch that begins by enabling rules is that many steps behind the other.
    let lag: Int = steps == 0 ? 0 : history.enabledRuleCount(on: branch, afterLeaving: other)
    return Moment(
      branch: branch, step: min(history.lastCommonStep(branch, other) + steps + lag, end))
  }
}

extension History {
  /// Returns how many rules a branch enables directly after it leaves another branch.
  func enabledRuleCount(on branch: Int, afterLeaving other: Int) -> Int {
    (lastCommonStep(branch, other)..<branches[branch].end).prefix { step in
      let owner: Int = indexOfBranch(storing: Moment(branch: branch, step: step + 1))
      guard
        case .command(.rule(_, let isOn))? = recordedActions(of: owner, after: step, upTo: step + 1)
          .first
      else { return false }
      return isOn
    }.count
  }
}
