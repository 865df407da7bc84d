internal import PBFT
internal import Simulation

/// Turns a selection of messages into a diagram.
extension MessageDiagramLog {
  /// Without a `layout`, the diagram has one column for each kind of message.
  func diagram(
    of subject: MessageDiagram.Subject, _ shownRecords: [Record], _ layout: RequestColumns? = nil,
    in world: World
  ) -> MessageDiagram {
    let arrows: [MessageDiagram.Arrow] = shownRecords.map { $0.arrow(in: $0.state(at: step)) }
    var columns: [Message.Kind] = subject.columns(for: arrows.map(\.message), under: world.settings)
    var digests: [Digest] = []
    for message in arrows.map(\.message) {
      if !columns.contains(message.kind), message.replyKind != .tentative {
        columns.append(message.kind)
      }
      if subject.isBackgroundTraffic { continue }
      if let digest = message.requestDigest, !digests.contains(digest) { digests.append(digest) }
    }
    // The diagram draws every digest after the first as a conflicting request. A digest that all
    // recipients rejected should not come first, so move it to the end.
    let rejectedDigests: [Digest] =
      digests.count < 2
      ? []
      : digests.filter { digest in
        arrows.allSatisfy { $0.message.requestDigest != digest || $0.status.category == .rejected }
      }
    digests = digests.filter { !rejectedDigests.contains($0) } + rejectedDigests
    let clients: [Principal] = world.clients.map { Principal.client($0.id) }.filter { client in
      arrows.contains { $0.from == client || $0.to == client }
    }
    let latency: Duration = max(world.configuration.mostLatency, Duration(microseconds: 1))
    let start: Instant = arrows.first?.sendTime ?? world.now
    // The time axis starts out long enough for a fault-free run, so that its scale seldom changes.
    let faultFreeEndTime: Instant =
      start + Duration(microseconds: latency.microseconds * columns.count)
    let end: Instant = arrows.reduce(faultFreeEndTime) {
      max($0, $1.arrivalTime ?? $1.sendTime + latency)
    }
    var diagram: MessageDiagram = MessageDiagram(
      depictedPart: subject, nodes: clients + world.machines.map(Principal.replica),
      columns: layout?.columns ?? columns.map { MessageDiagram.Column(content: .messages($0)) },
      arrows: arrows, digests: digests, timeRange: start...end, assumedLatency: latency,
      hasRepliesInCommitColumn: world.settings.executesTentatively && !subject.isBackgroundTraffic

        && (!columns.suffix(from: columns.firstIndex(of: .commit) ?? 0).contains(.reply)
          || arrows.contains { $0.message.replyKind == .tentative })
    )
    var recordsByColumn: [[Record]] = diagram.columns.map { _ in [] }
    for (record, arrow) in zip(shownRecords, arrows) {
      let column: Int = Self.column(of: arrow.message, among: columns, in: subject) ?? 0
      let placement: ClosedRange<Int> = layout?.placements[record.id] ?? column...column
      diagram.placements[record.id] = placement
      recordsByColumn[placement.lowerBound].append(record)
    }
    for records in recordsByColumn {
      diagram.columnParts.merge(ColumnOrder(records, at: step).parts) { $1 }
    }
    diagram.withheld = withheldMessages(beside: shownRecords)
    diagram.outages = outages(since: shownRecords.first?.step ?? step + 1, in: world)
    return diagram
  }

  private static func column(
    of message: Message, among columns: [Message.Kind], in subject: MessageDiagram.Subject
  ) -> Int? {
    switch subject.isBackgroundTraffic ? nil : message.replyKind {
    case .read: columns.firstIndex(of: .reply)
    case .tentative: columns.firstIndex(of: .commit)
    case .committed: columns.lastIndex(of: .reply)
    case nil: columns.firstIndex(of: message.kind)
    }
  }

  private func withheldMessages(beside records: [Record]) -> [MessageDiagram.Withheld] {
    guard !withheld.isEmpty else { return [] }
    return records.compactMap(\.diagramSubject).uniqued().flatMap { subject in
      withheld[subject, default: []].filter { $0.step <= step }.compactMap { _, node, kind in
        let alike: [Record] = records.filter {
          $0.states[0].message.kind == kind && $0.diagramSubject == subject
        }
        // A backup relays a request at any time, so a missing relay belongs in no column.
        guard kind != .request, let first = alike.first, !alike.contains(where: { $0.from == node })
        else {
          return nil
        }
        return MessageDiagram.Withheld(node: node, besideArrow: first.id)
      }
    }
  }

  private func outages(since firstStep: Int, in world: World) -> [MessageDiagram.Outage] {
    world.machines.flatMap { id in
      let events: [TraceEvent] = crashesAndRestarts.filter {
        $0.step >= firstStep && $0.step <= step && $0.kind.participant == .replica(id)
      }
      let wasDown: Bool = events.first.map { $0.kind != .crash(id) } ?? world.isCrashed(id)
      var outages: [MessageDiagram.Outage] = wasDown ? [.init(node: .replica(id), start: nil)] : []
      for event in events {
        if event.kind == .crash(id) {
          outages.append(.init(node: .replica(id), start: event.time))
        } else if let last = outages.indices.last, outages[last].end == nil {
          outages[last].end = event.time
        }
      }
      return outages
    }
  }
}
