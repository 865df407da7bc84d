internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the View change tab: the table of one view change, with its captions.
struct ViewChangeDrawing: Drawing {
  let scene: Scene
  let tab: ViewChangeTab

  func captions(of table: ViewChangeTable) -> ViewChangeCaptions {
    let symbols = ViewChangeFormatter.Symbols(
      done: text(glyphs.done), refused: text(glyphs.rejected), faulty: text(glyphs.faulty))
    // A forecast could give away the answer to a question.
    let hidesForecast: Bool = scene.hasOpenQuestion || scene.isJustBeforeQuestion
    var captions: ViewChangeCaptions = ViewChangeCaptions(
      table, in: world, hidesForecast ? nil : scene.overview, formatter, symbols)
    captions.choices = tab.choices(for: table, in: scene)
    return captions
  }

  func parts(_ region: Region) -> [ScreenPart] {
    let table: ViewChangeTable = tab.table(in: scene)
    let (diagramRegion, upperRegion): (Region, Region) = region.split(
      bottom: diagramRowCount(below: table, in: region))
    let (panel, tableRegion): (Region, Region) = upperRegion.split(
      left: display.isBigMode && region.columns >= 76
        ? scene.viewPanelWidth(table.view) : 0)
    let segments: [(segment: ViewChangeLine.TextSegment, region: Region)] = visibleTextSegments(
      table, in: tableRegion)
    let tablePart: ScreenPart = ScreenPart(
      "page", tableRegion,
      hitTest: { position in segments.last { $0.region.contains(position) }?.segment.target }
    ) { buffer in
      for (segment, segmentRegion) in segments {
        scene.putLines(&buffer, [segment.spans], in: segmentRegion)
      }
      for (segment, segmentRegion) in segments where segment.isSelected {
        let highlightRegion: Region = Region(
          x: segmentRegion.x - 1, y: segmentRegion.y,
          columns: min(segment.spans.columns, segmentRegion.columns) + 2, rows: 1)
        buffer[highlightRegion.x, highlightRegion.y] = Cell("[", Style(.focus))
        buffer[highlightRegion.endX - 1, highlightRegion.y] = Cell("]", Style(.focus))
        buffer.restyle(highlightRegion) { $0.reverse }
      }
    }
    return (panel.isEmpty ? [] : [scene.viewPanel(table.view, panel)]) + [tablePart]
      + diagramParts(of: table, in: diagramRegion)
  }

  private func visibleTextSegments(_ table: ViewChangeTable, in region: Region) -> [(
    segment: ViewChangeLine.TextSegment, region: Region
  )] {
    let area: Region = region.inset(horizontally: 1)
    return viewChangeLines(table, area.size).prefix(area.rows).enumerated().flatMap { row, line in
      line.segments.map { segment in
        let segmentRegion: Region = Region(
          x: area.x + segment.columns.lowerBound, y: area.y + row, columns: segment.columns.count,
          rows: 1)
        return (segment, segmentRegion.intersection(area))
      }
    }.filter { !$0.region.isEmpty }
  }

  /// Returns the tab's lines in display order.
  ///
  /// When space is short, the most important parts get their screen rows first.
  private func viewChangeLines(_ table: ViewChangeTable, _ size: Size) -> [ViewChangeLine] {
    let (captions, item): (ViewChangeCaptions, ViewChangeItem?) = (
      captions(of: table), tab.selectedItem(in: table)
    )
    let grid: ViewChangeGrid = ViewChangeGrid(
      self, table, captions, selectedItem: item,
      recipients: shownRecipients(in: table, selecting: item), width: size.columns)
    var freeRows: Int = size.rows
    func reserveRows(_ lines: [ViewChangeLine]) -> [ViewChangeLine] {
      guard lines.count <= freeRows else { return [] }
      freeRows -= lines.count
      return lines
    }
    func reserveRows(text spans: [Span]?) -> [ViewChangeLine] {
      reserveRows(spans.map { [ViewChangeLine(text: $0, width: size.columns)] } ?? [])
    }
    // The rows down to the NEW-VIEW are reserved first, so that they stay in place.
    var newViewLines: [ViewChangeLine] = reserveRows([grid.newViewLine(at: 0)])
    var replicaRowCount: Int = min(table.viewChangeRows.count, 4, max(freeRows - 2, 1))
    freeRows -= replicaRowCount + 2
    let heading: [ViewChangeLine] = reserveRows([grid.headings[0]]) + [grid.headings[1]]
    let stageLines: [ViewChangeLine] = reserveRows(
      text: stageLine(table, captions))
    let footer: [ViewChangeLine] =
      table.hasBegun || table.sequences.isEmpty ? reserveRows([grid.footer]) : []
    let title: [ViewChangeLine] = reserveRows([titleLine(table, captions, width: size.columns)])
    let nonMember: [ViewChangeLine] = reserveRows(
      text: item == nil ? selectedNonMemberLine(table) : nil)
    let gapAbove: [ViewChangeLine] =
      size.rows >= table.members.count + 16 ? reserveRows([ViewChangeLine()]) : []
    let extraReplicaRowCount: Int = min(
      table.viewChangeRows.count - replicaRowCount,
      max(
        freeRows
          - (table.members.count <= 4 ? 2 : table.requestFates?.oldLogs.count ?? 0 > 2 ? 4 : 3), 0))
    (replicaRowCount, freeRows) = (
      replicaRowCount + extraReplicaRowCount, freeRows - extraReplicaRowCount
    )
    newViewLines += table.newViewRows.indices.prefix(3).dropFirst().flatMap {
      reserveRows([grid.newViewLine(at: $0)])
    }
    let grounds: [ViewChangeLine] = reserveRows([grid.groundsLine].compactMap(\.self))
    let legend: [ViewChangeLine] = reserveRows(text: grid.legend)
    let selectedSequence: SequenceNumber? = if case .sequence(let n) = item { n } else { nil }
    let notes: NoteLayout = noteLayout(
      captions, selecting: selectedSequence, Size(columns: size.columns, rows: freeRows))
    freeRows -= notes.lines.count
    let gapBelow: [ViewChangeLine] = reserveRows([ViewChangeLine()])
    let firstVisibleIndex: Int = ListViewport.startIndex(
      centring: selectedRowIndex(in: table, item), of: table.viewChangeRows.count,
      in: replicaRowCount)
    let scrollIndicators: [(Int, Unicode.Scalar)] = [
      (firstVisibleIndex, glyphs.arrowUp),
      (table.viewChangeRows.count - firstVisibleIndex - replicaRowCount, glyphs.arrowDown),
    ]
    let scrollIndicatorText: String = scrollIndicators.filter { $0.0 > 0 }.map {
      "\(text($0.1)) \($0.0) more"
    }.joined(
      separator: " ")
    let remarks: [String] = [
      scrollIndicatorText,
      notes.unmentionedFateCount == 0 ? "" : "+ \(pluralised(notes.unmentionedFateCount, "note"))",
    ]
    let replicaLines: [ViewChangeLine] = table.viewChangeRows[
      firstVisibleIndex..<firstVisibleIndex + replicaRowCount
    ].map(
      grid.viewChangeLine(for:))
    let body: [ViewChangeLine] =
      heading + replicaLines + [
        grid.separator(remark: remarks.filter { !$0.isEmpty }.joined(separator: " "))
      ] + grounds + newViewLines + footer
      + legend + nonMember
    return [title, stageLines, gapAbove, body, gapBelow, notes.lines].flatMap(\.self)
  }

  /// Shows the selected replica if it has no row, because the keys still act on it.
  private func selectedNonMemberLine(_ table: ViewChangeTable) -> [Span]? {
    let id: ReplicaID = scene.replica
    let hasRow: Bool = table.viewChangeRows.contains { $0.sender == id }
    guard !hasRow, scene.isSelected(id) else { return nil }
    return [
      Span("\(id)", .plain.bold.reverse),
      Span(" is not a member in view \(table.view.name)", .muted),
    ]
  }

  /// Chooses the sentences below the table, which share the screen's rows of prose with the events.
  private func noteLayout(
    _ captions: ViewChangeCaptions, selecting selected: SequenceNumber?, _ size: Size
  ) -> NoteLayout {
    var notes: [ViewChangeNote] = captions.notes(selecting: selected)
    // A stop or an outcome is the one text, unless the user asks about a sequence number.
    if !scene.showsEvents {
      notes.removeAll { $0.importance != .selectedSequence }
    }
    var layout: NoteLayout = NoteLayout(
      notes, width: size.columns,
      hint: "\(scene.keyLabel(.actionsMenu)) and Show details list them all")
    let eventRows: Int = CommentaryDrawing(scene: scene).leastRowCount(columns: size.columns)
    var rows: Int = min(size.rows, BodyLayout.maxProseRows - eventRows)
    layout.addNotes(upTo: .rejection, rows: &rows)
    layout.lengthenFates(rows: &rows)
    if !display.isBigMode { layout.addNotes(upTo: .background, rows: &rows) }
    return layout
  }

  /// Returns the index of the replica row that scrolling must keep visible.
  private func selectedRowIndex(in table: ViewChangeTable, _ item: ViewChangeItem?) -> Int {
    if case .delivery(let id, _) = item {
      return table.viewChangeRows.firstIndex { $0.id == id } ?? table.viewChangeRows.count - 1
    }
    return table.viewChangeRows.firstIndex { $0.sender == scene.replica } ?? 0
  }

  /// Returns the title line, which names this view change.
  ///
  /// If there are several views to choose from, up to three are listed on the right.
  private func titleLine(_ table: ViewChangeTable, _ captions: ViewChangeCaptions, width: Int)
    -> ViewChangeLine
  {
    var segments: [ViewChangeLine.TextSegment] = []
    var remainingWidth: Int = width
    if table.views.count > 1, let currentViewIndex = table.views.firstIndex(of: table.view) {
      let firstVisibleIndex: Int = ListViewport.startIndex(
        centring: currentViewIndex, of: table.views.count, in: 3)
      let choices: [(Span, ViewChangeAction)] =
        [
          (
            Span(
              "\(scene.keyLabel(.onTab(ViewChangeAction.showNextViewChange))) \(formatter.terms.view)s",
              .label),
            .showNextViewChange
          )
        ]
        + table.views.dropFirst(firstVisibleIndex).prefix(3).map { view in
          (
            view == table.view ? Span("[\(view.name)]", Style(.focus)) : Span(view.name),
            .show(view)
          )
        }
      for (span, action) in choices.reversed() {
        segments.append(
          ViewChangeLine.TextSegment(
            columns: remainingWidth - span.columns..<remainingWidth, spans: [span],
            target: .action(.onTab(action))))
        remainingWidth -= span.columns + 1
      }
    }
    let spans: [Span] = title(captions, width: remainingWidth - 1)
    return ViewChangeLine(
      [ViewChangeLine.TextSegment(columns: 0..<max(remainingWidth, 0), spans: spans)] + segments)
  }

  func title(_ captions: ViewChangeCaptions, width: Int) -> [Span] {
    let (name, detailTexts): (String, [String]) = captions.title
    return [
      Span(name, Style(.viewChange, .bold)).highlighted(
        if: scene.highlights.includes(.replicas([], .view))),
      Span(firstFitting(width - name.columns, detailTexts)),
    ]
  }

  /// Returns a line that names the current one of the four stages of a view change.
  func stageLine(_ table: ViewChangeTable, _ captions: ViewChangeCaptions) -> [Span] {
    let names: [String] = captions.stageNames
    let index: Int = table.completedStageCount
    guard index < names.count else { return [Span("Complete", .success)] }
    let stage: String = "\(index + 1) of \(names.count): \(names[index])"
    return table.isAbandoned
      ? [Span("Given up at stage \(stage)", .fault)] : [Span("Stage \(stage)", Style(.viewChange))]
  }
}
