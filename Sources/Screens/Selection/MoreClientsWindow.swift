internal import Cells
internal import Questions

/// Offers a cluster with one more client, when the logs need a request and every client is waiting.
struct MoreClientsWindow: ListWindow {
  let session: NewSession
  let clientCount: Int
  var selectedItemIndex: Int = 0

  func listContent(in scene: Scene) -> ListContent {
    let offer: String = "Go on with \(clientCount) clients, and set the logs up again"
    return ListContent(
      title: "Every client is waiting for a result",
      lines: [ListContent.Line(spans: [Span(offer)], itemIndex: 0)], selectedIndex: 0,
      detail: [[Span("A client sends one request at a time. This starts a new session.")]],
      keyHints: "Enter: go on  Esc: close", maxDetailRows: 2)
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard key == .enter else { return false }
    chooseSelectedItem(&context)
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    context.request(.closeWindow, .eventLoopEffect(.askInNewSession(session)))
  }
}
