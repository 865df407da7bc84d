internal import Evidence
internal import PBFT
internal import Simulation

/// The x coordinates of a diagram's arrows, crashes and restarts.
///
/// On each replica's line, a crash or restart lies to the right of everything that the replica sent
/// or received before it, and to the left of everything after it.
struct HorizontalLayout {
  /// A crash or a restart.
  struct Mark {
    let node: Principal
    let health: DiagramSource.Health
    var x: Double = 0
  }

  /// A message, with the steps at which it touches its sender's and its recipient's line.
  struct Flight {
    let arrow: MessageDiagram.Arrow
    let column, endColumn: Int
    /// Where the arrow starts in its first column and ends in its last, from 0 to 1.
    let startInColumn, endInColumn: Double
    let isOvertaken: Bool
    let sendStep: Int
    /// The step at which it reached its recipient, running or crashed; nil if it never did.
    let arrivalStep: Int?
    /// A shift of the start, which separates arrows with the same column, sender and recipient.
    let offset: Double
    var startX: Double = 0
    var endX: Double = 0

    /// Returns the distance of the arrow's start from the left edge of its column.
    func start(inColumnOfWidth width: Double) -> Double {
      let endOfPart: Double = column == endColumn ? endInColumn : 1
      return width * startInColumn + offset * (endOfPart - startInColumn)
    }

    /// Returns the distance of the arrow's end from the left edge of its last column.
    func end(inColumnOfWidth width: Double) -> Double {
      width * endInColumn + (isOvertaken ? HorizontalLayout.overtakenDistance : 0)
    }
  }

  static let lifelineStartX: Double = 84
  private static let plotStartX: Double = lifelineStartX + 14
  /// How far an overtaken arrow ends behind the start of its recipient's own arrows.
  private static let overtakenDistance: Double = 12
  private static let gapWidth: Double = 40
  private static let markSpacing: Double = 20

  /// The diagram's messages, in the order of its arrows.
  private(set) var flights: [Flight] = []
  private(set) var marks: [Mark] = []
  /// The left edge and the phase of each column; empty on a time axis.
  private(set) var columns: [(x: Double, index: Int)] = []
  /// The labelled instants of a time axis.
  private(set) var ticks: [(x: Double, time: Instant)] = []
  private let columnWidth: Double
  /// The width of each of the diagram's columns; a wait is narrower than a phase.
  let widths: [Double]
  private var plotEndX: Double = plotStartX

  var lifelineEndX: Double { marks.reduce(plotEndX + 14) { max($0, $1.x) } }

  init(
    _ recorded: RecordedDiagram, of source: DiagramSource, columnWidth: Double, hasTimeAxis: Bool
  ) {
    self.columnWidth = columnWidth
    widths = recorded.diagram.columns.map { $0.kind == nil ? Self.gapWidth : columnWidth }
    flights = Self.flights(of: recorded)
    for node in recorded.diagram.nodes {
      let history: [DiagramSource.Health] = source.healthHistory(of: node)
      for (before, health) in zip(history, history.dropFirst())
      where before.isCrashed != health.isCrashed
        && (recorded.steps.lowerBound...recorded.lastShownStep).contains(health.step)
      {
        marks.append(Mark(node: node, health: health))
      }
    }
    marks.sort { $0.health.step < $1.health.step }
    if hasTimeAxis {
      placeByTime(recorded.diagram)
    } else if !placeInSingleColumns() {
      placeInRepeatedColumns(recorded.diagram)
    }
  }

  private static func flights(of recorded: RecordedDiagram) -> [Flight] {
    var countsByColumn: [Int: [Link: Int]] = [:]
    return recorded.arrowHistories.map { states in
      let arrow: MessageDiagram.Arrow = states[states.count - 1].arrow
      let (column, link): (Int, Link) = (
        recorded.diagram.column(of: arrow) ?? 0, Link(arrow.from, arrow.to)
      )
      defer { countsByColumn[column, default: [:]][link, default: 0] += 1 }
      return Flight(
        arrow: arrow, column: column, endColumn: recorded.diagram.endColumn(of: arrow) ?? column,
        startInColumn: recorded.diagram.startInColumn(of: arrow),
        endInColumn: recorded.diagram.endInColumn(of: arrow),
        isOvertaken: recorded.diagram.isOvertaken(arrow),
        sendStep: states[0].step,
        arrivalStep: states.first {
          $0.arrow.status.hasArrived || $0.arrow.status == .lost(.crashed)
        }?.step,
        offset: Double((countsByColumn[column]?[link] ?? 0) % 6) * 9)
    }
  }

  /// Returns the number of crashes and restarts up to and including a step.
  private func markCount(upTo step: Int) -> Int { marks.count { $0.health.step <= step } }

  /// Gives each phase one column, as the paper does; returns false if some mark has no true place.
  private mutating func placeInSingleColumns() -> Bool {
    for (index, width) in widths.enumerated() {
      columns.append((plotEndX, index))
      plotEndX += width
    }
    for (index, flight) in flights.enumerated() {
      flights[index].startX = columns[flight.column].x + flight.start(inColumnOfWidth: columnWidth)
      flights[index].endX =
        columns[flight.endColumn].x + flight.end(inColumnOfWidth: widths[flight.endColumn])
    }
    return marks.indices.allSatisfy { placeMark(at: $0) }
  }

  /// Puts a mark between its replica's earlier and later messages; returns false if they overlap.
  private mutating func placeMark(at index: Int) -> Bool {
    let (node, health): (Principal, DiagramSource.Health) = (marks[index].node, marks[index].health)
    let earlierXs: [Double] =
      contacts(with: node).filter { $0.step < health.step }.map(\.x)
      + marks[..<index].filter { $0.node == node }.map(\.x)
      // A replica that catches up must not seem to have taken part from the start.
      + flights.filter { !health.isCrashed && $0.sendStep < health.step }.map(\.startX)
    let leftmost: Double = earlierXs.max().map { $0 + Self.markSpacing } ?? Self.lifelineStartX
    // A message that is lost in a crash leads to nothing, so its arrow can leave its column.
    for (position, flight) in flights.enumerated()
    where health.isCrashed && flight.arrow.to == node && flight.arrow.status == .lost(.crashed)
      && flight.arrivalStep ?? 0 >= health.step
    {
      flights[position].endX = max(flight.endX, leftmost + 3 * Self.markSpacing)
      plotEndX = max(plotEndX, flights[position].endX)
    }
    let rightmost: Double? = contacts(with: node).filter { $0.step >= health.step }.map {
      $0.x - 14
    }.min()
    let isAfterAllMessages: Bool = flights.allSatisfy {
      $0.arrivalStep ?? $0.sendStep < health.step
    }
    marks[index].x =
      health.isCrashed && !isAfterAllMessages ? leftmost : rightmost ?? max(leftmost, plotEndX + 14)
    return leftmost <= rightmost ?? leftmost
  }

  /// Returns when and where messages leave or reach a node's line.
  private func contacts(with node: Principal) -> [(step: Int, x: Double)] {
    flights.filter { $0.arrow.from == node }.map { ($0.sendStep, $0.startX) }
      + flights.filter { $0.arrow.to == node }.compactMap { flight in
        flight.arrivalStep.map { ($0, flight.endX) }
      }
  }

  /// Starts a new run of columns after each crash or restart, with the phases that have messages.
  private mutating func placeInRepeatedColumns(_ diagram: MessageDiagram) {
    let runs: [(start: Int, end: Int)] = flights.map { flight in
      let start: Int = markCount(upTo: flight.sendStep)
      let lastMarkOfRecipient: Int? = marks.lastIndex {
        $0.node == flight.arrow.to && $0.health.step <= flight.arrivalStep ?? flight.sendStep
      }
      return (start, max(start, lastMarkOfRecipient.map { $0 + 1 } ?? 0))
    }
    (columns, plotEndX) = ([], Self.plotStartX)
    for run in 0...marks.count {
      for (column, details) in diagram.columns.enumerated() {
        let starts: [Int] = flights.indices.filter {
          runs[$0].start == run && flights[$0].column == column
        }
        let ends: [Int] = flights.indices.filter {
          runs[$0].end == run && flights[$0].endColumn == column
        }
        let isGap: Bool = details.kind == nil && details.firstStep.map(markCount) == run
        guard isGap || !starts.isEmpty || !ends.isEmpty else { continue }
        columns.append((plotEndX, column))
        for index in starts {
          flights[index].startX = plotEndX + flights[index].start(inColumnOfWidth: columnWidth)
        }
        for index in ends {
          flights[index].endX = plotEndX + flights[index].end(inColumnOfWidth: widths[column])
        }
        plotEndX += widths[column]
      }
      guard run < marks.count else { break }
      marks[run].x = plotEndX + Self.markSpacing
      plotEndX += 2 * Self.markSpacing
    }
  }

  /// Makes x proportional to time, apart from a small gap that orders each mark within its instant.
  private mutating func placeByTime(_ diagram: MessageDiagram) {
    let (width, gap): (Double, Double) = (max(columnWidth * Double(diagram.columns.count), 560), 8)
    func x(_ fraction: Double, afterMarks count: Int) -> Double {
      Self.plotStartX + fraction * width + Double(count) * gap
    }
    for index in marks.indices {
      marks[index].x =
        x(diagram.position(of: marks[index].health.time), afterMarks: index) + gap / 2
      // A mark after the last message stands beyond the end of the axis.
      marks[index].x +=
        Self.markSpacing
        * Double(marks[...index].count { $0.health.time > diagram.timeRange.upperBound })
    }
    for (index, flight) in flights.enumerated() {
      let span: ClosedRange<Double> = diagram.span(of: flight.arrow, on: .time)
      flights[index].startX = x(span.lowerBound, afterMarks: markCount(upTo: flight.sendStep))
      flights[index].endX = x(
        span.upperBound, afterMarks: markCount(upTo: flight.arrivalStep ?? flight.sendStep))
    }
    let (start, end): (Instant, Instant) = (
      diagram.timeRange.lowerBound, diagram.timeRange.upperBound
    )
    ticks = (0...4).map { quarter in
      let time: Instant =
        start + Duration(microseconds: (end.microseconds - start.microseconds) * quarter / 4)
      return (x(Double(quarter) / 4, afterMarks: marks.count { $0.health.time < time }), time)
    }
    plotEndX = x(1, afterMarks: marks.count)
  }
}
