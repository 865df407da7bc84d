internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

extension ViewChangeTab {
  /// Returns what the messages contain and where they have arrived, as two tables that fit a phone.
  func summary(in scene: Scene) -> TabSummary? {
    let drawing: ViewChangeDrawing = ViewChangeDrawing(scene: scene, tab: self)
    let table: ViewChangeTable = table(in: scene)
    let captions: ViewChangeCaptions = drawing.captions(of: table)
    // Of a long list of sequence numbers, show as many as fit a phone.
    let grid: ViewChangeGrid = ViewChangeGrid(
      drawing, table, captions, selectedItem: nil, recipients: table.deliveryColumns, width: 400,
      maxSequenceAreaWidth: drawing.showsCheckpoints(in: table) ? 35 : 45)
    let columns: ViewChangeColumns = grid.columns
    let senders: [ViewChangeLine] = table.viewChangeRows.map(grid.viewChangeLine(for:))
    let newViews: [ViewChangeLine] =
      table.newViewRows.indices.map(grid.newViewLine(at:)) + [grid.footer]
    var counts: ViewChangeLine = grid.separator(remark: "")
    counts.segments[0] = ViewChangeLine.TextSegment(
      columns: columns.senderColumnRange, spans: [Span(grid.countLabel, .label)])
    let rulesLabel = ViewChangeLine.TextSegment(
      columns: columns.senderColumnRange, spans: [Span(grid.rulesLabel, .label)])
    let rules: [ViewChangeLine] =
      grid.ruleSegments.isEmpty ? [] : [ViewChangeLine([rulesLabel] + grid.ruleSegments)]
    let hiddenCount: Int = table.sequences.count - columns.sequenceColumns.count
    let omission: [Span]? =
      hiddenCount == 0 ? nil : [Span("The table leaves out \(pluralised(hiddenCount, "column")).")]
    let isChecked: Bool = table.newViewRows.contains { $0.check != nil }
    let backups: [ViewChangeLine] = [
      (isChecked ? grid.checkedNewViewIndex : nil).map(grid.checkLine(at:)), grid.resumptionLine,
    ].compactMap(\.self)
    func summaryGrid(_ lines: [ViewChangeLine], _ ranges: [Range<Int>]) -> TabSummary.Grid {
      let starts: [Int] = ([columns.senderColumnRange] + ranges).filter { !$0.isEmpty }.map(
        \.lowerBound
      ).uniqued()
      return TabSummary.Grid(
        headings: grid.headings.map { $0.cells(startingAt: starts) },
        rows: lines.map { $0.cells(startingAt: starts) })
    }
    // A highlighted row is highlighted in the first table only.
    let deliveryLines: [ViewChangeLine] = (senders + [counts] + newViews + backups).map { line in
      let name: ViewChangeLine.TextSegment = line.segments[0]
      return ViewChangeLine(
        [
          ViewChangeLine.TextSegment(
            columns: name.columns,
            spans: name.spans.prefix(1).map { Span($0.text, Style($0.style.role, .bold)) })
        ]
          + line.segments.dropFirst())
    }
    return TabSummary(
      titleLines: [
        drawing.title(captions, width: 100), drawing.stageLine(table, captions, width: 100),
      ],
      grids: [
        summaryGrid(
          senders + rules + newViews.dropLast() + backups,
          [columns.checkpointColumnRange, grid.sequenceColumnsRange]
            + columns.sequenceColumns.map(\.span)),
        summaryGrid(deliveryLines, columns.recipientColumns.map(\.span)),
      ],
      notes: captions.notes(selecting: nil).filter { $0.importance <= .rejection }.map {
        $0.wordings[0]
      }
      .map { [Span($0)] } + [grid.legend, omission].compactMap(\.self))
  }
}

extension ViewChangeLine {
  /// Divides the line into the table columns that start at these screen columns.
  fileprivate func cells(startingAt starts: [Int]) -> [TabSummary.TableCell] {
    var (cells, remainingStarts): ([TabSummary.TableCell], ArraySlice<Int>) = ([], starts[...])
    while let start = remainingStarts.first {
      let segment: TextSegment? = segments.first { $0.columns.first == start }
      let columnCount: Int = segment.map { remainingStarts.count(where: $0.columns.contains) } ?? 1
      cells.append(TabSummary.TableCell(spans: segment?.spans ?? [], columnCount: columnCount))
      remainingStarts = remainingStarts.dropFirst(columnCount)
    }
    return cells
  }
}
