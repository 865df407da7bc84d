internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the log grid: for each replica, its name, its cells, a status and its watermarks.
struct LogGridDrawing: Drawing {
  let scene: Scene
  let axis: LogAxis
  private let nameWidth, statusWidth, watermarkWidth: Int
  private let watermarkTexts: [String]
  /// The names of the rows that stand for several equal logs.
  private let foldedNames: [ReplicaID: String]

  var symbols: LogColumnDrawing { LogColumnDrawing(scene: scene) }

  init(_ scene: Scene, width: Int, showsNames: Bool = true, foldedNames: [ReplicaID: String] = [:])
  {
    self.scene = scene
    self.foldedNames = foldedNames
    let isWide: Bool = width >= 68
    watermarkTexts = scene.logGrid.logs.map { log in
      guard let watermarks = log.watermarks, width >= 36 else { return "" }
      let (low, high): (Int, Int) = (watermarks.lowerBound.number, watermarks.upperBound.number)
      return isWide ? "h=\(low) H=\(high)" : "\(low)-\(high)"
    }
    nameWidth = showsNames ? foldedNames.values.reduce(5) { max($0, $1.columns + 1) } : 0
    watermarkWidth =
      watermarkTexts[0].isEmpty
      ? 0 : watermarkTexts.map { $0.columns + 1 }.reduce(isWide ? 11 : 6, max)
    let axisWidth: Int = width - nameWidth - 1 - watermarkWidth
    let preferredStatusWidth: Int = isWide ? (width >= 100 ? 13 : 10) : 0
    let preferred: LogAxis = LogAxis(
      scene, width: axisWidth - preferredStatusWidth, isCompact: false)
    (axis, statusWidth) =
      preferred.isCut
      ? (LogAxis(scene, width: axisWidth, isCompact: true), 0) : (preferred, preferredStatusWidth)
  }

  /// Returns the heading and the given rows; a row that is two lines high also shows the votes.
  func screenPart(_ region: Region, logs: [ReplicaLog], rowHeight: Int = 1) -> ScreenPart {
    ScreenPart(
      "logs", region,
      hitTest: { position in
        let row: Int = (position.y - region.y - 1) / rowHeight
        guard row < logs.count else { return nil }
        let id: ReplicaID = position.y == region.y ? scene.replica : logs[row].id
        return sequence(at: position.x - region.x).map { .sequence($0, at: id) }
          ?? (position.y == region.y ? nil : .replica(id))
      }
    ) { buffer in
      drawHeading(&buffer, region.row(0))
      for (index, log) in logs.enumerated() {
        draw(&buffer, log, region.inset(top: 1 + index * rowHeight).split(top: rowHeight).top)
      }
    }
  }

  /// Returns the sequence number at a distance from the left edge; within a run, in proportion.
  private func sequence(at distance: Int) -> SequenceNumber? {
    var offset: Int = distance - nameWidth - 1
    for drawn in axis.columns where offset >= 0 {
      let range: ClosedRange<SequenceNumber> = drawn.column.sequences
      if offset < drawn.width {
        let stride: Int = (range.upperBound.number - range.lowerBound.number) / drawn.cellWidth + 1
        return min(range.lowerBound + stride * min(offset, drawn.cellWidth - 1), range.upperBound)
      }
      offset -= drawn.width
    }
    return nil
  }

  private func put(_ buffer: inout CellBuffer, _ spans: [Span], at offset: Int, in row: Region) {
    guard !spans.isEmpty else { return }
    buffer.put(spans, at: row.origin.moved(right: offset), maxWidth: row.columns - offset)
  }

  private func drawHeading(_ buffer: inout CellBuffer, _ row: Region) {
    if nameWidth > 0 { put(&buffer, [Span("seq", Style(.label, .bold))], at: 0, in: row) }
    put(&buffer, cutMark(if: axis.hasMoreBefore), at: nameWidth, in: row)
    var x: Int = nameWidth + 1
    for (index, column) in axis.columns.enumerated() {
      put(&buffer, [column.heading], at: x, in: row)
      x += column.width
      put(&buffer, cutMark(if: axis.isCut(after: index)), at: x - 1, in: row)
    }
    buffer.put([watermarkHeading], endingAt: row.endX, y: row.y, maxWidth: row.columns)
  }

  private func draw(_ buffer: inout CellBuffer, _ log: ReplicaLog, _ region: Region) {
    let row: Region = region.row(0)
    var name: Span = title(of: log)
    if scene.isSelected(log.id) { name.style = name.style.reverse }
    if nameWidth > 0 { put(&buffer, [name], at: 0, in: row) }
    put(&buffer, leadingMark(in: log), at: nameWidth, in: row)
    var x: Int = nameWidth + 1
    var blankStart: Int = x
    for drawn in axis.columns {
      put(&buffer, drawn.cells[log.id.index], at: x, in: row)
      if region.rows > 1, log.status != .crashed, let votes = drawn.column.cells[log.id.index].votes
      {
        let count: String = firstFitting(
          drawn.cellWidth, [scene.voteLabel(votes, width: 0).text, ""])
        put(&buffer, [Span(count, .muted)], at: x, in: region.row(1))
      }
      let n: SequenceNumber = drawn.column.sequences.upperBound
      put(&buffer, symbols.checkpointMark(at: n, in: log), at: x + drawn.cellWidth, in: row)
      x += drawn.width
      if drawn.column.cells[log.id.index].state != .aboveHighWatermark { blankStart = x }
      put(&buffer, symbols.bracket(at: n, in: log), at: x - 1, in: row)
    }
    // Without a column of its own, the status goes into the blank end of a lagging replica's row.
    let statusEnd: Int = row.columns - watermarkWidth
    let statusX: Int = (statusWidth > 0 ? statusEnd - statusWidth : blankStart) + 1
    put(&buffer, [status(of: log, width: statusEnd - statusX)], at: statusX, in: row)
    buffer.put([watermarks(of: log)], endingAt: row.endX, y: row.y, maxWidth: row.columns)
  }

  private func cutMark(if isCut: Bool) -> [Span] { isCut ? [.symbol(glyphs.ellipsis)] : [] }

  private func title(of log: ReplicaLog) -> Span {
    if let name = foldedNames[log.id] {
      return Span(name, world.isFaulty(log.id) || world.isCrashed(log.id) ? .fault : .plain.bold)
    }
    return scene.title(log.id, width: min(nameWidth, 5)).highlighted(
      if: scene.highlights.includes(.log, of: log.id))
  }

  /// Returns the bracket of a window that starts at the first column.
  private func leadingMark(in log: ReplicaLog) -> [Span] {
    symbols.bracket(at: axis.columns[0].column.sequences.lowerBound + -1, in: log)
  }

  private func status(of log: ReplicaLog, width: Int) -> Span {
    guard let status = log.status, width >= 8 else { return "" }
    let shortText: String = if case .gap = status { "gap" } else { "behind" }
    return Span(
      firstFitting(width, [formatter.name(of: status), shortText]),
      status == .crashed ? .fault : Style(.notice, .bold)
    ).highlighted(
      if: log.stableCheckpoint == nil && scene.highlights.includes(.checkpoint, of: log.id))
  }

  private var watermarkHeading: Span {
    Span(firstFitting(watermarkWidth, ["watermarks", "h-H", ""]), Style(.label, .bold))
  }

  private func watermarks(of log: ReplicaLog) -> Span {
    Span(watermarkTexts[log.id.index]).highlighted(
      if: scene.highlights.includes(.watermarks, of: log.id))
  }

  /// The heading and the rows as the cells of a table, for a web page.
  var tableRows: [[[Span]]] {
    let logs: [ReplicaLog] = scene.logGrid.logs
    var rows: [[[Span]]] = Array(repeating: [], count: logs.count + 1)
    func addColumn(_ heading: [Span], _ cells: [[Span]]) {
      for (index, cell) in ([heading] + cells).enumerated() { rows[index].append(cell) }
    }
    addColumn([Span("seq", .label)], logs.map { [title(of: $0)] })
    addColumn(cutMark(if: axis.hasMoreBefore), logs.map(leadingMark))
    for (index, drawn) in axis.columns.enumerated() {
      let n: SequenceNumber = drawn.column.sequences.upperBound
      let marks: [[Span]] = logs.map {
        symbols.checkpointMark(at: n, in: $0) + symbols.bracket(at: n, in: $0)
      }
      addColumn([drawn.heading], drawn.cells)
      if drawn.width > drawn.cellWidth + 1 || axis.isCut(after: index) || !marks.joined().isEmpty {
        addColumn(cutMark(if: axis.isCut(after: index)), marks)
      }
    }
    addColumn([], logs.map { [status(of: $0, width: .max)] })
    addColumn([watermarkHeading], logs.map { [watermarks(of: $0)] })
    return rows
  }
}
