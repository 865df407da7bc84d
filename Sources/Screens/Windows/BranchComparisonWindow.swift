internal import Cells
internal import PBFT
internal import Simulation

/// The window that compares the current branch, on the left, with another branch.
struct BranchComparisonWindow: Window {
  var otherBranch: Int
  /// The step at which the two branches are compared, counted from their fork.
  ///
  /// If it is nil, the last step of each branch is used.
  var stepsAfterFork: Int?
  var scrollOffset: Int = 0
  var cachedComparison: Comparison?

  func draw(_ buffer: inout CellBuffer, _ region: Region, _ scene: Scene) {
    BranchComparisonDrawing(scene: scene).drawBranchComparison(
      &buffer, region, comparison(in: scene.history), scroll: scrollOffset)
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let (history, currentComparison): (History, Comparison) = (
      context.history, comparison(in: context.history)
    )
    let lengthsAfterFork = [currentComparison.left, currentComparison.right].map {
      history.branches[$0.branch].end - currentComparison.lastCommonStep
    }
    let maxStepsAfterFork = lengthsAfterFork.max() ?? 0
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
      let destination = currentComparison.right
      context.request(
        .closeWindow,
        .historyCommand(
          .goTo(step: destination.step, branch: history.branches[destination.branch].name)))
    default: return false
    }
    return true
  }

  private func maxScrollOffset(of comparison: Comparison, in scene: Scene) -> Int {
    BranchComparisonDrawing(scene: scene).maxScrollOffset(comparison, in: BodyLayout(scene).tabArea)
  }

  /// Scrolls the window, as Page Up and Page Down do.
  ///
  /// The wheel must not act as the arrow keys here, because those select another branch.
  mutating func handleWheel(by distance: Int, _ context: inout ActionContext) {
    scroll(pages: distance, &context)
  }

  private mutating func scroll(pages: Int, _ context: inout ActionContext) {
    let maxOffset = maxScrollOffset(of: comparison(in: context.history), in: context.scene)
    if pages < 0, scrollOffset == 0 { return context.showError("this is the start of the text") }
    if pages > 0, scrollOffset >= maxOffset {
      return context.showError("this is the end of the text")
    }
    scrollOffset = max(scrollOffset + 5 * pages, 0)
  }

  mutating func refresh(from model: Model) -> Bool {
    let (history, scene): (History, Scene) = (model.history, Scene(model))
    guard history.branches.count > 1 else { return false }
    if !history.branches.indices.contains(otherBranch) { otherBranch = 0 }
    if otherBranch == history.branch { otherBranch = adjacentBranch(in: history, by: 1) }
    let currentComparison: Comparison = comparison(in: history)
    cachedComparison = currentComparison
    if model.display.meetsMinimumSize {
      scrollOffset = min(scrollOffset, maxScrollOffset(of: currentComparison, in: scene))
    }
    return true
  }

  /// Returns the next or previous branch to compare with, skipping the current branch.
  private func adjacentBranch(in history: History, by distance: Int) -> Int {
    let count: Int = history.branches.count
    let next: Int = (otherBranch + distance + count) % count
    return next == history.branch ? (next + distance + count) % count : next
  }

  private func comparison(in history: History) -> Comparison {
    // A branch that begins by enabling rules is that many steps behind the other.
    func points(of branch: Int, _ other: Int) -> (left: Moment, right: Moment) {
      Comparison.pointsToCompare(
        history, branches: branch, other,
        after: stepsAfterFork.map {
          $0 == 0 ? 0 : $0 + history.enabledRuleCount(on: branch, afterLeaving: other)
        })
    }
    let comparedPoints: (left: Moment, right: Moment) = (
      points(of: history.branch, otherBranch).left, points(of: otherBranch, history.branch).left
    )
    if let cachedComparison, (cachedComparison.left, cachedComparison.right) == comparedPoints {
      return cachedComparison
    }
    return Comparison(history, comparedPoints.left, comparedPoints.right)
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
