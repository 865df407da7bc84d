internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// The votes for one sequence number at each replica.
struct QuorumsDrawing: ClickableDrawing {
  let scene: Scene
  let tab: QuorumsTab
  /// The selected sequence number; nil means the one currently in progress.
  let sequence: SequenceNumber?

  var shownNumber: SequenceNumber { sequence ?? QuorumTable.mostInteresting(in: world) }

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    let content = quorumsContent
    let places = quorumsLayout(region, content)
    scene.put(&buffer, places.title, in: region.inset(horizontally: 1))
    drawHeading(&buffer, places, content.table)
    // Build the previous step's table too, so that changes can be highlighted.
    let then: QuorumTable = QuorumTable(
      content.table.sequence, in: scene.before, recalling: tab.strays)
    for (row, line) in places.lines.enumerated() {
      drawLine(&buffer, places, line, y: places.list.y + row, content.table, since: then)
    }
    drawMore(&buffer, places, content)
    let voteStatus = voteStatusText(content)
    scene.drawNamed(
      &buffer, places.lacks, voteStatus == nil ? "now" : "vote", voteStatus ?? lacks(content))
    scene.drawNamed(
      &buffer, places.spent, "cost", [Span(fitting(region.columns - 8, spent(content)))])
  }

  /// Returns the screen region of a replica's vote count for a phase; nil if it is not visible.
  func tallyRegion(of cell: WhyCell, at id: ReplicaID, in page: Region) -> Region? {
    guard world.supports(.certificates), cell.sequence == shownNumber else { return nil }
    let places: QuorumsLayout = quorumsLayout(page, quorumsContent)
    let row: Int? = places.lines.firstIndex {
      switch (cell.milestone, $0) {
      case (.prePrepared, .voteStatuses(.vote(.prePrepare, _))), (.prepared, .head(.prepare)),
        (.committed, .head(.commit)):
        true
      default: false
      }
    }
    guard let row, places.shown.contains(id.index) else { return nil }
    return Region(
      x: places.x(id.index), y: places.list.y + row,
      columns: min(places.cell - 1, "0 of 0 ".columns), rows: 1)
  }

  /// The regions of the Quorums tab, shared by drawing and hit testing.
  struct QuorumsLayout {
    let title: [[Span]]
    /// The row of replica names, plus a row of view numbers if the replicas' views differ.
    let heading: Region
    let list: Region
    let lines: [QuorumLine]
    let label: Int
    let cell: Int
    /// The indices of the replica columns that fit on the screen.
    let shown: Range<Int>
    let lacks, spent: Region

    func x(_ index: Int) -> Int { list.x + label + (index - shown.lowerBound) * cell }
  }

  func quorumsLayout(_ region: Region, _ content: QuorumsContent) -> QuorumsLayout {
    let width = max(region.columns - 2, 0)
    let title = titleLines(content, width: width, atMost: region.rows < 12 ? 1 : 2)
    var rest = region.split(top: title.count).rest.inset(horizontally: 1)
    let viewRows = content.table.areViewsAlike ? 0 : 1
    let (heading, below) = rest.split(top: 1 + viewRows)
    rest = below
    let (spent, others) = rest.split(bottom: region.rows < 11 ? 0 : 1)
    // The text about missing votes gets up to two rows even at the table's expense, and a third
    // only if every vote fits.
    let wanted =
      content.proposals.count + content.replies.count
      + content.parts.reduce(0) { $0 + 1 + $1.rows.count }
    let said = scene.rows(of: voteStatusText(content) ?? lacks(content), region.columns)
    let most = max(others.rows - wanted, region.rows < 10 ? 1 : 2)
    let (lacks, list) = others.split(bottom: min(said, most, 3))
    let count = content.table.columns.count
    let label = (width - 21) / count >= 20 ? 21 : (width - 18) / count >= 8 ? 18 : 12
    let cell = min(max((width - label) / count, count < 14 ? 5 : 6), 26)
    let fitting = min(max((width - label) / cell, 1), count)
    // Keep the selected replica's column visible.
    let first = ListViewport.first(centring: scene.replica.index, of: count, in: fitting)
    func widened(_ region: Region) -> Region {
      Region(x: region.x - 1, y: region.y, columns: region.columns + 2, rows: region.rows)
    }
    return QuorumsLayout(
      title: title, heading: heading, list: list,
      lines: content.lines(list.rows, selected: tab.voteStatus), label: label, cell: cell,
      shown: first..<first + fitting, lacks: widened(lacks), spent: widened(spent))
  }

  // MARK: The heading

  private func drawHeading(
    _ buffer: inout CellBuffer, _ places: QuorumsLayout, _ table: QuorumTable
  ) {
    let y = places.heading.y
    let numbers = QuorumTable.numbers(in: world)
    let (first, last) = (numbers[0].number, numbers[numbers.count - 1].number)
    let arrows = text(glyphs.arrowUp) + text(glyphs.arrowDown)
    let range = "\(arrows) seq \(first)-\(last)"
    buffer.put(
      fitting(places.label - 1, [range, "\(arrows) \(first)-\(last)", arrows]),
      at: places.heading.origin, style: .label)
    for index in places.shown {
      let column = table.columns[index]
      buffer.put(
        name(column, width: places.cell - 1),
        at: Position(x: places.x(index), y: y), maxWidth: places.cell)
      guard places.heading.rows > 1, let own = world.holder(of: column) else { continue }
      let view = column.isActive ? "\(column.view)" : "\(column.view) to \(own.view)"
      let told = Screens.fitting(places.cell - 1, ["in \(view)", view, "\(column.view)"])
      let isNew = scene.hasChanged { $0.views(of: column) }
      buffer.put(
        [Span(told, Style(column.isActive ? .label : .viewChange).changed(if: isNew))],
        at: Position(x: places.x(index), y: y + 1), maxWidth: places.cell)
    }
    let count = table.columns.count
    if places.shown.count < count {
      let more = [
        places.shown.lowerBound > 0 ? text(glyphs.arrowLeft) : " ",
        places.shown.upperBound < count ? text(glyphs.arrowRight) : " ",
      ]
      buffer.put([Span(more.joined(), .label)], endingAt: places.heading.endX + 1, y: y)
    }
  }

  /// Returns a column's replica name and status symbols; the selected replica's name is in
  /// brackets.
  private func name(_ column: QuorumColumn, width: Int) -> [Span] {
    let id = column.replica
    let isFocused = id == scene.replica && !column.isTwin
    var spans = [
      Span(
        isFocused ? "[\(id)]" : " \(column.name)",
        isFocused && scene.isSelected(id) ? Style(.focus, .reverse) : .plain.bold)
    ]
    func add(_ glyph: Unicode.Scalar, _ style: Style, if isSo: Bool) {
      guard isSo, spans.columns < width else { return }
      spans.append(Span(text(glyph), style))
    }
    if spans.columns + 3 < width { spans.append(Span(" ")) }
    add(glyphs.crashed, .fault, if: world.isCrashed(id))
    add(glyphs.faulty, .fault, if: world.isFaulty(id))
    add(glyphs.primary, Style(.leader), if: world.leads(id))
    return spans
  }

  // MARK: Table lines

  private func drawLine(
    _ buffer: inout CellBuffer, _ places: QuorumsLayout, _ line: QuorumLine, y: Int,
    _ table: QuorumTable, since then: QuorumTable
  ) {
    buffer.put(
      label(line, table, width: places.label - 1), at: Position(x: places.list.x, y: y),
      maxWidth: places.label)
    for index in places.shown {
      let room = places.cell - 1
      var span: Span
      switch line {
      case .head(let kind):
        span = quorumCell(kind, of: table.sequence, table.columns[index], width: room)
        let isNew =
          !then.columns.indices.contains(index)
          || table.columns[index].tally(kind) != then.columns[index].tally(kind)
        span.style = span.style.changed(if: isNew)
      case .voteStatuses(let row):
        let voteStatus = table.voteStatus(row, in: index)
        if case .reply(let request) = row {
          span =
            table.replies.first { $0.request == request }.map {
              quorumCell($0, at: index, width: room)
            } ?? Span("")
        } else {
          span =
            voteStatus.map { quorumCell($0, digests(of: $0.kind, table), width: room) } ?? Span("")
        }
        span.style = span.style.changed(if: voteStatus != then.voteStatus(row, in: index))
        if row == tab.voteStatus, index == scene.replica.index {
          span = Span(span.text.isEmpty ? " " : span.text, span.style.reverse)
        }
      }
      buffer.put(
        [span], at: Position(x: places.x(index), y: y), maxWidth: room, ellipsis: glyphs.ellipsis)
    }
  }

  /// Returns the set of digests from which a vote's colour is chosen: state digests for
  /// CHECKPOINTs, otherwise request digests.
  private func digests(of kind: Message.Kind, _ table: QuorumTable) -> [Digest] {
    guard kind == .checkpoint else { return table.digests }
    return table.checkpoints.rows.flatMap { $0.statuses.compactMap(\.digest) }.uniqued()
  }

  /// Returns the label at the left of a table line.
  private func label(_ line: QuorumLine, _ table: QuorumTable, width: Int) -> [Span] {
    switch line {
    case .head(let kind):
      let need = need(kind, at: table.sequence)
      let number: String = kind == .checkpoint ? " \(table.checkpoint.number)" : ""
      let name: String = kind.message.rawValue
      let long: String = kind == .checkpoint ? "\(name) \(table.checkpoint.label)" : name
      // The tallies already show how many votes are needed, so a short label can drop the `=2` from
      // `2f=2`.
      let formula: Substring = need.prefix { $0 != "=" }
      let labels: [String] = [
        "\(long) \(need)", "\(name)\(number) \(need)", "\(name)\(number) \(formula)", long,
        name + number, kind.message.short + number,
      ]
      return [Span(fitting(width, labels), Style(Role(kind.message), .bold))]
    case .voteStatuses(.vote(.prePrepare, let sender)):
      return [
        Span(fitting(width, ["PRE-PREPARE \(sender)", "PP \(sender)"]), Style(.prePrepare, .bold))
      ]
    case .voteStatuses(.vote(_, let sender)): return [Span("  \(sender)", .label)]
    case .voteStatuses(.reply(let request)):
      // Use the same wording for all reply rows: the longest one that fits every row.
      let labels = table.replies.map { row in
        let count = "\(min(row.tally.have, row.tally.need))/\(row.tally.need)"
        let kind: Message.Kind = row.isRead ? .read : .reply
        return [
          "\(kind.rawValue) \(row.request) \(count)", "\(kind.short) \(row.request) \(count)",
          "\(kind.short) \(row.request)", "\(kind.short) \(count)",
        ]
      }
      guard let place = table.replies.firstIndex(where: { $0.request == request }) else {
        return []
      }
      let row: ReplyRow = table.replies[place]
      if !row.isAccepted, row.count?.hasOnlyDigests == true {
        let texts: [String] = [
          "\(request) digests only", "\(request) \(row.tally.have) digests", "digests only",
          "digests",
        ]
        return [Span(fitting(width, texts), Style(.client, .bold))]
      }
      let forms = 0..<4
      let form = forms.first { form in labels.allSatisfy { $0[form].columns <= width } } ?? 3
      return [Span(labels[place][form], Style(.client, .bold))]
    }
  }

  /// Returns the number of votes needed, as a formula such as `2f=2`, or as a plain number if a
  /// disabled rule changes it.
  private func need(_ kind: VoteKind, at n: SequenceNumber) -> String {
    let settings = world.settings(at: n)
    let need: VoteRequirement
    switch kind {
    case .prePrepare: return "need 1"
    case .prepare: need = settings.need(.prepares)
    case .commit: need = settings.need(.quorum)
    case .checkpoint: need = settings.need(.stable)
    }
    return need.short ?? "need \(need.now)"
  }

  /// Draws arrows on the right where some votes of a section are hidden.
  private func drawMore(
    _ buffer: inout CellBuffer, _ places: QuorumsLayout, _ content: QuorumsContent
  ) {
    for part in content.parts {
      let seen = part.rows.filter { places.lines.contains(.voteStatuses($0)) }
      guard seen.count < part.rows.count,
        let head = places.lines.firstIndex(of: .head(part.kind))
      else { continue }
      let y = places.list.y + head
      let goesOn = seen.last != part.rows.last
      let arrow = seen.isEmpty || goesOn ? glyphs.arrowDown : glyphs.arrowUp
      buffer[places.list.endX, y] = Cell(arrow, .label)
    }
  }
}

extension QuorumTable {
  /// Whether all replicas are in the same view and none is changing view.
  var areViewsAlike: Bool { isOfOneView && columns.allSatisfy(\.isActive) }
}

/// The click targets of the Quorums tab.
extension QuorumsDrawing {
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    let content = quorumsContent
    let places = quorumsLayout(region, content)
    guard
      let index = places.shown.first(where: {
        (places.x($0)..<places.x($0) + places.cell).contains(position.x)
      })
    else { return nil }
    let column = content.table.columns[index]
    let id = column.replica
    if column.isTwin { return .replica(id) }
    if places.heading.contains(position) { return .replica(id) }
    let row = position.y - places.list.y
    guard places.list.contains(position), places.lines.indices.contains(row) else { return nil }
    switch places.lines[row] {
    case .voteStatuses(let row): return .item(.onTab(QuorumsAction.voteStatus(row, at: id)))
    case .head(let kind):
      let n = content.table.sequence
      guard let milestone = kind.milestone, world.askedNumbers(at: id).contains(n.number) else {
        return .replica(id)
      }
      return .why(id, WhyCell(n, milestone))
    }
  }
}

extension VoteKind {
  /// The phase that enough votes of this kind establish; nil for CHECKPOINTs, which cover many
  /// sequence numbers.
  fileprivate var milestone: Milestone? {
    switch self {
    case .prePrepare: .prePrepared
    case .prepare: .prepared
    case .commit: .committed
    case .checkpoint: nil
    }
  }
}
