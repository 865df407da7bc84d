internal import Cells
internal import Language

/// Shows the evidence for the open outcome, whose keys keep working.
struct EvidenceWindow: ScrollingWindow {
  var scrollOffset: Int = 0

  func keyHints(in scene: Scene) -> String {
    "Enter: turning points  \(scene.keys.name(of: .explainProgress)): phases  "
  }

  mutating func refresh(from model: Model) -> Bool { model.presentation.isOutcomeOpen }

  func staysOpen(for action: Action) -> Bool { OpenOutcome.staysOpen(for: action) }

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
      sections.append(shown.sentencesWithTask.flatMap { wrapped($0) })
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
    // These two keys close the evidence, and then act as usual.
    guard key != .home, key != .character("O"), let outcome = context.scene.openOutcome else {
      return false
    }
    return outcome.handle(key, &context) || scroll(with: key, &context)
  }

  mutating func click(at position: Position, _ context: inout ActionContext) {
    context.request(.action(.listTurningPoints))
  }
}
