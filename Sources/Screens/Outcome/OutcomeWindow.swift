internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// States the outcome of a run below the logs that it has led to, and on request the evidence.
struct OutcomeWindow: ScrollingWindow {
  let showsEvidence: Bool
  var scrollOffset: Int = 0
  let sitsAtBottom: Bool = true
  @CopyOnWrite private var shown: ShownOutcome?
  private var isNarrow: Bool = false
  private var offersAnswer: Bool = false

  init(showsEvidence: Bool = false) { self.showsEvidence = showsEvidence }

  var keyHints: String {
    let play: String = offersAnswer && !showsEvidence ? "Space: play  " : ""
    if isNarrow { return play + "←: back  " }
    let choices: String =
      (shown?.remedy.isEmpty == false ? "remedy, " : "") + (offersAnswer ? "" : "play, ")
    return "\(play)Enter: \(choices)turning points  \(showsEvidence ? "y: phases  " : "")←: back  "
  }

  mutating func refresh(from model: Model) -> Bool {
    (shown, isNarrow) = (model.shownOutcome, (1..<76).contains(model.display.size.columns))
    offersAnswer = model.offersAnswer
    return shown != nil
  }

  /// The keys for the stops of its answer, and for its evidence, act on the outcome.
  func staysOpen(for action: Action) -> Bool {
    switch action {
    case .continueOrPause, .pageUpOrDown, .goBackInLesson, .explainProgress, .enterBigMode,
      .leaveBigMode:
      true
    default: action.isGlobal
    }
  }

  func title(in scene: Scene) -> String { showsEvidence ? "Why this outcome" : "Outcome" }

  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    guard let shown else { return [] }
    let width: Int = min(region.columns - 6, 100)
    var parts: [(text: String, style: Style)] = shown.paragraphs.map { ($0, .plain) }
    parts[0].style = shown.outcome.progress.violation == nil ? .plain.bold : .fault.bold
    if shown.isSearching { parts.insert(("Looking for the reason; Esc stops.", .muted), at: 1) }
    if showsEvidence, !shown.evidence.isEmpty {
      parts = shown.evidence.flatMap { [($0.heading, .plain.bold)] + $0.lines.map { ($0, .plain) } }
    }
    let text: [[Span]] = parts.flatMap {
      [Span($0.text.escapingControlCharacters, $0.style)].wrapped(width: width)
    }
    let overlap: QuorumOverlap? = showsEvidence ? nil : shown.overlap
    let picture: [[Span]] =
      overlap.map { OverlapDrawing(scene: scene, overlap: $0).lines(width: width) } ?? []
    // The logs and their heading need the row more.
    let hasSpareRow: Bool = text.count + picture.count + scene.totalReplicaCount + 4 <= region.rows
    let gap: [[Span]] = hasSpareRow && !picture.isEmpty ? [[]] : []
    return (text + gap + picture).map { $0 + [Span("".leftAligned(width - $0.columns))] }
  }

  /// Returns the number of rows that the window lacks to leave the logs in `region` visible.
  func missingRows(in region: Region, _ scene: Scene) -> Int {
    guard !showsEvidence, scene.tab == .cluster else { return 0 }
    return lines(for: region, scene).count + scene.totalReplicaCount + 3 - region.rows
  }

  /// Where the Cluster tab has both, the window covers the cards rather than the diagram.
  func placement(in region: Region, _ scene: Scene) -> Region {
    guard scene.display.fitsNetworkOrDiagram else { return region }
    let pictures: Region = ClusterDrawing(scene: scene).clusterLayout(BodyLayout(scene).tabContent)
      .diagramsRegion
    guard !pictures.isEmpty else { return region }
    return region.inset(
      bottom: max(min(region.endY - pictures.y, -missingRows(in: region, scene)), 0))
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard let shown else { return false }
    switch key {
    case .enter: context.request(.open(TurningPointsWindow(shown)))
    case .left:
      context.request(
        .closeWindow, .historyCommand(.goTo(step: shown.questionStep, branch: nil)))
    case .character("O") where !showsEvidence: context.showError("this is the outcome already")
    case .home: return false
    case .pageUp where !showsEvidence, .pageDown where !showsEvidence: return false
    default: return scroll(with: key, &context)
    }
    return true
  }

  mutating func click(at position: Position, _ context: inout ActionContext) {
    _ = handle(.enter, &context)
  }
}
