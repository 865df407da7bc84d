package import PBFT

extension MessageDiagram {
  /// A time during which a replica is down.
  package struct Outage: Hashable, Sendable {
    package let node: Principal
    /// The time of the crash; nil if it came before the diagram's first message.
    package let start: Instant?
    var end: Instant?
  }

  /// Returns the part of the replica's line between its last message before an outage and its restart.
  package func span(of outage: Outage, on axis: Axis) -> ClosedRange<Double> {
    guard axis == .phases else {
      return (outage.start.map(position) ?? 0)...(outage.end.map(position) ?? 1)
    }
    var contacts: [(time: Instant, position: Double)] = []
    for arrow in arrows {
      if arrow.from == outage.node {
        let range: ClosedRange<Double> = span(of: arrow, on: axis)
        contacts.append((arrow.sendTime, range.lowerBound + 0.4 / Double(columns.count)))
      } else if arrow.to == outage.node, arrow.status.hasArrived, let time = arrow.arrivalTime {
        contacts.append((time, span(of: arrow, on: axis).upperBound))
      }
    }
    func startOfColumn(at time: Instant) -> Double? {
      columns.lastIndex { $0.firstTime.map { $0 < time } == true }.map {
        span(ofColumn: $0).lowerBound
      }
    }
    let start: Double =
      outage.start.map { crash in
        contacts.filter { $0.time <= crash }.map(\.position).reduce(
          startOfColumn(at: crash) ?? 0, max)
      } ?? 0
    let end: Double =
      outage.end.map { restart in
        contacts.filter { $0.time > restart }.map(\.position).reduce(
          startOfColumn(at: restart).map { $0 + 1 / Double(columns.count) } ?? 1, min)
      } ?? 1
    return start...max(start, end)
  }
}
