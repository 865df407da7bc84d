internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// States the outcome of a run, below the logs that it has led to.
struct OutcomeWindow: ScrollingWindow {
  private let sentences: [String]
  private let isViolation: Bool
  private let step: Int
  private let overlap: QuorumOverlap?
  private let turningPoints: TurningPointsWindow
  /// The sequence number that "why" is about, if nothing is left waiting.
  let explainedSequence: SequenceNumber?
  var scrollOffset: Int = 0
  let closesForOtherActions: Bool = true
  let sitsAtBottom: Bool = true
  private var isNarrow: Bool = false

  init(_ outcome: Outcome, askedAt questionStep: Int, shownAt step: Int) {
    self.step = step
    let words: OutcomeFormatter = OutcomeFormatter(outcome)
    var picture: QuorumOverlap? = outcome.overlap
    // The sentences name the disabled rules, so the picture need only single some out.
    if picture?.disabledRules == outcome.report.stateAtViolation?.settings.rulesDisabledByUser {
      picture?.disabledRules = []
    }
    (sentences, overlap, isViolation) = (
      words.sentences, picture, outcome.world.gravestViolation != nil
    )
    turningPoints = TurningPointsWindow(
      points: words.turningPoints, remedy: outcome.remedy, questionStep: questionStep)
    explainedSequence =
      outcome.diagnosis == nil && outcome.report.lastSequence > .zero
      ? overlap?.sequence ?? outcome.report.lastSequence : nil
  }

  var keyHints: String {
    isNarrow
      ? "←: back  "
      : "Enter: \(turningPoints.remedy.isEmpty ? "" : "remedy, ")turning points  ←: back to the question  "
  }

  mutating func refresh(from model: Model) -> Bool {
    isNarrow = (1..<76).contains(model.display.size.columns)
    return model.history.step == step
  }

  func title(in scene: Scene) -> String { "Outcome" }

  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    let width: Int = min(region.columns - 6, 100)
    let text: [[Span]] = sentences.enumerated().flatMap { index, sentence in
      [
        Span(
          sentence.escapingControlCharacters,
          index > 0 ? .plain : isViolation ? .fault.bold : .plain.bold)
      ].wrapped(width: width)
    }
    let picture: [[Span]] =
      overlap.map { OverlapDrawing(scene: scene, overlap: $0).lines(width: width) } ?? []
    // The logs and their heading need the row more.
    let hasSpareRow: Bool = text.count + picture.count + scene.totalReplicaCount + 4 <= region.rows
    let gap: [[Span]] = hasSpareRow && !picture.isEmpty ? [[]] : []
    return (text + gap + picture).map { $0 + [Span("".leftAligned(width - $0.columns))] }
  }

  func plainModeLines(_ formatter: EventFormatter) -> [String] {
    ["Outcome: " + sentences.joined(separator: " ")]
      + [overlap].compactMap { $0.map { OverlapFormatter($0, formatter).paragraph } }
      + turningPoints.plainModeLines
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    switch key {
    case .enter: context.request(.open(turningPoints))
    case .left:
      context.request(
        .closeWindow, .historyCommand(.goTo(step: turningPoints.questionStep, branch: nil)))
    default: return scroll(with: key, context)
    }
    return true
  }

  mutating func click(at position: Position, _ context: inout ActionContext) {
    _ = handle(.enter, &context)
  }
}
