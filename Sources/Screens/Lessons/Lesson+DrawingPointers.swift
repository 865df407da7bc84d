internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// What a lesson points at, marked where it is to be seen.
extension Scene {
  func drawPointers(_ buffer: inout CellBuffer, _ parts: [ScreenPart]) {
    let pointers = model.pointers
    guard !pointers.isEmpty, model.overlay == nil else { return }
    for pointer in pointers {
      switch pointer {
      case .cell(let replica, let milestone, let n):
        for part in parts where part.name == replica.description {
          markSequence(&buffer, part, n)
        }
        if model.tab == .quorums, model.shownNumber == n {
          markTally(&buffer, parts, replica, milestone)
        }
      case .message(let reference):
        guard let id = try? world.envelope(reference).id else { continue }
        for part in parts where part.name == "in flight" {
          mark(&buffer, part, rows: part.region.y..<part.region.endY) { $0 == .message(id) }
        }
        let page = parts.first { $0.name == "page" }?.region
        if let place = page.flatMap({ placeOnPage(ofCopy: id, $0) }) {
          buffer.restyle(place) { $0.reverse.underline }
        }
      case .replica(let replica), .timer(.replica(let replica), _):
        markName(replica.description, &buffer, parts)
      case .timer(.client(let client), _): markName(client.description, &buffer, parts)
      case .rule(let rule): markName(rule.name, &buffer, parts)
      }
    }
  }

  /// The copies on their way that the lesson points at.
  var pointedMessages: [Int] {
    model.pointers.compactMap { pointer in
      if case .message(let reference) = pointer { try? world.envelope(reference).id } else { nil }
    }
  }

  /// Where a page shows a copy: at the end of its arrow, or in the column of its recipient.
  private func placeOnPage(ofCopy id: Int, _ region: Region) -> Region? {
    switch model.tab {
    case .network:
      networkPicture(region).labels.first { $0.messages.contains { $0.id == id } }?.region
    case .ladder: ladderPlace(ofCopy: id, region)
    case .viewChange: viewChangePlace(ofCopy: id, region)
    default: nil
    }
  }

  /// Marks how far a number has come, in the pane of a replica.
  private func markSequence(_ buffer: inout CellBuffer, _ part: ScreenPart, _ n: SequenceNumber) {
    let row = (part.region.y..<part.region.endY).first { y in
      let target = part.target(at: Position(x: part.region.endX - 3, y: y), self)
      return if case .why(_, let cell) = target { cell.sequence == n } else { false }
    }
    // A replica without a card has a single row, which shows that sequence number.
    guard let row = part.region.rows == 1 ? part.region.y : row else { return }
    buffer.restyle(part.region.row(row - part.region.y).inset(horizontally: 1)) {
      $0.reverse.underline
    }
  }

  /// Marks how many votes a replica has, on the page Quorums.
  private func markTally(
    _ buffer: inout CellBuffer, _ parts: [ScreenPart], _ id: ReplicaID, _ milestone: Milestone
  ) {
    let kinds: [Milestone: Message.Kind] = [
      .prePrepared: .prePrepare, .prepared: .prepare, .committed: .commit,
    ]
    guard let page = parts.first(where: { $0.name == "page" }), let kind = kinds[milestone] else {
      return
    }
    let places = quorumsLayout(page.region, quorumsContent)
    let row = (places.list.y..<places.list.endY).first { y in
      let start = place(of: kind.rawValue, in: buffer.row(y).map(\.glyph), places.list)
      return start.map { $0 <= places.list.x + 1 } == true
    }
    guard let row, places.shown.contains(id.index) else { return }
    let cell = Region(
      x: places.x(id.index), y: row, columns: min(places.cell - 1, "0 of 0 ".columns), rows: 1)
    buffer.restyle(cell) { $0.reverse.underline }
  }

  /// Marks every cell on which a click would choose what is meant.
  private func mark(
    _ buffer: inout CellBuffer, _ part: ScreenPart, rows: Range<Int>,
    _ isMeant: (ClickTarget) -> Bool
  ) {
    for y in rows {
      for x in part.region.x..<part.region.endX
      where part.target(at: Position(x: x, y: y), self).map(isMeant) == true {
        buffer.restyle(Region(x: x, y: y, columns: 1, rows: 1)) { $0.reverse.underline }
      }
    }
  }

  /// Marks a name where it first stands on the page; that of a replica in its own pane, where it has one.
  private func markName(_ name: String, _ buffer: inout CellBuffer, _ parts: [ScreenPart]) {
    let pages = parts.filter { !Self.frame.contains($0.name) }
    let own = pages.filter { $0.name == name }
    for part in own.isEmpty ? pages : own {
      for y in part.region.y..<part.region.endY {
        guard let x = place(of: name, in: buffer.row(y).map(\.glyph), part.region) else { continue }
        buffer.restyle(Region(x: x, y: y, columns: name.columns, rows: 1)) { $0.reverse.underline }
        return
      }
    }
  }

  /// What stands around every page, and tells of everything.
  private static let frame = [
    "header", "pages", "lesson", "next", "commentary", "timeline", "footer",
  ]

  /// Where a row has a name as a word of its own.
  private func place(of name: String, in row: [Unicode.Scalar], _ region: Region) -> Int? {
    let wanted = Array(name.unicodeScalars)
    func isOfWord(_ x: Int) -> Bool {
      row.indices.contains(x)
        && (row[x].properties.isAlphabetic || row[x].properties.numericType != nil || row[x] == "-")
    }
    return (region.x..<max(region.endX - wanted.count + 1, region.x)).first { x in
      row[x..<(x + wanted.count)].elementsEqual(wanted) && !isOfWord(x - 1)
        && !isOfWord(x + wanted.count)
    }
  }

  /// The same in words, where no mark can be seen.
  var pointersTold: String {
    let pointers = model.pointers
    return pointers.isEmpty
      ? "" : " (look at \(pointers.map(\.text).joined(separator: ", and at ")))"
  }
}
