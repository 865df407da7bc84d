internal import Cells
internal import Simulation

/// The window that compares the current branch, on the left, with another branch.
struct BranchComparisonWindow: Window {
  var other: Int
  /// How many steps after their fork the branches are compared; nil compares their ends.
  var steps: Int?
  var scroll: Int = 0
  var cached: Comparison?

  func draw(_ buffer: inout CellBuffer, _ region: Region, _ scene: Scene) {
    BranchComparisonDrawing(scene: scene).drawBranchComparison(
      &buffer, region, comparison(in: scene.history), scroll: scroll)
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let (history, shown): (History, Comparison) = (context.history, comparison(in: context.history))
    let ends = [shown.left, shown.right].map { history.branches[$0.branch].end - shown.parting }
    let longest = ends.max() ?? 0
    switch key {
    case .up: other = another(in: history, by: -1)
    case .down, .character("j"): other = another(in: history, by: 1)
    case .left:
      let steps = steps ?? longest
      if steps == 0 { context.refuse("the two branches split at this step") }
      self.steps = max(steps - 1, 0)
    case .right:
      let steps = (steps ?? longest) + 1
      if steps > longest { context.refuse("neither branch has a later step") }
      self.steps = steps >= longest ? nil : steps
    case .home: self.steps = 0
    case .end: self.steps = nil
    case .pageUp: scroll = max(scroll - 5, 0)
    case .pageDown: scroll += 5
    case .enter:
      let there = shown.right
      context.request(
        .closeWindow, .time(.goTo(step: there.step, branch: history.branches[there.branch].name)))
    default: return false
    }
    return true
  }

  /// Scrolls like Page Up and Page Down, because the arrow keys select a branch.
  mutating func handleWheel(isUp: Bool, _ context: inout ActionContext) {
    _ = handle(isUp ? .pageUp : .pageDown, &context)
  }

  mutating func refresh(from model: Model) -> Bool {
    let (history, scene): (History, Scene) = (model.history, Scene(model))
    guard history.branches.count > 1 else { return false }
    if !history.branches.indices.contains(other) { other = 0 }
    if other == history.branch { other = another(in: history, by: 1) }
    let shown: Comparison = comparison(in: history)
    cached = shown
    if model.display.hasRoom {
      scroll = min(
        scroll, BranchComparisonDrawing(scene: scene).mostScroll(shown, in: BodyLayout(scene).above)
      )
    }
    return true
  }

  /// Returns the next or previous branch to compare with, skipping the current branch.
  private func another(in history: History, by distance: Int) -> Int {
    let count: Int = history.branches.count
    let next: Int = (other + distance + count) % count
    return next == history.branch ? (next + distance + count) % count : next
  }

  private func comparison(in history: History) -> Comparison {
    let wanted = Comparison.moments(history, branches: history.branch, other, after: steps)
    if let cached, (cached.left, cached.right) == wanted { return cached }
    return Comparison(history, wanted.left, wanted.right)
  }
}
