internal import Simulation
internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Screens

/// One space-time diagram in SVG: a line for each node, and a column for each phase.
///
/// A static figure shows only the final status of each message, such as delivered or lost. A web
/// page replays the run, so it holds a separate arrow for each status that the message has had.
struct DiagramPanel {
  let recordedDiagram: RecordedDiagram
  let clusterRecording: ClusterRecording
  /// The nodes that get a lifeline, from top to bottom.
  let lanes: [Principal]
  let writer: SVGWriter
  /// Whether the panel is on a web page with stops, which names a phase once it has begun.
  private let hasStops: Bool
  private let headings: [String]
  static let faintAttribute: String = " opacity=\"0.55\""
  let layout: HorizontalLayout

  init(
    _ recordedDiagram: RecordedDiagram, of clusterRecording: ClusterRecording, lanes: [Principal],
    writer: SVGWriter, hasStops: Bool = false
  ) {
    self.hasStops = hasStops
    (self.recordedDiagram, self.clusterRecording, self.lanes, self.writer) = (
      recordedDiagram, clusterRecording, lanes, writer
    )
    headings = clusterRecording.formatter.headings(of: recordedDiagram.diagram)
    let widestHeadingWidth: Double = headings.map { SVGWriter.width(of: $0, size: 13) }.max() ?? 0
    // Widen the columns in a large cluster, to make room for the all-to-all arrows.
    let minimumWidth: Double = (headings.count > 2 ? 92 : 124) + 9 * Double(max(lanes.count - 7, 0))
    layout = HorizontalLayout(
      recordedDiagram, of: clusterRecording.source,
      columnWidth: max(widestHeadingWidth + 8, minimumWidth).rounded(),
      hasTimeAxis: clusterRecording.options.axis == .time)
  }

  var diagram: MessageDiagram { recordedDiagram.diagram }
  var title: String { clusterRecording.formatter.title(of: diagram) }

  /// The distance from the top of the panel to the first lifeline.
  private var firstLifelineY: Double { writer.isForWebPage ? 42 : 76 }
  private var hasManyLanes: Bool { lanes.count > 9 }
  private var laneSpacing: Double { hasManyLanes ? 36 : 48 }
  var width: Double { max(layout.lifelineEndX + 22, SVGWriter.width(of: title, size: 15)) }
  var height: Double { firstLifelineY + laneSpacing * Double(lanes.count - 1) + 24 }

  func y(_ node: Principal) -> Double {
    firstLifelineY + laneSpacing * Double(lanes.firstIndex(of: node) ?? 0)
  }

  /// The panel's SVG elements, in drawing order.
  var markup: [String] {
    (writer.isForWebPage ? [] : caption) + columnMarkup + laneMarkup + arrowMarkup + crashMarkup
  }

  private var caption: [String] {
    let times: [Instant] = diagram.arrows.flatMap {
      [$0.sendTime, $0.status.category.isPending ? $0.sendTime : $0.arrivalTime ?? $0.sendTime]
    }
    let timeRangeText: String =
      "\(times.min()?.roundedSecondsText ?? "") to \(times.max()?.roundedSecondsText ?? "") s"
    let requestLabels: [String] = diagram.digests.map(clusterRecording.formatter.markedName)
    let requestsText: String =
      requestLabels.count > 1
      ? "\(requestLabels.joined(separator: " conflicts with ")), "
      : requestLabels.map { "request \($0), " }.joined()
    let folded: [String] = clusterRecording.formatter.foldedHeadings(of: diagram)
    let foldedText: String =
      folded.isEmpty ? "" : "; … stands for " + folded.joined(separator: ", ")
    return [
      writer.text(title, at: Point(x: 0, y: 15), size: 15, isBold: true),
      writer.text(
        requestsText + timeRangeText + foldedText, at: Point(x: 0, y: 31), .muted, size: 11),
    ]
  }

  private var columnMarkup: [String] {
    let borderXs: [Double] =
      layout.columns.flatMap { [$0.x, $0.x + layout.widths[$0.index]] }.uniqued()
      + layout.ticks.map(\.x)
    let borders: [String] = borderXs.map {
      "M\(Point(x: $0, y: firstLifelineY - 18).text)V\((height - 10).svgText)"
    }
    let path: String =
      "<path d=\"\(borders.joined())\" stroke-width=\"0.5\" stroke-dasharray=\"2 3\"/>"
    let baseline: Double = firstLifelineY - 24
    let phaseHeadings: [String] = layout.columns.map { x, index in
      let column: MessageDiagram.Column = diagram.columns[index]
      let heading: String =
        writer.text(
          headings[index], at: Point(x: x + layout.widths[index] / 2, y: baseline),
          column.kind.map { diagram.digests.count > 1 ? .plain : FigureColour(Role($0)) } ?? .muted,
          isBold: true, isCentred: true) + gapMarkup(column, x: x, width: layout.widths[index])
      // On a web page, an unusual column would tell what happens next, so it is named once it is used.
      let isUnusual: Bool =
        diagram.depictedPart.isBackgroundTraffic
        || layout.columns.contains { $0.index == index && $0.x < x }
      guard writer.isForWebPage, isUnusual || column.firstStep != nil,
        let step = column.firstStep
          ?? layout.flights.first(where: { $0.column == index && $0.endX > x })?.sendStep
      else { return hasStops && column.kind != nil ? onceBegun(heading, column: index) : heading }
      return SVGWriter.shown(heading, from: step)
    }
    let times: [String] = layout.ticks.map { x, time in
      writer.text(
        "\(time.roundedSecondsText) s", at: Point(x: x, y: baseline), .muted, isCentred: true)
    }
    return [writer.group(.muted, path)] + phaseHeadings + times
  }

  /// Shows a column's heading from the first message of this phase or a later one.
  private func onceBegun(_ heading: String, column: Int) -> String {
    let firstStep: Int? = layout.flights.filter { $0.column >= column }.map(\.sendStep).min()
    return firstStep.map { SVGWriter.shown(heading, from: $0) } ?? ""
  }

  /// Shades a wait, and puts an ellipsis above each line where columns are folded.
  private func gapMarkup(_ column: MessageDiagram.Column, x: Double, width: Double) -> String {
    guard column.kind == nil, ![.arrivals, .lateArrivals].contains(column.content) else {
      return ""
    }
    let corner: Point = Point(x: x, y: firstLifelineY - 18)
    let band: String = writer.group(
      .muted,
      "<path d=\"M\(corner.text)h\(width.svgText)V\((height - 10).svgText)H\(x.svgText)z\" stroke=\"none\" opacity=\"0.15\"/>"
    )
    guard case .folded = column.content else { return band }
    return band
      + lanes.map { writer.text("…", at: Point(x: x + width / 2, y: y($0) - 5), isCentred: true) }
      .joined()
  }

  private var arrowMarkup: [String] {
    var drawnArrows: [(isDrawnOnTop: Bool, markup: String)] = []
    for (arrowHistory, flight) in zip(recordedDiagram.arrowHistories, layout.flights) {
      for index in writer.isForWebPage ? arrowHistory.indices : arrowHistory.indices.suffix(1) {
        let arrow: MessageDiagram.Arrow = arrowHistory[index].arrow
        var shape: ArrowShape = shape(of: arrow, along: flight)
        shape.isAltered = arrow.message != arrowHistory[0].arrow.message
        let visibilityAttribute: String = SVGWriter.visibilityAttribute(
          from: arrowHistory[index].step,
          until: index + 1 < arrowHistory.count ? arrowHistory[index + 1].step : nil)
        let labelMarkup: String = requestLabelMarkup(on: arrow, shape)
        let isDrawnOnTop: Bool =
          shape.deliveryOutcome != .delivered || shape.isAltered || !labelMarkup.isEmpty
          || diagram.isLate(arrow)
        let attributes: String =
          " data-message=\"\(arrow.id)\""
          + (writer.isForWebPage ? visibilityAttribute + flightTimesAttribute(arrow) : "")
          + (hasManyLanes && !isDrawnOnTop && !writer.isForWebPage ? " stroke-width=\"0.4\"" : "")
          + (diagram.isFaint(arrow) ? Self.faintAttribute : "")
        drawnArrows.append(
          (
            isDrawnOnTop,
            writer.group(
              colour(of: arrow), attributes: attributes, shape.markup(writer) + labelMarkup)
          ))
      }
    }
    return (drawnArrows.filter { !$0.isDrawnOnTop } + drawnArrows.filter(\.isDrawnOnTop)).map(
      \.markup)
  }

  /// Returns the `data-flight` attribute of a message in flight: its send and arrival times in
  /// milliseconds.
  private func flightTimesAttribute(_ arrow: MessageDiagram.Arrow) -> String {
    arrow.status.arrivalTime.map {
      " data-flight=\"\(arrow.sendTime.microseconds / 1_000) \($0.microseconds / 1_000)\""
    } ?? ""
  }

  private func shape(of arrow: MessageDiagram.Arrow, along flight: HorizontalLayout.Flight)
    -> ArrowShape
  {
    ArrowShape(
      start: Point(x: flight.startX, y: y(arrow.from)),
      end: Point(x: flight.endX, y: y(arrow.to)), deliveryOutcome: ArrowOutcome(arrow),
      requestIndex: diagram.digestIfDisputed(of: arrow).flatMap(diagram.digests.firstIndex) ?? 0,
      progress: writer.isForWebPage
        ? 1 : min(max(arrow.drawnFraction(at: clusterRecording.world.now), 0.2), 0.85))
  }

  /// Returns an arrow's colour.
  ///
  /// The colour normally shows the message's phase. If the message refers to one of several
  /// conflicting requests, it shows which one. A rejected message and a false vote always have
  /// the fault colour.
  private func colour(of arrow: MessageDiagram.Arrow) -> FigureColour {
    if arrow.status.category == .rejected { return .fault }
    if diagram.isFalseVote(arrow, in: clusterRecording.world) { return .fault }
    guard let conflictingDigest = diagram.digestIfDisputed(of: arrow) else {
      return diagram.hasPhaseColour(arrow) ? FigureColour(Role(arrow.message.kind)) : .plain
    }
    return colour(ofRequest: conflictingDigest)
  }

  func colour(ofRequest digest: Digest) -> FigureColour {
    FigureColour(Role(request: clusterRecording.formatter.labelledDigests.firstIndex(of: digest)))
  }

  /// Returns the SVG for a circled letter (A, B, …) that shows which of several conflicting
  /// requests an arrow proposes.
  ///
  /// The result is empty if the arrow is not a conflicting proposal, or is still in flight.
  private func requestLabelMarkup(on arrow: MessageDiagram.Arrow, _ shape: ArrowShape) -> String {
    guard
      let conflictingDigest = diagram.letteredDigest(
        of: arrow, in: clusterRecording.formatter.protocol), shape.deliveryOutcome != .inFlight
    else { return "" }
    let name: String = clusterRecording.formatter.name(of: conflictingDigest)
    let centre: Point = shape.start.moved(towards: shape.end, by: 0.55)
    return writer.ring(at: centre, radius: max(7.5, SVGWriter.width(of: name, size: 11) / 2))
      + writer.text(
        name, at: Point(x: centre.x, y: centre.y + 4), colour(of: arrow), size: 11, isBold: true,
        isCentred: true)
  }
}
