internal import Cells
internal import Language
internal import Simulation

/// Lists the questions of the session, to play one's answer.
struct QuestionsWindow: ListWindow {
  let titles: [String]
  var selectedItemIndex: Int = 0

  init(_ history: History) {
    titles = history.recordedQuestions.map(\.question.words.escapingControlCharacters)
  }

  var plainModeLines: [String] { titles.enumerated().map { "play-answer \($0 + 1)  # \($1)" } }

  func listContent(in scene: Scene) -> ListContent {
    ListContent(
      title: "Questions of this session",
      lines: titles.enumerated().map {
        .init(spans: [Span("\($0 + 1)".leftAligned(4), .label), Span($1)], itemIndex: $0)
      },
      selectedIndex: selectedItemIndex,
      detail: [[Span(": ", .label), Span("play-answer \(selectedItemIndex + 1)", Style(.key))]],
      keyHints: "Enter: play the answer  Esc: close", maxDetailRows: 1)
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard key == .enter else { return moveSelection(key, among: titles.count, &context) }
    context.request(.playAnswer(question: selectedItemIndex + 1))
    return true
  }
}

extension Model {
  mutating func listQuestions() {
    let list: QuestionsWindow = QuestionsWindow(history)
    guard !list.titles.isEmpty else {
      return showNotice("no question has been asked in this session")
    }
    (window, isRunning) = (list, false)
  }

  /// Says how to play the questions of a session that has just been opened.
  package mutating func announceQuestions() {
    let count: Int = history.recordedQuestions.count(where: \.question.isAnswered)
    guard count > 0, notice == nil else { return }
    notice = Notice("\(hint(.listQuestions)) to play this session's questions")
  }
}
