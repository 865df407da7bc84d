internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The row below the cards: what each client waits for or has got, and what is in flight.
extension Scene {
  func drawClients(_ buffer: inout CellBuffer, _ region: Region) {
    let row: Region = region.inset(horizontally: 1)
    guard row.rows > 0 else { return }
    let active: [Client] =
      world.clients.filter { $0.outstanding != nil }
      + world.clients.filter { $0.outstanding == nil && $0.accepted != nil }
    func line(_ count: Int, isLong: Bool) -> [Span] {
      let shown: [Client] = active.prefix(count).sorted { $0.id < $1.id }
      return shown.map {
        [Span("\($0.id) ", Style(.client, .bold))] + clientState($0, isLong: isLong)
      }.joined(separator: ["   "])
        + (count < active.count ? [Span("   +\(active.count - count) more", .quiet)] : [])
    }
    let clients: [Span] = fitting(
      row.columns - 24,
      [line(active.count, isLong: true)]
        + (0...active.count).reversed().map { line($0, isLong: false) })
    put(&buffer, [clients], in: row)
    guard !inFlight.isEmpty else { return }
    let all: [Message.Kind] = inFlight.map(\.message.kind)
    let kinds: [[Span]] = all.uniqued().map { kind in
      [Span("\(all.count { $0 == kind }) \(kind.rawValue)", Style(Role(kind)))]
    }
    let end: [Span] = [Span(" in flight", .quiet)]
    buffer.put(
      fitting(
        row.columns - clients.columns - 3,
        [
          kinds.joined(separator: [", "]) + end, [Span("\(inFlight.count) messages", .quiet)] + end,
          [Span("\(inFlight.count)", .quiet)] + end, [],
        ]),
      endingAt: row.endX, y: row.y)
  }

  private func clientState(_ client: Client, isLong: Bool) -> [Span] {
    guard let request = client.outstanding else {
      return [
        Span(isLong ? "got the result \"\(client.accepted?.result ?? "")\" " : "", Style(.client)),
        Span(text(glyphs.done), .done),
      ]
    }
    return (world.proposal(of: request).map { [badge($0), " "] } ?? [])
      + [
        Span(isLong ? "\(request.operation.text), " : "", Style(.client)),
        voteLabel(world.replyVotes(at: client), width: .max),
        Span(client.queue.isEmpty ? "" : " +\(client.queue.count) queued", .quiet),
      ]
  }
}
