internal import PBFT
internal import Simulation

/// Turns a selection of messages into a diagram.
extension MessageDiagramLog {
  func layout(of records: [Record], in world: World, isWaiting: Bool) -> RequestColumns {
    let restartSteps: [Int] = crashesAndRestarts.compactMap {
      if case .crash = $0.kind { nil } else { $0.step }
    }
    return RequestColumns(
      records, restartSteps: restartSteps, at: step, in: world, isWaiting: isWaiting)
  }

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
          || arrows.contains { $0.message.replyKind == .tentative }),
      columnsFollowEvents: layout != nil
    )
    diagram.placements =
      layout?.placements ?? placements(of: shownRecords, among: columns, in: subject)
    diagram.lateIDs = layout?.lateIDs ?? []
    orderWithinColumns(shownRecords, in: &diagram)
    diagram.unusedViewChangeIDs = unusedViewChangeIDs(among: shownRecords, in: world)
    diagram.withheld = withheldMessages(beside: shownRecords)
    diagram.outages = outages(since: shownRecords.first?.step ?? step + 1, in: world)
    return diagram
  }

  /// Starts each arrow in the column of its kind, and ends it after what its recipient had sent.
  private func placements(
    of records: [Record], among columns: [Message.Kind], in subject: MessageDiagram.Subject
  ) -> [Int: ClosedRange<Int>] {
    let starts: [Int] = records.map {
      Self.column(of: $0.state(at: step).message, among: columns, in: subject) ?? 0
    }
    // The first step at which each node sent a message in each column.
    var firstSends: [Principal: [Int]] = [:]
    let noSends: [Int] = Array(repeating: .max, count: columns.count)
    for (record, start) in zip(records, starts).reversed() where !subject.isBackgroundTraffic {
      firstSends[record.from, default: noSends][start] = record.step
    }
    var placements: [Int: ClosedRange<Int>] = [:]
    for (record, start) in zip(records, starts) {
      let reached: Int? = record.arrival(by: step).flatMap { arrival in
        firstSends[record.to]?.lastIndex { $0 < arrival.step }
      }
      placements[record.id] = start...max(start, reached ?? 0)
    }
    return placements
  }

  private func orderWithinColumns(_ records: [Record], in diagram: inout MessageDiagram) {
    var starting: [[Record]] = diagram.columns.map { _ in [] }
    var overtaken: [[Record]] = starting
    for record in records {
      guard let placement = diagram.placements[record.id] else { continue }
      starting[placement.lowerBound].append(record)
      let endsInLaterPhase: Bool =
        placement.count > 1 && diagram.columns[placement.upperBound].kind != nil
      guard endsInLaterPhase, record.arrival(by: step) != nil else { continue }
      overtaken[placement.upperBound].append(record)
      diagram.overtakenIDs.insert(record.id)
    }
    // The columns go from left to right, so an arrow's last column decides where it ends.
    for index in diagram.columns.indices {
      let order: ColumnOrder = ColumnOrder(starting[index], overtaken: overtaken[index], at: step)
      diagram.startsInColumn.merge(order.starts) { $1 }
      diagram.endsInColumn.merge(order.ends) { $1 }
    }
  }

  /// Returns the copies that go to backups, and those that the NEW-VIEW was made without (§4.4).
  private func unusedViewChangeIDs(among records: [Record], in world: World) -> Set<Int> {
    var newViews: [View: (step: Int, senders: [ReplicaID])] = [:]
    for record in records.reversed() {
      guard case .newView(let newView) = record.states[0].message else { continue }
      newViews[newView.view] = (record.step, newView.viewChanges.map(\.replica))
    }
    func isUnused(_ record: Record) -> Bool {
      guard case .viewChange(let message) = record.states[0].message else { return false }
      let primary: ReplicaID = world.settings(of: message.view).primary(of: message.view)
      guard record.to == .replica(primary) else { return true }
      guard let newView = newViews[message.view] else { return false }
      let hadArrived: Bool = record.arrival(by: newView.step) != nil
      return !hadArrived || !newView.senders.contains(message.replica)
    }
    return Set(records.filter(isUnused).map(\.id))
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
          outages.append(.init(node: .replica(id), start: event))
        } else if let last = outages.indices.last, outages[last].end == nil {
          outages[last].end = event
        }
      }
      return outages
    }
  }
}
