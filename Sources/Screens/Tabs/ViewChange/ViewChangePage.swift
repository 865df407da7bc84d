internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Shares the rows of the View change tab among its parts, the most important first.
final class ViewChangePage {
  private let drawing: ViewChangeDrawing
  private let table: ViewChangeTable
  private let grid: ViewChangeGrid
  private let size: Size
  private var freeRows: Int
  /// The tab's lines in display order.
  private(set) var lines: [ViewChangeLine] = []

  private var scene: Scene { drawing.scene }
  private var item: ViewChangeItem? { grid.selectedItem }
  private var selectedSequence: SequenceNumber? {
    if case .sequence(let n) = item { n } else { nil }
  }

  /// The title, the stages, two headings, the rules, the NEW-VIEW, its check and its copies.
  private static let fixedRowCount: Int = 8
  private static let tupleRowCount: Int = 3
  /// The rows that a tall table leaves for its fixed rows, gaps, a tuple and the notes.
  static let rowsBesideReplicas: Int = 19

  /// Returns the height of the replicas' rows, which in PBFT grow with the screen as the logs do.
  static func rowSize(of table: ViewChangeTable, rows: Int, in world: World) -> LogRowSize {
    guard world.supports(.certificates) else { return .oneLine }
    // The grid of the logs counts a heading of its own.
    return .largest(
      logCount: table.viewChangeRows.count, rows: rows - rowsBesideReplicas + 1, maxPitch: 3)
  }

  init(_ drawing: ViewChangeDrawing, _ table: ViewChangeTable, size: Size) {
    let item: ViewChangeItem? = drawing.tab.selectedItem(in: table)
    self.drawing = drawing
    self.table = table
    self.size = size
    freeRows = size.rows
    grid = ViewChangeGrid(
      drawing, table, drawing.captions(of: table), selectedItem: item,
      recipients: drawing.shownRecipients(in: table, selecting: item), width: size.columns)
    if !layOutWithoutDetails() { layOut() }
  }

  /// Shows only the reports and the NEW-VIEW, if a lesson asks for that and they fit.
  private func layOutWithoutDetails() -> Bool {
    guard scene.omits(.details) else { return false }
    let title = ViewChangeLine(
      text: [Span(grid.captions.title.name, Style(.viewChange, .bold))], width: size.columns)
    // The log of a replica that has sent nothing would look like its report.
    let reports: [ViewChangeLine] = table.viewChangeRows.map { row in
      let line: ViewChangeLine = grid.viewChangeLine(for: row)
      return row.hasEntries ? line : ViewChangeLine([line.segments[0]])
    }
    let rulesLabel = ViewChangeLine.TextSegment(
      columns: grid.columns.senderColumnRange, spans: [Span(grid.rulesLabel, .label)])
    let rows: [ViewChangeLine] =
      [grid.headings[1]] + reports
      + [ViewChangeLine([rulesLabel] + grid.ruleSegments), grid.newViewLine(at: 0)]
    let gap: [ViewChangeLine] = 2 * rows.count < size.rows ? [ViewChangeLine()] : []
    lines = [title]
    for row in rows {
      let segments = row.segments.filter { $0.columns.lowerBound < grid.columns.dividerX }
      lines += gap + [ViewChangeLine(segments)]
    }
    return lines.count <= size.rows
  }

  private func layOut() {
    let rowSize: LogRowSize = Self.rowSize(of: table, rows: size.rows, in: scene.world)
    // A long list of replicas leaves room for a tuple, at every stage alike.
    let replicaCount: Int = min(
      table.viewChangeRows.count, max(size.rows - Self.fixedRowCount - Self.tupleRowCount, 4),
      max(size.rows - 3, 1))
    let firstIndex: Int = ListViewport.startIndex(
      centring: selectedRowIndex, of: table.viewChangeRows.count, in: replicaCount)
    let replicas: [ViewChangeLine] = reserve(
      replicaLines(firstIndex..<firstIndex + replicaCount, rowSize))
    var newViews: [[ViewChangeLine]] = [
      reserve(grid.newViewLine(at: 0).stretched(to: rowSize.cellHeight))
    ]
    // The separator and the lower heading.
    freeRows -= 2
    let headings: [ViewChangeLine] = grid.headings
    let heading: [ViewChangeLine] = reserve([headings[0]]) + [headings[1]]
    let stages = reserve(text: drawing.stageLine(table, grid.captions, width: size.columns))
    let hasFooter: Bool = (table.hasBegun || table.sequences.isEmpty) && !grid.isFooterRedundant
    let footer = reserve(hasFooter ? [grid.footer] : [])
    let resumption = reserve([grid.resumptionLine].compactMap(\.self))
    let checkLines: [ViewChangeLine] =
      grid.checkedNewViewIndex.map { [grid.checkLine(at: $0)] } ?? []
    // A check that is yet to come needs a row beyond those for the title, a tuple and two notes.
    let isCheckWanted: Bool =
      table.newViewRows.contains { $0.check != nil } || freeRows > Self.tupleRowCount + 3
    let check = reserve(isCheckWanted ? checkLines : [])
    let title = reserve([drawing.titleLine(table, grid.captions, width: size.columns)])
    let nonMember = reserve(text: item == nil ? selectedNonMemberLine : nil)
    let gapAbove = reserve(size.rows >= table.members.count + 16 ? [ViewChangeLine()] : [])
    for index in table.newViewRows.indices.prefix(3).dropFirst() {
      newViews.append(reserve([grid.newViewLine(at: index)]))
    }
    newViews[min(grid.checkedNewViewIndex ?? 0, newViews.count - 1)] += check
    let (text, unmentionedCount): ([ViewChangeLine], Int) = textLines()
    let remark: String = remark(
      hidingRows: (firstIndex, table.viewChangeRows.count - firstIndex - replicaCount),
      notes: unmentionedCount)
    lines = [
      title, stages, gapAbove, heading, replicas, [grid.separator(remark: remark)],
      Array(newViews.joined()), footer, resumption, nonMember, text,
    ].flatMap(\.self)
  }

  /// Returns the lines if they fit, and else none.
  private func reserve(_ lines: [ViewChangeLine]) -> [ViewChangeLine] {
    guard lines.count <= freeRows else { return [] }
    freeRows -= lines.count
    return lines
  }

  private func reserve(text spans: [Span]?) -> [ViewChangeLine] {
    reserve(spans.map { [ViewChangeLine(text: $0, width: size.columns)] } ?? [])
  }

  private func replicaLines(_ indices: Range<Int>, _ rowSize: LogRowSize) -> [ViewChangeLine] {
    let rows: [[ViewChangeLine]] = table.viewChangeRows[indices].map {
      grid.viewChangeLine(for: $0).stretched(to: rowSize.cellHeight)
    }
    let gap: [ViewChangeLine] = Array(
      repeating: ViewChangeLine([grid.divider]), count: rowSize.pitch - rowSize.cellHeight)
    return Array(rows.joined(separator: gap))
  }

  /// Returns the legend, the tuple and the notes, and the number of requests without a mention.
  ///
  /// The tuple of a selected message comes before the notes; any other gets the rows that are left.
  private func textLines() -> (lines: [ViewChangeLine], unmentionedCount: Int) {
    let wantedTuple: [ViewChangeLine] = drawing.tupleLines(of: table, width: size.columns).map {
      ViewChangeLine(text: $0, width: size.columns)
    }
    var tuple: [ViewChangeLine] = []
    if case .delivery? = item { tuple = reserve(wantedTuple) }
    // The choices, and then a blank row, give way to the notes that matter more.
    let kinds: [ViewChangeNote.Importance] =
      selectedSequence == nil ? [.problem, .stateTransfer, .fate, .waiting] : [.selectedSequence]
    var withoutChoices: ViewChangeCaptions = grid.captions
    withoutChoices.choices = nil
    var notes: NoteLayout = noteLayout(grid.captions, rows: freeRows - 1)
    for rows in [freeRows - 1, freeRows] where notes.leavesOut(kinds) {
      notes = noteLayout(withoutChoices, rows: rows)
    }
    freeRows -= notes.lines.count
    if tuple.isEmpty { tuple = reserve(wantedTuple) }
    let legend: [ViewChangeLine] = reserve(text: grid.legend)
    let paragraphs: [[ViewChangeLine]] = [tuple, notes.lines].filter { !$0.isEmpty }
    return (
      legend + paragraphs.flatMap { reserve([ViewChangeLine()]) + $0 }, notes.unmentionedFateCount
    )
  }

  /// Says how many rows, columns and notes are out of sight.
  private func remark(hidingRows rows: (above: Int, below: Int), notes: Int) -> String {
    let hidden: (before: Int, after: Int) =
      scene.world.supports(.certificates) ? grid.columns.hiddenSequenceCounts : (0, 0)
    let counts: [(arrow: Unicode.Scalar, count: Int)] = [
      (scene.glyphs.arrowUp, rows.above), (scene.glyphs.arrowDown, rows.below),
      (scene.glyphs.arrowLeft, hidden.before), (scene.glyphs.arrowRight, hidden.after),
    ].filter { $0.count > 0 }
    let long: [String] = counts.map { "\(text($0)) \($1) more" }
    let short: [String] = counts.map { "\(text($0))\($1)" }
    let note: [String] = notes == 0 ? [] : ["+ \(pluralised(notes, "note"))"]
    return firstFitting(
      grid.sequenceColumnsRange.lowerBound - 3,
      [long + note, short + note, short].map { $0.joined(separator: " ") })
  }

  /// Shows the selected replica if it has no row, because the keys still act on it.
  private var selectedNonMemberLine: [Span]? {
    let id: ReplicaID = scene.replica
    let hasRow: Bool = table.viewChangeRows.contains { $0.sender == id }
    guard !hasRow, scene.isSelected(id) else { return nil }
    return [
      Span("\(id)", .plain.bold.reverse),
      Span(" is not a member in view \(table.view.name)", .muted),
    ]
  }

  /// Chooses the sentences below the table, which share the screen's rows of prose with the events.
  private func noteLayout(_ captions: ViewChangeCaptions, rows maxRows: Int) -> NoteLayout {
    var notes: [ViewChangeNote] = captions.notes(selecting: selectedSequence)
    // A stop or an outcome is the one text, unless the user asks about a sequence number.
    if !scene.showsSentencesOfTab {
      notes.removeAll { $0.importance != .selectedSequence }
    }
    var layout: NoteLayout = NoteLayout(
      notes, width: size.columns, hint: "select a column to read about its request")
    var rows: Int = min(maxRows, scene.maxSentenceRows(columns: size.columns))
    layout.addNotes(upTo: .rejection, rows: &rows)
    layout.lengthenFates(rows: &rows)
    if !scene.display.isBigMode { layout.addNotes(upTo: .background, rows: &rows) }
    return layout
  }

  /// The index of the replica row that scrolling must keep visible.
  private var selectedRowIndex: Int {
    if case .delivery(let id, _) = item {
      return table.viewChangeRows.firstIndex { $0.id == id } ?? table.viewChangeRows.count - 1
    }
    return table.viewChangeRows.firstIndex { $0.sender == scene.replica } ?? 0
  }
}
