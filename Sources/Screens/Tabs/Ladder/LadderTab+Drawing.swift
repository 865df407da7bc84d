internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// The screen regions of the Ladder tab, which shows a message sequence diagram.
struct LadderTabLayout {
  /// The areas of the tab, from top to bottom.
  ///
  /// The heading is empty unless a filter is active. The legend is empty on a short screen.
  let headingRegion, namesRegion, rowsRegion, legendRegion: Region
  /// The scroll bar, which shows which steps are visible.
  let scrollBar: Region

  init(_ region: Region, hasHeading: Bool) {
    let (top, below) = region.split(top: hasHeading ? 1 : 0)
    let (bottom, middle) = below.split(bottom: below.rows >= 12 ? 1 : 0)
    let (right, rest) = middle.split(right: 1)
    (headingRegion, legendRegion) = (top.inset(horizontally: 1), bottom.inset(horizontally: 1))
    (namesRegion, rowsRegion) = rest.split(top: 1)
    scrollBar = right.split(top: 1).rest
  }
}

/// Draws the Ladder tab: a message sequence diagram, with time running down.
struct LadderDrawing: ClickableDrawing {
  let scene: Scene
  let tab: LadderTab

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    guard region.rows >= 3 else { return }
    let layout = LadderTabLayout(region, hasHeading: tab.rowLoader.filter.isActive)
    let diagram = visibleSequenceDiagram(layout.rowsRegion.rows)
    let lanes = laneLayout(layout.rowsRegion, diagram.diagramRows)
    drawDiagramRows(&buffer, layout.namesRegion.y, lanes, diagram)
    drawFilterHeading(&buffer, layout.headingRegion)
    if scene.shownParts.legend { drawSymbolLegend(&buffer, layout.legendRegion, lanes) }
    drawScrollBar(&buffer, layout.scrollBar, diagram)
    if let id = scene.selectedInFlightMessage?.id,
      let arrowhead = arrowheadRegion(ofMessage: id, region)
    {
      buffer.restyle(arrowhead) { $0.reverse }
    }
    if diagram.diagramRows.isEmpty {
      let placeholder =
        tab.rowLoader.isScanningHistory
        ? "searching for matching rows \(glyphs.ellipsis)"
        : tab.rowLoader.filter.isActive
          ? "no matching rows up to this step"
          : "nothing has been sent yet; press \(scene.keys.name(of: .sendRequest)) to send a request"
      buffer.put(
        placeholder, at: Position(x: layout.rowsRegion.x + 9, y: layout.rowsRegion.y + 1),
        style: .muted,
        maxWidth: layout.rowsRegion.columns - 10)
    }
  }

  /// Returns the part of the diagram that fits in `rows` screen rows.
  ///
  /// The selected row is centred, as far as the ends of the diagram allow.
  func visibleSequenceDiagram(_ rows: Int) -> SequenceDiagram {
    let tabRows = tab.rowLoader
    let diagramRows = tabRows.loadedRows
    let firstRowIndex = ListViewport.startIndex(
      centring: tabRows.selectedIndex, of: diagramRows.count, in: rows)
    let visibleRows = Array(diagramRows.dropFirst(firstRowIndex).prefix(rows))
    let cachedDiagramParts = tabRows.cache.chunks(
      from: visibleRows.first?.position.step ?? 1, upTo: world.step)
    let selectedPosition =
      scene.selectedInFlightMessage == nil ? tabRows.selectedRow?.position : nil
    return SequenceDiagram(
      diagramRows: visibleRows, cachedChunks: cachedDiagramParts,
      selectedPosition: selectedPosition,
      showsArrivalTimes: true)
  }

  private func drawFilterHeading(_ buffer: inout CellBuffer, _ region: Region) {
    guard region.rows > 0 else { return }
    let filterText = "only \(tab.rowLoader.filter.text(in: settings.protocol))"
    let countText = tab.rowLoader.countText ?? ""
    let keyHintText = "   /: edit filter, Esc: show all"
    let heading = firstFitting(
      region.columns,
      [
        "\(filterText): \(countText)\(keyHintText)", "\(filterText): \(countText)   /: edit filter",
        filterText,
      ])
    scene.putLines(&buffer, [[Span(heading, Style(.notice))]], in: region)
  }

  /// Draws as much of the legend as fits, starting with the symbols that are visible in the
  /// diagram.
  private func drawSymbolLegend(
    _ buffer: inout CellBuffer, _ region: Region, _ lanes: SequenceDiagramLanes
  ) {
    guard region.rows > 0 else { return }
    let startX = lanes.region.x + SequenceDiagramLanes.timeWidth
    var visibleGlyphs: Set<Unicode.Scalar> = []
    for y in lanes.region.y..<lanes.region.endY {
      for x in startX..<max(lanes.labelsRegion.x, startX) where !buffer[x, y].isBlank {
        visibleGlyphs.insert(buffer[x, y].glyph)
      }
    }
    let legendSymbols = deliverySymbols
    let orderedSymbols =
      legendSymbols.filter { visibleGlyphs.contains($0.right) || visibleGlyphs.contains($0.left) }
      + legendSymbols.filter {
        !visibleGlyphs.contains($0.right) && !visibleGlyphs.contains($0.left)
      }
    var spans: [Span] = []
    for symbol in orderedSymbols {
      let glyph =
        visibleGlyphs.contains(symbol.left) && !visibleGlyphs.contains(symbol.right)
        ? symbol.left : symbol.right
      let entry = [Span(text(glyph) + " ", Style(.key)), Span(symbol.meaning + "  ", .muted)]
      if (spans + entry).columns > region.columns + 2 { break }
      spans += entry
    }
    buffer.put(spans, at: region.origin, maxWidth: region.columns)
  }

  /// Draws the scroll bar, which shows the visible steps as a share of all steps so far.
  ///
  /// Draws nothing if every row is visible or the region is too short.
  private func drawScrollBar(
    _ buffer: inout CellBuffer, _ region: Region, _ diagram: SequenceDiagram
  ) {
    guard region.rows >= 3, let firstStep = diagram.diagramRows.first?.position.step,
      let lastStep = diagram.diagramRows.last?.position.step
    else { return }
    let tabRows = tab.rowLoader
    let showsAllRows =
      diagram.diagramRows.count == tabRows.loadedRows.count && !tabRows.hasMoreRows.before
      && !tabRows.hasMoreRows.after
    guard !showsAllRows else { return }
    let rows = region.rows
    let isAtEnd = tabRows.selectedPosition == nil
    let thumbTop = min((firstStep - 1) * rows / max(world.step, 1), rows - 1)
    let thumbBottom =
      isAtEnd ? rows - 1 : max(thumbTop, min((lastStep - 1) * rows / max(world.step, 1), rows - 1))
    for row in 0..<rows {
      let isThumb = thumbTop...thumbBottom ~= row
      buffer[region.x, region.y + row] = Cell(
        isThumb ? glyphs.barFilled : glyphs.lightLines.vertical,
        isThumb ? Style(.focus) : Style(.frame))
    }
  }

  /// Returns the screen cell of the arrowhead for the message with this ID; nil if its row is not
  /// visible.
  func arrowheadRegion(ofMessage id: Int, _ region: Region) -> Region? {
    let rowsRegion = LadderTabLayout(region, hasHeading: tab.rowLoader.filter.isActive).rowsRegion
    let diagram = visibleSequenceDiagram(rowsRegion.rows)
    let lanes = laneLayout(rowsRegion, diagram.diagramRows)
    for (row, diagramRow) in diagram.diagramRows.enumerated() {
      if let message = diagramRow.recipientCopies.first(where: { $0.id == id }),
        let lane = lanes.lane(of: message.to)
      {
        return Region(
          x: lanes.screenColumn(ofLane: lane), y: rowsRegion.y + row, columns: 1, rows: 1)
      }
    }
    return nil
  }

  /// Returns the click target at a screen position, if any.
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    let layout = LadderTabLayout(region, hasHeading: tab.rowLoader.filter.isActive)
    if layout.headingRegion.contains(position) { return .action(.onTab(LadderAction.openFilter)) }
    if layout.scrollBar.contains(position) {
      let row = position.y - layout.scrollBar.y
      let step =
        row == layout.scrollBar.rows - 1 ? Int.max : world.step * row / layout.scrollBar.rows + 1
      return .action(.onTab(LadderAction.selectRow(SequenceDiagramIndex(step: step, index: .max))))
    }
    let row = position.y - layout.rowsRegion.y
    let diagram = visibleSequenceDiagram(layout.rowsRegion.rows)
    if layout.namesRegion.contains(position) {
      let lanes: SequenceDiagramLanes = laneLayout(layout.rowsRegion, diagram.diagramRows)
      return world.machines.first { id in
        lanes.lane(of: .replica(id)).map {
          abs(lanes.screenColumn(ofLane: $0) - position.x) <= lanes.laneSpacing / 2
        }
          ?? false
      }.map(ClickTarget.replica)
    }
    guard layout.rowsRegion.contains(position), diagram.diagramRows.indices.contains(row) else {
      return nil
    }
    let diagramRow = diagram.diagramRows[row]
    let lanes = laneLayout(layout.rowsRegion, diagram.diagramRows)
    let clickTolerance = lanes.laneSpacing >= 5 ? 1 : 0
    if let message = diagramRow.recipientCopies.first(where: { message in
      lanes.lane(of: message.to).map {
        abs(lanes.screenColumn(ofLane: $0) - position.x) <= clickTolerance
      } ?? false
    }) {
      return scene.inFlight.contains { $0.id == message.id }
        ? .message(message.id) : .action(.inspectMessage(message.id))
    }
    return .selectableItem(.onTab(LadderAction.selectRow(diagramRow.position)))
  }
}
