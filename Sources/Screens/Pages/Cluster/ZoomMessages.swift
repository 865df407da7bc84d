internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The messages on their way as a table, in the order in which they arrive.
extension Scene {
  func drawMessageTable(_ buffer: inout CellBuffer, _ region: Region) {
    let title = [Span(" in flight \(inFlight.count) ", Style(.focus))]
    let inside = drawZoomFrame(&buffer, region, title)
    let list: ListViewport = messageRows(region)
    let shown = Array(inFlight[list.visibleIndices])
    guard !shown.isEmpty else {
      buffer.put(
        model.keys.translated("no message is in flight; press n to send a new request"),
        at: inside.origin,
        style: .quiet, maxWidth: inside.columns, ellipsis: glyphs.ellipsis)
      return
    }
    let table = Table(messageColumns(shown), width: list.region.columns)
    buffer.put(table.heading, at: inside.origin.moved(right: 1), maxWidth: list.region.columns)
    for (row, envelope) in shown.enumerated() {
      let line = list.region.row(row)
      put(&buffer, [table.row(row)], in: line)
      if envelope.id == model.selected?.id { markChosen(&buffer, line) }
    }
  }

  /// The rows of the list, and how many messages have been scrolled over.
  func messageRows(_ region: Region) -> ListViewport {
    let list = region.inset(by: 1).split(top: 1).rest.inset(horizontally: 1)
    let chosen = inFlight.firstIndex { $0.id == model.selected?.id } ?? 0
    return ListViewport(list, count: inFlight.count, centring: chosen)
  }

  /// The message whose row is at a place.
  func messageRow(at position: Position, _ region: Region) -> ClickTarget? {
    messageRows(region).index(at: position).map { .message(inFlight[$0].id) }
  }

  private func messageColumns(_ shown: [Envelope]) -> [Table.Column] {
    let earlier = Set(before.inFlight.map(\.id))
    func column(
      _ heading: String, spare: Int = 0, _ cell: (Envelope) -> Span
    ) -> Table.Column { .init(heading: heading, cells: shown.map(cell), spare: spare) }
    let arrow = text(glyphs.arrowRight)
    return [
      column("#") { Span("#\($0.id)", Style.quiet.changed(if: !earlier.contains($0.id))) },
      column("link") { Span("\($0.link.ends.from)\(arrow)\($0.link.ends.to)") },
      column("message") { Span($0.message.kind.rawValue, style($0.message)) },
      column("view", spare: 1) { Span($0.message.view.map(\.description) ?? "") },
      column("seq") { Span(number(of: $0.message)) },
      column("for") {
        Span($0.message.requestDigest.map(letter) ?? "", Style(role(of: $0.message.requestDigest)))
      },
      column("content", spare: 4) { Span(content($0.message)) },
      column("signer", spare: 5) { Span(signer($0)) },
      column("sent", spare: 2) { Span(time($0.sent), .quiet) },
      column("arrives") { envelope in
        Span(
          envelope.due.map { "\(time($0)) s" } ?? "\(text(glyphs.held)) held",
          envelope.isHeld ? Style(.notice) : .plain)
      },
    ]
  }

  /// The number that a message is about, if it is about one.
  private func number(of message: Message) -> String {
    switch message {
    case .prePrepare, .prepare, .commit, .checkpoint, .fetch, .data:
      message.sequence.map { "\($0.number)" } ?? ""
    default: ""
    }
  }

  /// The content of a message beyond its view, number and digest.
  private func content(_ message: Message) -> String {
    switch message {
    case .request(let request): "\(request) \(request.operation.text)"
    case .reply(let reply): "\(reply.client)/\(reply.timestamp.number) \(reply.result)"
    case .viewChange(let change): "\(change.prepared.count) prepared"
    case .newView(let newView): "\(newView.prePrepares.count) re-proposed"
    default: ""
    }
  }

  /// Who signed it, where that is not who sent it.
  private func signer(_ envelope: Envelope) -> String {
    let author = envelope.message.author
    return author == envelope.from ? "" : "\(author)"
  }
}
