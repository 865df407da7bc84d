public import PBFT

/// Twins: replicas that run as two copies with the same ID and key.
extension World {
  /// The second copy of a replica, while it has one.
  public func twin(of replica: ReplicaID) -> Replica? { twins[replica.index]?.replica }

  /// Whether a replica runs as two copies.
  public func hasTwin(_ replica: ReplicaID) -> Bool { twins[replica.index] != nil }

  /// Whether a participant exchanges messages with a replica or, if `isTwin` is true, with the
  /// replica's twin.
  public func talks(_ other: Principal, to replica: ReplicaID, isTwin: Bool) -> Bool {
    twins[replica.index]?.talks(other, toSecond: isTwin) ?? true
  }

  /// Returns the replica's twin if `other` is connected only to the twin, and otherwise the
  /// original replica.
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

  /// Starts a twin as an exact copy of the replica, including its timers.
  ///
  /// Messages already in flight reach only the original. If the replica already has a twin, only
  /// the groups change.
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

  /// Stops the replica's twin, and drops the in-flight messages addressed to the twin.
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

  /// Returns the event-queue slot of a twin's timer.
  ///
  /// These slots follow the timer of the periodic load.
  @inline(__always)
  func twinTimer(_ replica: ReplicaID, _ name: TimerName) -> Int {
    loadTimer + 1 + replica.index * TimerName.count + Int(name.rawValue)
  }

  /// Returns the replica's twin while the twin's effects are being applied, and otherwise the
  /// original.
  func acting(_ replica: ReplicaID) -> Replica {
    actsAsTwin ? twins[replica.index]?.replica ?? replicas[replica.index] : replicas[replica.index]
  }

  /// Whether the copy of the sender that is currently acting (original or twin) is connected to the
  /// recipient.
  func isHeard(_ from: Principal, by to: Principal) -> Bool {
    guard case .replica(let replica) = from, let twin = twins[replica.index] else { return true }
    return twin.talks(to, toSecond: actsAsTwin)
  }

  /// Returns one flag for each copy of the recipient that the sender reaches: false for the
  /// original and true for the twin.
  func copies(of to: Principal, hearing from: Principal) -> [Bool] {
    guard case .replica(let replica) = to, let twin = twins[replica.index] else { return [false] }
    return [false, true].filter { twin.talks(from, toSecond: $0) }
  }

  /// Delivers a message to the replica's twin, and applies the effects.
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

  /// Fires a timer of the replica's twin.
  mutating func fireTwin(
    _ replica: ReplicaID, _ alarm: PendingTimer, _ traceEvents: inout [TraceEvent]
  ) {
    actsAsTwin = true
    emit(.timerFired(alarm.owner, alarm.name), &traceEvents)
    stepTwin(.timer(alarm.name, token: alarm.token), at: replica, &traceEvents)
  }

  /// Applies new settings to the replica's twin, if it has one.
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

  /// Passes an event other than a message to the replica's twin, and applies the effects.
  mutating func stepTwin(_ event: Event, at replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    actsAsTwin = true
    moveClockOfTwin(replica)
    twins[replica.index]?.step(event, into: &pendingEffects)
    applyEffects(of: .replica(replica), &traceEvents)
    actsAsTwin = false
  }
}
