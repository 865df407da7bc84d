internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Questions
internal import Simulation

/// Lists the steps that decided an outcome, any remedy, and the ways back to the question.
struct TurningPointsWindow: ListWindow {
  private var points: [OutcomeFormatter.TurningPoint]
  private let remedy: [Command]
  private let questionStep: Int
  var selectedItemIndex: Int = 0

  init(_ shown: ShownOutcome) {
    points = shown.turningPoints
    remedy = shown.remedy
    questionStep = shown.questionStep
  }

  mutating func refresh(from model: Model) -> Bool {
    points = model.shownOutcome?.turningPoints ?? points
    selectedItemIndex = min(selectedItemIndex, rows.count - 1)
    return true
  }

  private var remedyRowCount: Int { remedy.isEmpty ? 0 : 1 }

  private var rows: [(label: String, text: String, command: String)] {
    (remedy.isEmpty ? [] : [("remedy", "\(remedy.summary), and see the outcome", remedy.summary)])
      + [("", "play the answer in rounds", "play-answer")]
      + points.map {
        ("\($0.event.time.roundedSecondsText) s", $0.text, "goto \($0.event.step)")
      }
      + [("", "back to the question", "goto \(questionStep)")]
  }

  var plainModeLines: [String] {
    remedy.map { "\($0.text)  # remedy" }
      + rows.dropFirst(remedyRowCount).map {
        "\($0.command)  # \($0.label.isEmpty ? "" : $0.label + ": ")\($0.text)"
      }
  }

  func listContent(in scene: Scene) -> ListContent {
    ListContent(
      title: "Turning points",
      lines: rows.enumerated().map {
        .init(spans: [Span($1.label.rightAligned(8) + "  ", .label), Span($1.text)], itemIndex: $0)
      },
      selectedIndex: selectedItemIndex,
      detail: [[Span(": ", .label), Span(rows[selectedItemIndex].command, Style(.key))]],
      keyHints:
        "Enter: \(selectedItemIndex < remedyRowCount ? "apply" : selectedItemIndex == remedyRowCount ? "play" : "go there")  Esc: close",
      maxDetailRows: 1)
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    switch key {
    case .enter: chooseSelectedItem(&context)
    case .left: go(to: nil, &context)
    default: return moveSelection(key, among: rows.count, &context)
    }
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    if selectedItemIndex < remedyRowCount {
      context.request(.applyAndClose(remedy), .action(.outcome))
    } else if selectedItemIndex == remedyRowCount {
      context.request(.playAnswer(question: nil))
    } else {
      let point = points.dropFirst(selectedItemIndex - remedyRowCount - 1).first
      go(to: point?.event, &context)
    }
  }

  /// Goes to an event or, for nil, back to the question.
  private func go(to event: TraceEvent?, _ context: inout ActionContext) {
    if case .replica(let id)? = event?.kind.participant ?? event?.kind.recipient {
      context.cursor.select(id)
    }
    context.request(
      .closeWindow, .historyCommand(.goTo(step: event?.step ?? questionStep, branch: nil)))
  }
}
