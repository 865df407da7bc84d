public import PBFT

/// Replicas that run as two copies.
extension World {
  /// The second copy of a replica, while it has one.
  public func twin(of replica: ReplicaID) -> Replica? { twins[replica.index]?.replica }

  /// Whether a replica runs as two copies.
  public func hasTwin(_ replica: ReplicaID) -> Bool { twins[replica.index] != nil }

  /// Whether messages pass between somebody and a replica, or the second of its two copies.
  public func talks(_ other: Principal, to replica: ReplicaID, isTwin: Bool) -> Bool {
    twins[replica.index]?.talks(other, toSecond: isTwin) ?? true
  }

  /// The copy of a replica that somebody hears: the first, unless only the second talks to it.
  public func copy(of replica: ReplicaID, heardBy other: Principal) -> Replica {
    let first = replicas[replica.index]
    return talks(other, to: replica, isTwin: false) ? first : twin(of: replica) ?? first
  }

  func checkTwin(_ replica: ReplicaID, _ groups: [[Principal]]) throws(CommandError) {
    try check(.replica(replica))
    guard !isCrashed(replica) else {
      throw CommandError(
        "\(replica) has crashed and cannot be copied",
        help: "run `restart \(replica)` first")
    }
    if let twin = twins[replica.index], twin.groups == groups {
      throw CommandError(
        "\(replica) already runs as two copies",
        help: "give different groups, or stop the second copy with `honest \(replica)`")
    }
    guard groups.isEmpty || (groups.count == 2 && groups.allSatisfy { !$0.isEmpty }) else {
      throw CommandError(
        "the two copies need two groups, not \(groups.count(where: { !$0.isEmpty }))",
        help: "write `twin R3 R1 alice | R0 R2`, or `twin R3` to connect both copies to everyone")
    }
    var seen: [Principal] = []
    for member in groups.joined() {
      try check(member)
      guard member != .replica(replica) else {
        throw CommandError(
          "\(replica) cannot be in one of its own groups",
          help: "list only other replicas and clients")
      }
      guard !seen.contains(member) else {
        throw CommandError(
          "\(member) is in two groups",
          help: "leave it out of both groups to connect it to both copies")
      }
      seen.append(member)
    }
  }

  /// From here on there are two of it, equal at this moment in everything, their timers too.
  ///
  /// Messages already on their way reach the first copy. Where there are two copies already, only the groups change.
  mutating func makeTwin(_ replica: ReplicaID, _ groups: [[Principal]]) {
    if twins[replica.index] != nil {
      twins[replica.index]?.groups = groups
      return
    }
    invariantChecker.service.markFaulty(replica, at: now)
    twins[replica.index] = allReplicas.twin(of: replica, groups: groups)
    hasTwins = true
    for alarm in pendingTimers where alarm.owner == .replica(replica) && !alarm.isTwin {
      var copy = alarm
      copy.isTwin = true
      eventQueue.set(twinTimer(replica, alarm.name), copy, due: alarm.due)
    }
  }

  /// The second copy stops, and what is on its way to it is lost.
  mutating func endTwin(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    guard twins[replica.index] != nil else { return }
    for name in TimerName.allCases { eventQueue.cancel(twinTimer(replica, name)) }
    for (place, pending) in eventQueue.all {
      guard case .delivery(let envelope) = pending, envelope.toTwin,
        envelope.to == .replica(replica)
      else { continue }
      eventQueue.removeMessage(at: place)
      emit(envelope.dropEvent(.stopped), &traceEvents)
    }
    twins[replica.index] = nil
    if links.areFaulty { links.endTwin(of: replica) }
    hasTwins = twins.contains { $0 != nil }
  }

  /// The slot of a twin's timer in the event queue, after that of the load.
  @inline(__always)
  func twinTimer(_ replica: ReplicaID, _ name: TimerName) -> Int {
    loadTimer + 1 + replica.index * TimerName.count + Int(name.rawValue)
  }

  /// The copy whose effects are being carried out.
  func acting(_ replica: ReplicaID) -> Replica {
    actsAsTwin ? twins[replica.index]?.replica ?? replicas[replica.index] : replicas[replica.index]
  }

  /// Whether the copy that sends now talks to this principal at all.
  func isHeard(_ from: Principal, by to: Principal) -> Bool {
    guard case .replica(let replica) = from, let twin = twins[replica.index] else { return true }
    return twin.talks(to, toSecond: actsAsTwin)
  }

  /// The copies of the recipient that the sender talks to: not the second, and the second.
  func copies(of to: Principal, hearing from: Principal) -> [Bool] {
    guard case .replica(let replica) = to, let twin = twins[replica.index] else { return [false] }
    return [false, true].filter { twin.talks(from, toSecond: $0) }
  }

  /// A message arrives at the second copy.
  mutating func deliverToTwin(
    _ envelope: Envelope, _ replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    moveClockOfTwin(replica)
    guard
      let finding = twins[replica.index]?.receive(
        envelope.message, over: envelope.from, into: &pendingEffects)
    else { preconditionFailure("a copy for a twin of \(replica) outlived it") }
    actsAsTwin = true
    emit(envelope.receiveEvent(finding), &traceEvents)
    if records.contains(.traceEvents) { recentDeliveries.keep(envelope) }
    applyEffects(of: envelope.to, &traceEvents)
    actsAsTwin = false
  }

  /// A timer of the second copy runs out.
  mutating func fireTwin(
    _ replica: ReplicaID, _ alarm: PendingTimer, _ traceEvents: inout [TraceEvent]
  ) {
    actsAsTwin = true
    emit(.timerFired(alarm.owner, alarm.name), &traceEvents)
    stepTwin(.timer(alarm.name, token: alarm.token), at: replica, &traceEvents)
  }

  /// The second copy, if there is one, takes new settings and acts on them.
  mutating func updateTwin(
    of replica: ReplicaID, to own: Settings, _ traceEvents: inout [TraceEvent]
  ) {
    guard hasTwin(replica), !settings.restores(.secondCopyIgnoringChanges) else { return }
    actsAsTwin = true
    moveClockOfTwin(replica)
    twins[replica.index]?.use(own, into: &pendingEffects)
    applyEffects(of: .replica(replica), &traceEvents)
    actsAsTwin = false
  }

  private mutating func moveClockOfTwin(_ replica: ReplicaID) {
    if !skews.isEmpty, !usesOtherProtocol, !settings.restores(.secondCopyIgnoringChanges) {
      moveClock(of: replica)
    }
  }

  /// The second copy handles an event other than a message.
  mutating func stepTwin(_ event: Event, at replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    actsAsTwin = true
    moveClockOfTwin(replica)
    twins[replica.index]?.step(event, into: &pendingEffects)
    applyEffects(of: .replica(replica), &traceEvents)
    actsAsTwin = false
  }
}
