internal import Simulation
internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Screens

/// One space-time diagram in SVG: a line for each node, and a column for each phase.
///
/// A figure shows the last state of each arrow. The web page gets every state, with the steps at
/// which to show it.
struct DiagramPanel {
  let recorded: RecordedDiagram
  let cluster: RecordedCluster
  /// The nodes that get a lifeline, from top to bottom.
  let lanes: [Principal]
  let writer: SVGWriter
  private let headings: [String]
  private let columnWidth: Double

  /// The x position at which the lifelines begin; node names are drawn to the left of it.
  static let left: Double = 84

  init(
    _ recorded: RecordedDiagram, of cluster: RecordedCluster, lanes: [Principal], writer: SVGWriter
  ) {
    (self.recorded, self.cluster, self.lanes, self.writer) = (recorded, cluster, lanes, writer)
    headings = cluster.formatter.headings(of: recorded.diagram)
    let widest: Double = headings.map { SVGWriter.width(of: $0, size: 13) }.max() ?? 0
    // All-to-all arrows of many replicas need wider columns.
    let minimumWidth: Double = (headings.count > 2 ? 92 : 124) + 9 * Double(max(lanes.count - 7, 0))
    columnWidth = max(widest + 8, minimumWidth).rounded()
  }

  var diagram: MessageDiagram { recorded.diagram }
  var title: String { cluster.formatter.title(of: diagram) }

  /// The distance from the top of the panel to the first lifeline.
  private var top: Double { writer.isForWebPage ? 42 : 76 }
  private var isDense: Bool { lanes.count > 9 }
  private var laneSpacing: Double { isDense ? 36 : 48 }
  var right: Double { x(column: headings.count) + 14 }
  var width: Double { max(right + 22, SVGWriter.width(of: title, size: 15)) }
  var height: Double { top + laneSpacing * Double(lanes.count - 1) + 24 }

  func x(column: Int) -> Double { Self.left + 14 + columnWidth * Double(column) }
  func y(_ node: Principal) -> Double {
    top + laneSpacing * Double(lanes.firstIndex(of: node) ?? 0)
  }
  func column(of arrow: MessageDiagram.Arrow) -> Int { diagram.column(of: arrow.message) ?? 0 }

  /// The panel's SVG elements, in drawing order.
  var markup: [String] {
    (writer.isForWebPage ? [] : caption) + columns + laneMarkup + arrows + crashMarkup
  }

  private var caption: [String] {
    let times: [Instant] = diagram.arrows.flatMap {
      [$0.sendTime, $0.status.category.isPending ? $0.sendTime : $0.arrival ?? $0.sendTime]
    }
    let period: String = "\(times.min()?.rounded ?? "") to \(times.max()?.rounded ?? "") s"
    let requestLabels: [String] = diagram.digests.map(cluster.formatter.name)
    let requests: String =
      requestLabels.count > 1
      ? "\(requestLabels.joined(separator: " conflicts with ")), "
      : requestLabels.map { "request \($0), " }.joined()
    return [
      writer.text(title, at: Point(x: 0, y: 15), size: 15, isBold: true),
      writer.text(requests + period, at: Point(x: 0, y: 31), .quiet, size: 11),
    ]
  }

  private var columns: [String] {
    let borders: [String] = (0...headings.count).map {
      "M\(Point(x: x(column: $0), y: top - 18).text)V\((height - 10).svgText)"
    }
    let path: String =
      "<path d=\"\(borders.joined())\" stroke-width=\"0.5\" stroke-dasharray=\"2 3\"/>"
    return [writer.group(.quiet, path)]
      + headings.indices.map { index in
        writer.text(
          headings[index], at: Point(x: x(column: index) + columnWidth / 2, y: top - 24),
          diagram.digests.count > 1 ? .plain : FigureColour(Role(diagram.columns[index])),
          isBold: true,
          isCentred: true)
      }
  }

  private var arrows: [String] {
    var copies: [[Int]: Int] = [:]
    var drawn: [(isMarked: Bool, markup: String)] = []
    for track in recorded.tracks {
      // Arrows with the same column, sender and recipient start side by side, so that each can be
      // seen.
      let last: MessageDiagram.Arrow = track[track.count - 1].arrow
      let path: [Int] = [column(of: last), Int(y(last.from)), Int(y(last.to))]
      let offset: Double = Double(copies[path, default: 0] % 6) * 9
      copies[path, default: 0] += 1
      for index in writer.isForWebPage ? track.indices : track.indices.suffix(1) {
        let arrow: MessageDiagram.Arrow = track[index].arrow
        var shape: ArrowShape = shape(of: arrow, offset: offset)
        shape.isAltered = arrow.message != track[0].arrow.message
        let steps: String = SVGWriter.visibilityAttribute(
          from: track[index].step, until: index + 1 < track.count ? track[index + 1].step : nil)
        let labelMarkup: String = requestLabel(on: arrow, shape)
        let isMarked: Bool = shape.ending != .delivered || shape.isAltered || !labelMarkup.isEmpty
        let attributes: String =
          " data-message=\"\(arrow.id)\""
          + (writer.isForWebPage ? steps + flightAttribute(arrow) : "")
          + (isDense && !isMarked && !writer.isForWebPage ? " stroke-width=\"0.4\"" : "")
        drawn.append(
          (
            isMarked,
            writer.group(
              colour(of: arrow), attributes: attributes, shape.markup(writer) + labelMarkup)
          ))
      }
    }
    return (drawn.filter { !$0.isMarked } + drawn.filter(\.isMarked)).map(\.markup)
  }

  /// Returns the `data-flight` attribute of a message in flight: its send and arrival times in
  /// milliseconds.
  private func flightAttribute(_ arrow: MessageDiagram.Arrow) -> String {
    arrow.status.arrivalTime.map {
      " data-flight=\"\(arrow.sendTime.microseconds / 1_000) \($0.microseconds / 1_000)\""
    } ?? ""
  }

  private func shape(of arrow: MessageDiagram.Arrow, offset: Double) -> ArrowShape {
    let column: Int = column(of: arrow)
    return ArrowShape(
      start: Point(x: x(column: column) + offset, y: y(arrow.from)),
      end: Point(x: x(column: column + 1), y: y(arrow.to)), ending: ArrowEnding(arrow),
      conflictIndex: diagram.competingDigest(of: arrow).flatMap(diagram.digests.firstIndex) ?? 0,
      progress: writer.isForWebPage ? 1 : min(max(arrow.extent(at: cluster.world.now), 0.2), 0.85))
  }

  /// Returns an arrow's colour, which identifies the request if requests conflict, and otherwise
  /// the phase.
  private func colour(of arrow: MessageDiagram.Arrow) -> FigureColour {
    if arrow.status.category == .rejected { return .fault }
    guard let conflictingDigest = diagram.competingDigest(of: arrow) else {
      return FigureColour(Role(arrow.message.kind))
    }
    return FigureColour(Role(request: cluster.formatter.digests.firstIndex(of: conflictingDigest)))
  }

  /// Returns the SVG for the circled letter (A, B, …) that identifies the request of a conflicting
  /// proposal.
  ///
  /// The result is empty for any other arrow.
  private func requestLabel(on arrow: MessageDiagram.Arrow, _ shape: ArrowShape) -> String {
    guard let conflictingDigest = diagram.competingDigest(of: arrow), shape.ending != .inFlight,
      arrow.message.kind.role(in: cluster.formatter.protocol) == .propose
    else { return "" }
    let name: String = cluster.formatter.name(of: conflictingDigest)
    let centre: Point = shape.start.moved(towards: shape.end, by: 0.55)
    return writer.ring(at: centre, radius: max(7.5, SVGWriter.width(of: name, size: 11) / 2))
      + writer.text(
        name, at: Point(x: centre.x, y: centre.y + 4), colour(of: arrow), size: 11, isBold: true,
        isCentred: true)
  }
}
