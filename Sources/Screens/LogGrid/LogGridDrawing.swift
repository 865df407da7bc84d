internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the log grid: a heading with the sequence numbers, and each replica's name, view and log.
struct LogGridDrawing: Drawing {
  let scene: Scene
  let axis: LogAxis
  let size: LogRowSize
  /// The contents of each column of the axis; nil for a fold.
  let contents: [LogGrid.Column?]
  let cells: LogCellDrawing
  /// The first replica's cell in each column, drawn once for all rows that have the same.
  private let commonLines: [[[Span]]]
  private let nameWidth: Int
  private let viewWidth: Int
  private let spellsOutView: Bool
  /// The names of the rows that stand for several equal logs.
  private let foldedNames: [ReplicaID: String]

  init(
    _ scene: Scene, width: Int, size: LogRowSize = .oneLine, foldedNames: [ReplicaID: String] = [:]
  ) {
    self.scene = scene
    self.size = size
    self.foldedNames = foldedNames
    spellsOutView = width >= (size.isTall || scene.followsScript ? 76 : 110)
    let leastNameWidth: Int = (scene.totalReplicaCount > 10 ? 6 : 5) + (spellsOutView ? 1 : 0)
    nameWidth = foldedNames.values.reduce(leastNameWidth) { max($0, $1.columns + 1) }
    viewWidth = Self.viewWidth(scene, isSpelledOut: spellsOutView, isTall: size.isTall)
    axis = LogAxis(scene, width: width - nameWidth - viewWidth, size: size)
    contents = axis.columns.map {
      $0.isFolded ? nil : scene.logGrid.column($0.sequences.upperBound)
    }
    let cells: LogCellDrawing = LogCellDrawing(
      scene: scene, width: axis.cellWidth, height: size.cellHeight, nameWidth: axis.nameWidth)
    self.cells = cells
    commonLines = zip(contents, axis.columns).map { content, column in
      guard let content else { return [] }
      return cells.resized(to: column.width).lines(
        of: content.cells[0], disagreement: content.disagreement)
    }
  }

  /// Keeps room for a changing view, so that no column moves in a view change.
  private static func viewWidth(_ scene: Scene, isSpelledOut: Bool, isTall: Bool) -> Int {
    let hasLongViews: Bool = scene.settings.protocol.hasBallots || scene.settings.spare > 0
    let usualWidth: Int =
      if isSpelledOut {
        hasLongViews || isTall ? "ballot 1.2".utf8.count : "view 0>1".utf8.count
      } else {
        hasLongViews ? ">b1.2".utf8.count : "v0>1".utf8.count
      }
    let longestName: Int = scene.logGrid.logs.map(\.view.view.name.utf8.count).max() ?? 0
    return max(usualWidth, longestName + ">v".utf8.count)
  }

  /// The columns before the axis.
  var labelWidth: Int { nameWidth + viewWidth }

  func row(of log: ReplicaLog) -> LogRowDrawing {
    LogRowDrawing(log, on: axis, contents: contents, cells: cells, commonLines: commonLines)
  }

  /// Returns the heading and the given rows, with the facts that have room beside them.
  func screenPart(_ region: Region, logs: [ReplicaLog], facts: LogFactLayout) -> ScreenPart {
    ScreenPart("logs", region, hitTest: { target(at: $0, in: region, logs: logs) }) { buffer in
      drawHeading(&buffer, region.row(0))
      for (index, log) in logs.enumerated() {
        draw(
          &buffer, log, region.inset(top: 1 + index * size.pitch).split(top: size.cellHeight).top,
          facts)
      }
    }
  }

  private func target(at position: Position, in region: Region, logs: [ReplicaLog]) -> ClickTarget?
  {
    let distance: Int = position.x - region.x - labelWidth
    guard position.y > region.y else {
      let selected: ReplicaLog = scene.logGrid.logs[scene.replica.index]
      return row(of: selected).sequence(at: distance).map { .sequence($0, at: selected.id) }
    }
    let index: Int = (position.y - region.y - 1) / size.pitch
    guard index < logs.count else { return nil }
    let log: ReplicaLog = logs[index]
    return row(of: log).sequence(at: distance).map { .sequence($0, at: log.id) } ?? .replica(log.id)
  }

  // MARK: The heading

  private func drawHeading(_ buffer: inout CellBuffer, _ row: Region) {
    // An abbreviated view needs a heading.
    let viewTitle: String = spellsOutView ? "" : firstFitting(viewWidth, [viewHeading, ""])
    let title: Span = Span("logs".leftAligned(nameWidth) + viewTitle, Style(.label, .bold))
    scene.putLines(&buffer, [[title]], in: row)
    let area: Region = row.inset(left: labelWidth)
    var freeX: Int = 0
    for (index, column) in axis.columns.enumerated() {
      let heading: Span = heading(at: index)
      let x: Int = column.x + max(column.width - heading.columns, 0) / 2
      // The word FORK may take the place of the next heading.
      guard x >= freeX else { continue }
      buffer.put([heading], at: area.origin.moved(right: x), maxWidth: area.columns - x)
      freeX = x + heading.columns + 1
    }
  }

  /// Empty if no views are shown.
  var viewHeading: String {
    let hasViews: Bool = world.machines.contains { world.viewStatus(of: $0) != nil }
    return hasViews && scene.shownParts.views ? formatter.terms.view : ""
  }

  func heading(at index: Int) -> Span {
    let column: LogAxis.Column = axis.columns[index]
    let first: Int = column.sequences.lowerBound.number
    let last: Int = column.sequences.upperBound.number
    guard let content = contents[index] else {
      let ellipsis: String = text(glyphs.ellipsis)
      let texts: [String] =
        first == last ? ["\(last)"] : ["\(first)-\(last)", ellipsis + "\(last)"]
      return Span(firstFitting(column.width, texts + [ellipsis]), .muted)
    }
    guard let disagreement = content.disagreement else {
      let n: SequenceNumber = column.sequences.upperBound
      let isWide: Bool = column.width >= LogCellDrawing.shortWordWidth
      guard n == scene.focusedSequence else { return Span(isWide ? n.label : String(last), .muted) }
      let style: Style = scene.followsScript ? .plain.bold : Style(.focus, .reverse)
      return Span(firstFitting(column.width, [n.label, String(last)]), style)
    }
    let nextIsMarked: Bool = contents.dropFirst(index + 1).first??.disagreement != nil
    let sign: String = text(glyphs.notEqualSign)
    let label: String =
      switch disagreement {
      case .conflict:
        firstFitting(column.width, ["seq \(last) CONFLICT", "\(last) CONFLICT", "\(last)" + sign])
      case .fork where nextIsMarked:
        firstFitting(
          column.width,
          ["seq \(last) FORK", "\(last) FORK", "\(last)" + text(glyphs.log.violation)])
      case .fork: firstFitting(column.width, ["seq \(last) FORK", "\(last) FORK"])
      }
    return cells.centred(label, Style(.alert))
  }

  // MARK: The rows

  private func draw(
    _ buffer: inout CellBuffer, _ log: ReplicaLog, _ region: Region, _ facts: LogFactLayout
  ) {
    let labels: LogRowLabels = LogRowLabels(scene: scene, log: log)
    let (labelRegion, axisRegion): (Region, Region) = region.split(left: labelWidth)
    let row: LogRowDrawing = row(of: log)
    row.draw(&buffer, axisRegion)

    let factLines: [[Span]] = facts.linesBeside[log.id] ?? []
    let firstFactRow: Int = min(cells.nameLineIndex, max(region.rows - factLines.count, 0))
    scene.putLines(&buffer, factLines, in: axisRegion.inset(left: facts.x, top: firstFactRow))

    // The facts include the note.
    let notes: [Span] = factLines.isEmpty ? labels.notes(isTall: size.isTall) : []
    let placed: (note: Span, x: Int)? = row.placed(notes, width: axisRegion.columns)
    if let placed {
      scene.putLines(
        &buffer, [[placed.note]], in: axisRegion.row(cells.nameLineIndex).inset(left: placed.x))
    }

    let name: [Span] = selectable(name(of: log), of: log.id)
    var lines: [[Span]] = [name + [Span.blank(nameWidth - name.columns), view(of: log)]]
    if size.isTall {
      let note: Span? = placed == nil ? notes.first { $0.columns <= labelWidth } : nil
      lines += labels.details(note: note, size: Size(columns: labelWidth, rows: region.rows - 1))
    }
    scene.putLines(&buffer, lines, in: labelRegion)
  }

  /// Marks the selected replica's name in a neutral colour, because the primary's resembles a phase's.
  private func selectable(_ name: Span, of id: ReplicaID) -> [Span] {
    guard scene.isSelected(id), !name.style.isHighlighted else { return [name] }
    let letters: Substring = name.text.prefix { $0 != " " }
    return [
      Span(String(letters), Style(.focus, .reverse)),
      Span(String(name.text.dropFirst(letters.count)), name.style),
    ]
  }

  func name(of log: ReplicaLog) -> Span {
    LogRowLabels(scene: scene, log: log).name(foldedName: foldedNames[log.id], width: nameWidth)
  }

  func view(of log: ReplicaLog) -> Span {
    LogRowLabels(scene: scene, log: log).view(width: viewWidth)
  }
}
