internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The page Cluster for the back row: one number, and how far each replica has come with it.
extension Scene {
  func bigParts(_ rest: Region) -> [PicturePart] {
    let places = bigPlaces(rest)
    let n = bigNumber
    // What stands side by side is compared: the smallest pane says how large the letters are in all.
    let room = Size(
      columns: (places.panes.map(\.region.columns).min() ?? 2) - 2,
      rows: (places.panes.map(\.region.rows).min() ?? 2) - 2)
    let panes = places.panes.compactMap { pane -> PicturePart? in
      let id: ReplicaID = ReplicaID(pane.index)
      guard let replica = world.pbft(id) else { return nil }
      return PicturePart("\(id)", pane.region, click: { _, _ in .replica(id) }) {
        let isLast = pane.index == places.panes.last?.index
        drawBigPane(&$0, pane.region, replica, n, room)
        drawFoot(
          &$0, pane.region, replica, keeping: isLast ? shownWidth(places.panes) : 0)
        if isLast { drawShown(&$0, places.panes) }
      }
    }
    return [PicturePart("number", places.heading) { drawBigHeading(&$0, places.heading, n) }]
      + panes
  }

  /// Where the row that names the number and the panes are.
  func bigPlaces(_ rest: Region) -> (heading: Region, panes: [(index: Int, region: Region)]) {
    let (heading, all) = rest.split(top: rest.rows >= 9 ? 1 : 0)
    if model.isZoomed { return (heading, [(model.replica.index, all)]) }
    // As many rows of panes as make the letters largest.
    let count = machineCount
    var best = (rows: 1, perRow: min(count, max(1, all.columns / Self.bigWidth)), area: 0)
    for rows in 1...max(1, all.rows / Self.bigHeight) where rows <= count {
      let perRow = (count + rows - 1) / rows
      let room = Size(columns: all.columns / perRow - 2, rows: all.rows / rows - 3)
      guard let scale = BlockLetters.scale(in: room) else { continue }
      if scale.columns * scale.rows > best.area {
        best = (rows, perRow, scale.columns * scale.rows)
      }
    }
    if best.area == 0 { best.rows = min(max(1, all.rows / Self.bigHeight), 2) }
    return (heading, panePlaces(all, perRow: best.perRow, rows: best.rows))
  }

  /// The least that a pane needs for two letters: nine columns and five rows, a line below, and the frame.
  private static let (bigWidth, bigHeight) = (11, 8)

  /// The lowest number that some correct replica at work has not executed yet, or else the newest in use.
  var bigNumber: SequenceNumber {
    let working = world.pbftReplicas.filter { !world.isCrashed($0.id) && !world.isFaulty($0.id) }
    let replicas = working.isEmpty ? Array(world.pbftReplicas) : working
    let used = replicas.flatMap { world.numbersInUse(at: $0).map(\.sequence) }
    let executed = replicas.map(\.lastExecuted)
    let newest = max(used.max() ?? .zero, executed.max() ?? .zero)
    let first = (executed.min() ?? .zero).next
    return first <= newest ? first : max(newest, SequenceNumber.zero.next)
  }

  /// What the number stands for: the first proposal that any replica has accepted for it.
  func bigDigest(_ n: SequenceNumber, in world: World) -> Digest? {
    world.pbftReplicas.lazy.compactMap { world.facts(of: n, at: $0).digest }.first
  }

  private func drawBigHeading(_ buffer: inout CellBuffer, _ region: Region, _ n: SequenceNumber) {
    guard region.rows > 0 else { return }
    let digest = bigDigest(n, in: world)
    let requests =
      world.pbftReplicas.lazy.compactMap { world.facts(of: n, at: $0).batch }.first?.requests ?? []
    let name = [Span("n \(n.number)", Style(.focus))]
    let shown = digest.map { [Span("  \(letter($0))", Style(.plain, .bold))] } ?? []
    let told = requests.map { "  \($0) \($0.operation.text)" }.joined(separator: ",")
    let replies = replies(to: requests)
    let spans = fitting(
      region.columns - 2,
      [
        name + shown + [Span(told, Style(.client))] + replies,
        name + shown + [Span(told, Style(.client))], name + shown + replies, name + shown,
      ])
    buffer.put(spans, at: region.origin.moved(right: 1), maxWidth: region.columns - 2)
  }

  /// What the clients of these requests have got.
  private func replies(to requests: [Request]) -> [Span] {
    requests.flatMap { request -> [Span] in
      guard let client = world.clients.first(where: { $0.id == request.client }) else { return [] }
      if let outstanding = client.outstanding, outstanding.timestamp == request.timestamp {
        return [Span("   \(client.bestTally) of \(settings.need(.replies).now) replies")]
      }
      guard client.accepted?.timestamp == request.timestamp else { return [] }
      return [Span("   accepted "), Span(text(glyphs.done), .done)]
    }
  }
}
