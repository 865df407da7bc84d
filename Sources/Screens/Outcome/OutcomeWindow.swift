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
  let closesForOtherActions: Bool = true
  let sitsAtBottom: Bool = true
  @CopyOnWrite private var shown: ShownOutcome?
  private var isNarrow: Bool = false

  init(showsEvidence: Bool = false) { self.showsEvidence = showsEvidence }

  var keyHints: String {
    if isNarrow { return "←: back  " }
    return "Enter: \(shown?.remedy.isEmpty == false ? "remedy, " : "")turning points  "
      + (showsEvidence ? "y: phases  ←: back  " : "←: back to the question  ")
  }

  mutating func refresh(from model: Model) -> Bool {
    (shown, isNarrow) = (model.shownOutcome, (1..<76).contains(model.display.size.columns))
    return shown != nil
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

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard let shown else { return false }
    switch key {
    case .enter: context.request(.open(TurningPointsWindow(shown)))
    case .left:
      context.request(
        .closeWindow, .historyCommand(.goTo(step: shown.questionStep, branch: nil)))
    default: return scroll(with: key, context)
    }
    return true
  }

  mutating func click(at position: Position, _ context: inout ActionContext) {
    _ = handle(.enter, &context)
  }
}
