package import PBFT
package import Simulation

extension MessageDiagram {
  /// A time during which a replica is down.
  package struct Outage: Hashable, Sendable {
    package let node: Principal
    /// The crash; nil if it came before the diagram's first message.
    package let start: TraceEvent?
    /// The restart.
    var end: TraceEvent?
  }

  /// Returns the part of the replica's line between its last message before an outage and its restart.
  package func span(of outage: Outage, on axis: Axis) -> ClosedRange<Double> {
    guard axis == .phases else {
      return
        (outage.start.map(\.time).map(position) ?? 0)...(outage.end.map(\.time).map(position) ?? 1)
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
    func startOfColumn(at event: TraceEvent) -> Double? {
      columns.lastIndex { $0.begins(before: event) }.map { span(ofColumn: $0).lowerBound }
    }
    let start: Double =
      outage.start.map { crash in
        contacts.filter { $0.time <= crash.time }.map(\.position).reduce(
          startOfColumn(at: crash) ?? 0, max)
      } ?? 0
    let end: Double =
      outage.end.map { restart in
        contacts.filter { $0.time > restart.time }.map(\.position).reduce(
          startOfColumn(at: restart).map { $0 + 1 / Double(columns.count) } ?? 1, min)
      } ?? 1
    return start...max(start, end)
  }
}

extension MessageDiagram.Column {
  /// A fault at a moment has the time of the event before it, so only their steps order them.
  ///
  /// The time still counts, because a wait has the step that ends it.
  fileprivate func begins(before event: TraceEvent) -> Bool {
    guard let firstTime, let firstStep else { return false }
    return firstTime < event.time || firstStep < event.step
  }
}
