internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// Explains the result of `search`, and offers what to look at next.
struct SearchResultWindow: ScrollingWindow {
  enum Offer: Sendable {
    case cause(Cause)
    case nearestMiss(Attack)
  }

  /// The step of an attack at which a disabled rule first matters.
  struct Cause: Sendable {
    let step: Int
    let node: Principal?
    /// The index of the line that describes the step.
    let lineIndex: Int
    /// The branch on which the rule is enabled.
    let controlBranch: Int
  }

  let title: String
  let lines: [String]
  let overlap: QuorumOverlap?
  let offer: Offer?
  var scrollOffset: Int = 0

  func keyHints(in scene: Scene) -> String {
    switch offer {
    case .cause(let cause):
      "Enter: go to step \(cause.step)  \(scene.keys.name(of: .compareBranches)): compare with the rule  "
    case .nearestMiss: "Enter: open the nearest miss  "
    case nil: ""
    }
  }

  func title(in scene: Scene) -> WindowTitle { WindowTitle(title.escapingControlCharacters) }

  func plainModeLines(_ formatter: EventFormatter) -> [String] {
    (overlap.map { [OverlapFormatter($0, formatter).paragraph] } ?? []) + lines
  }

  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    let picture: [[Span]] =
      overlap.map {
        OverlapDrawing(scene: scene, overlap: $0).lines(width: region.columns - 6) + [[]]
      } ?? []
    return picture
      + lines.enumerated().map { index, line in
        let text: String = scene.asciiIfNeeded(line.escapingControlCharacters)
        guard case .cause(let cause) = offer, cause.lineIndex == index else { return [Span(text)] }
        return [Span(text, Style(.notice, .bold))]
      }
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    switch offer {
    case .cause(let cause) where key == .enter:
      if case .replica(let replica) = cause.node { context.cursor.select(replica) }
      context.request(.closeWindow, .historyCommand(.goTo(step: cause.step, branch: nil)))
    case .cause(let cause) where context.scene.keys.action(for: key) == .compareBranches:
      let forkStep: Int = context.history.lastCommonStep(
        context.history.branch, cause.controlBranch)
      context.request(
        .open(
          BranchComparisonWindow(
            otherBranch: cause.controlBranch, stepsAfterFork: cause.step - forkStep)))
    case .nearestMiss(let attack) where key == .enter: context.request(.recordNearestMiss(attack))
    default: return scroll(with: key, &context)
    }
    return true
  }
}
