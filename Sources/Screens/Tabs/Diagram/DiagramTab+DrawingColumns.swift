internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Fits a diagram's columns to the screen, and draws its lines, waits and headings.
extension DiagramDrawing {
  typealias Content = MessageDiagram.Column.Content

  /// Folds a diagram until it fits, and lays it out.
  func fitted(_ unfolded: MessageDiagram, in region: Region, clientRows: Int)
    -> (MessageDiagram, DiagramLayout)
  {
    var whole: MessageDiagram = unfolded
    if scene.followsScript, let preview = scene.lessonPreview {
      whole.removeEmptyColumns(for: preview.unusedPhases)
    }
    let nameWidth: Int = region.columns < 70 ? Self.shortLabelWidth : Self.laneLabelWidth
    var layout: DiagramLayout = DiagramLayout(
      region, whole, clientRows: clientRows, nameWidth: nameWidth, selected: scene.replica)
    guard display.diagramAxis == .phases else { return (whole, layout) }
    let (width, selectedID): (Int, Int?) = (
      layout.plotRegion.columns, scene.selectedInFlightMessage?.id
    )
    var widths: [Content: Int] = [:]
    let diagram: MessageDiagram = whole.folded(
      toFit: width,
      keeping: whole.arrows.filter { $0.id == selectedID || scene.pointedItems.includes($0) }
    ) { content in
      let known: Int = widths[content] ?? Self.width(of: shortHeading(content), over: content)
      widths[content] = known
      return known
    }
    layout.divide(
      into: zip(headings(of: diagram, width: width), diagram.columns).map {
        (Self.width(of: $0, over: $1.content), $1.kind != nil)
      })
    return (diagram, layout)
  }

  /// Returns the least width of a column; a fold without a wait needs only the cell of its mark.
  private static func width(of heading: String, over content: Content) -> Int {
    if case .folded = content, heading.isEmpty { return 1 }
    return max(heading.columns + 1, 2)
  }

  private func shortHeading(_ content: Content) -> String {
    switch content {
    case .messages(.prePrepare): "pre-prep."
    case .messages(.viewChange): "view-ch."
    case .messages(.viewChangeAck): "acks"
    case .messages(.startViewChange): "start-v.-ch."
    case .messages(.doViewChange): "do-v.-ch."
    default: formatter.heading(of: content).filter { $0 != " " }
    }
  }

  private func headings(of diagram: MessageDiagram, width: Int) -> [String] {
    let long: [String] = zip(formatter.headings(of: diagram), diagram.columns).map {
      $1.kind == nil ? shortHeading($1.content) : $0
    }
    let longWidth: Int = zip(long, diagram.columns).reduce(0) {
      $0 + Self.width(of: $1.0, over: $1.1.content)
    }
    guard diagram.columnsFollowEvents, longWidth > width else { return long }
    return diagram.columns.map { shortHeading($0.content) }
  }

  /// Draws everything to the right of the names.
  func drawPlot(_ buffer: inout CellBuffer, _ diagram: MessageDiagram, _ layout: DiagramLayout) {
    let rows: [Int] = layout.nodes.compactMap(layout.y)
    for y in rows {
      buffer.drawHorizontalLine(
        at: Position(x: layout.plotRegion.x, y: y), length: layout.plotRegion.columns,
        glyph: glyphs.lightLines.horizontal, style: Style(.frame))
    }
    var crashes: [Position] = []
    for outage in diagram.outages {
      guard let y = layout.y(outage.node) else { continue }
      let span: ClosedRange<Double> = diagram.span(of: outage, on: display.diagramAxis)
      let start: Position = Position(x: layout.x(span.lowerBound), y: y)
      buffer.drawHorizontalLine(
        at: start, length: layout.x(span.upperBound) - start.x + 1, glyph: glyphs.dashedHorizontal,
        style: Style(.frame))
      if outage.start != nil { crashes.append(start) }
    }
    if display.diagramAxis == .phases { drawGaps(&buffer, diagram, layout, rows: rows) }
    drawArrows(&buffer, diagram, layout)
    if layout.headingRegion.rows > 0 { drawHeadings(&buffer, diagram, layout) }
    for position in crashes { buffer.put([.symbol(glyphs.crashed, .fault)], at: position) }
  }

  /// Marks a wait with a vertical line, and folded columns with an ellipsis on each node's line.
  private func drawGaps(
    _ buffer: inout CellBuffer, _ diagram: MessageDiagram, _ layout: DiagramLayout, rows: [Int]
  ) {
    for (index, column) in diagram.columns.enumerated() where column.kind == nil {
      let span: ClosedRange<Double> = diagram.span(ofColumn: index)
      let x: Int = (layout.x(span.lowerBound) + layout.x(span.upperBound) - 1) / 2
      if column.content.waitingTime != nil, let last = rows.last {
        for y in layout.plotRegion.y...last {
          buffer.put([.symbol(waitMark, Style(.notice))], at: Position(x: x, y: y))
        }
      }
      guard case .folded = column.content else { continue }
      for y in rows {
        buffer.put([.symbol(foldMark, .plain.bold)], at: Position(x: x, y: y))
      }
    }
  }

  private func drawHeadings(
    _ buffer: inout CellBuffer, _ diagram: MessageDiagram, _ layout: DiagramLayout
  ) {
    var names: [String] = self.headings(of: diagram, width: layout.plotRegion.columns)
    if scene.followsScript {
      // A stop names a phase once it has begun.
      let lastBegun: Int = diagram.arrows.compactMap(diagram.column).max() ?? 0
      for index in names.indices where index > lastBegun && diagram.columns[index].kind != nil {
        names[index] = ""
      }
    }
    let highlightedColumns: [Int] = diagram.arrows.filter(scene.highlights.includes).compactMap {
      diagram.column(of: $0)
    }
    // If the diagram shows conflicting requests, each request has its own colour, so leave the
    // headings uncoloured.
    var headings: [(position: Double, span: Span)] = diagram.columns.enumerated().map {
      index, column in
      let horizontalRange: ClosedRange<Double> = diagram.span(ofColumn: index)
      return (
        (horizontalRange.lowerBound + horizontalRange.upperBound) / 2,
        Span(
          names[index],
          column.kind.map { Style(diagram.digests.count > 1 ? .plain : Role($0), .bold) }
            ?? Style(.notice)
        )
        .highlighted(if: highlightedColumns.contains(index))
      )
    }
    if display.diagramAxis == .time {
      let durationMicroseconds: Int =
        diagram.timeRange.upperBound.microseconds - diagram.timeRange.lowerBound.microseconds
      headings = (0...4).map { quarter in
        (
          Double(quarter) / 4,
          Span(
            "\((diagram.timeRange.lowerBound + Duration(microseconds: durationMicroseconds * quarter / 4)).roundedSecondsText) s",
            .label)
        )
      }
    } else if !layout.hasRoomForHeadings,
      let lastArrow = diagram.arrows.last(where: scene.pointedItems.includes)
        ?? diagram.arrows.last,
      let index = diagram.column(of: lastArrow),
      headings.reduce(0, { $0 + $1.span.columns + 1 }) > layout.plotRegion.columns
    {
      // The phase headings do not all fit. Show only the latest phase's heading, because a partial
      // list could be mistaken for the full one.
      headings = [headings[index]]
    }
    if layout.hasRoomForHeadings {
      for (index, heading) in headings.enumerated() {
        let x: Int = layout.startOfHeading(index, width: heading.span.columns)
        buffer.put([heading.span], at: Position(x: x, y: layout.headingRegion.y))
      }
      return
    }
    var labelPlacer: LabelPlacer = LabelPlacer(layout.headingRegion, obstacles: [])
    for (position, span) in headings {
      let cell: Position = Position(x: layout.x(position), y: layout.headingRegion.y)
      if let labelRegion = labelPlacer.reserve(width: span.columns, over: cell, leftFraction: 0.5) {
        buffer.put([span], at: labelRegion.origin)
      }
    }
  }
}
