internal import Cells
internal import Evidence
internal import Language
internal import Simulation

/// An outcome that is on the screen, as every drawing may read it.
package struct OpenOutcome: Sendable {
  let shown: ShownOutcome
  /// Whether the user has swapped the two quorums with the tab's picture.
  let isSwapped: Bool
}

/// Takes the keys while an outcome is open.
///
/// The outcome itself is a caption (`OutcomeCaption`), which covers nothing. Only its evidence,
/// which the user asks for, is drawn as a window.
struct OutcomeWindow: ScrollingWindow {
  var showsEvidence: Bool = false
  var swapsQuorums: Bool = false
  var scrollOffset: Int = 0

  func keyHints(in scene: Scene) -> String {
    "Enter: turning points  \(scene.keys.name(of: .explainProgress)): phases  "
  }

  mutating func refresh(from model: Model) -> Bool { model.shownOutcome != nil }

  /// The keys for the stops of its answer, for its picture and for its evidence act on the outcome.
  func staysOpen(for action: Action) -> Bool {
    switch action {
    case .continueOrPause, .pageUpOrDown, .goBackInLesson, .explainProgress, .enterBigMode,
      .leaveBigMode, .listTurningPoints, .swapQuorums, .onTab(ClusterAction.swapDiagram):
      true
    default: action.isGlobal
    }
  }

  func title(in scene: Scene) -> WindowTitle { "Why this outcome" }

  /// Returns what did not fit on the screen, and then the evidence.
  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    guard let shown = scene.openOutcome?.shown else { return [] }
    let width: Int = min(region.columns - 6, 100)
    func wrapped(_ text: String, _ style: Style = .plain) -> [[Span]] {
      [Span(text.escapingControlCharacters, style)].wrapped(width: width)
    }
    let body: BodyLayout = BodyLayout(scene)
    var sections: [[[Span]]] = []
    if shown.evidence.isEmpty || !OutcomeCaption(scene: scene, outcome: shown).fits(body.panel) {
      sections.append(shown.paragraphs.flatMap { wrapped($0) })
    }
    let fitsWholeQuorums: Bool = OutcomeQuorums(scene, in: body.tabContent)?.hasConclusion ?? false
    if let overlap = shown.overlap, !fitsWholeQuorums {
      sections.append(OverlapDrawing(scene: scene, overlap: overlap).lines(width: width))
    }
    sections.append(
      shown.evidence.flatMap { wrapped($0.heading, .plain.bold) + $0.lines.flatMap { wrapped($0) } }
    )
    return Array(sections.filter { !$0.isEmpty }.joined(separator: [[]]))
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard let shown = context.scene.openOutcome?.shown else { return false }
    switch key {
    case .enter: context.request(.action(.listTurningPoints))
    case .left:
      context.request(.closeWindow, .historyCommand(.goTo(step: shown.questionStep, branch: nil)))
    case .character("/") where shown.overlap != nil: context.request(.action(.swapQuorums))
    case .character("O") where !showsEvidence: context.showError("this is the outcome already")
    case .home: return false
    default: return showsEvidence && scroll(with: key, &context)
    }
    return true
  }

  mutating func click(at position: Position, _ context: inout ActionContext) {
    context.request(.action(.listTurningPoints))
  }
}

extension Model {
  package var openOutcome: OpenOutcome? {
    guard let window = window as? OutcomeWindow, let shownOutcome else { return nil }
    return OpenOutcome(shown: shownOutcome, isSwapped: window.swapsQuorums)
  }

  /// Whether a window or the prompt is drawn over the tab.
  var isTabCovered: Bool {
    guard let window = window as? OutcomeWindow else { return overlay != nil }
    return window.showsEvidence
  }

  mutating func listTurningPoints() {
    if let shownOutcome { window = TurningPointsWindow(shownOutcome) }
  }

  mutating func swapQuorums() {
    guard let isSwapped = openOutcome?.isSwapped else { return }
    let scene: Scene = Scene(self)
    guard OutcomeQuorums(scene, in: BodyLayout(scene).tabContent) != nil else {
      return showError(
        "the quorums do not fit; press \(keys.name(of: .explainProgress)) to see them")
    }
    window = OutcomeWindow(swapsQuorums: !isSwapped)
  }
}
