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
    let hidesForecast: Bool = !scene.mayShow.forecasts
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
        let indent: Int = segment.spans.text.prefix { $0 == " " }.count
        let highlightRegion: Region = Region(
          x: segmentRegion.x + indent - 1, y: segmentRegion.y,
          columns: min(segment.spans.columns, segmentRegion.columns) - indent + 2, rows: 1)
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
    let lines: [ViewChangeLine] = ViewChangePage(self, table, size: area.size).lines
    return lines.prefix(area.rows).enumerated().flatMap { row, line in
      line.segments.map { segment in
        let segmentRegion: Region = Region(
          x: area.x + segment.columns.lowerBound, y: area.y + row, columns: segment.columns.count,
          rows: 1)
        return (segment, segmentRegion.intersection(area))
      }
    }.filter { !$0.region.isEmpty }
  }

  /// Returns the title line, which names this view change.
  ///
  /// If there are several views to choose from, up to three are listed on the right.
  func titleLine(_ table: ViewChangeTable, _ captions: ViewChangeCaptions, width: Int)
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

  /// Returns the strip that names all stages, in which the present one is marked.
  func stageLine(_ table: ViewChangeTable, _ captions: ViewChangeCaptions, width: Int) -> [Span] {
    func stage(_ index: Int, _ name: String) -> (mark: Unicode.Scalar, name: Span) {
      if index < table.completedStageCount { return (glyphs.done, Span(name, .success)) }
      if index > table.completedStageCount || !table.hasBegun {
        return (glyphs.empty, Span(name, .muted))
      }
      return table.isAbandoned || table.isNewViewRejected
        ? (glyphs.rejected, Span(name, Style(.alert)))
        : (glyphs.arrowRight, Span(name, Style(.newViewCell)))
    }
    let strips: [[Span]] = captions.stageNames.map { names in
      let stages: [[Span]] = names.enumerated().map(stage).map { mark, name in
        [Span("\(text(mark)) \(name.text)", name.style)]
      }
      return Array(stages.joined(separator: ["  "]))
    }
    let shortNames: [[Span]] = (captions.stageNames.last ?? []).enumerated().map {
      [stage($0, $1).name]
    }
    return firstFitting(width, strips + [Array(shortNames.joined(separator: [" "]))])
  }
}
