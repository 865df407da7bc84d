public import PBFT

/// Twins: replicas that run as two copies with the same ID and key.
extension World {
  /// Returns the second copy (the twin) of a Byzantine PBFT replica that runs as two copies; nil
  /// for any other replica.
  public func twin(of replica: ReplicaID) -> Replica? { twins[replica.index]?.replica }

  /// Whether a replica runs as two copies.
  public func hasTwin(_ replica: ReplicaID) -> Bool { twins[replica.index] != nil }

  /// Returns whether a participant is connected to a replica, ignoring network faults.
  ///
  /// An ordinary replica is connected to everyone. A Byzantine replica can run as two instances,
  /// each with its own peers. Pass true for `isTwin` to ask about the second instance.
  public func isConnected(_ participant: Principal, to replica: ReplicaID, isTwin: Bool) -> Bool {
    twins[replica.index]?.isConnected(participant, toSecondCopy: isTwin) ?? true
  }

  /// Returns the instance of a PBFT replica that the participant is connected to.
  ///
  /// A Byzantine replica can run as two instances. If the participant is connected to both, the
  /// result is the original instance.
  public func instance(of replica: ReplicaID, connectedTo participant: Principal) -> Replica {
    let original = replicas[replica.index]
    return isConnected(participant, to: replica, isTwin: false)
      ? original : twin(of: replica) ?? original
  }

  func validateTwinCommand(_ replica: ReplicaID, _ groups: [[Principal]]) throws(CommandError) {
    try check(.replica(replica))
    guard !isCrashed(replica) else {
      throw CommandError(
        "\(replica) has crashed and cannot be copied",
        help: "run `restart \(replica)` first")
    }
    if let twin = twins[replica.index], twin.peerGroups == groups {
      throw CommandError(
        "\(replica) already runs as two copies",
        help: "give different groups, or stop the second copy with `honest \(replica)`")
    }
    guard groups.isEmpty || (groups.count == 2 && groups.allSatisfy { !$0.isEmpty }) else {
      throw CommandError(
        "the two copies need two groups, not \(groups.count(where: { !$0.isEmpty }))",
        help: "write `twin R3 R1 alice | R0 R2`, or `twin R3` to connect both copies to everyone")
    }
    var seenMembers: [Principal] = []
    for member in groups.joined() {
      try check(member)
      guard member != .replica(replica) else {
        throw CommandError(
          "\(replica) cannot be in one of its own groups",
          help: "list only other replicas and clients")
      }
      guard !seenMembers.contains(member) else {
        throw CommandError(
          "\(member) is in two groups",
          help: "leave it out of both groups to connect it to both copies")
      }
      seenMembers.append(member)
    }
  }

  /// Starts a second instance of the replica (its twin) with the same state and timers.
  ///
  /// `groups` lists the peers of each instance; a participant in neither group is connected to
  /// both. Messages already in flight reach only the original. If the twin already exists, only its
  /// groups are updated.
  mutating func makeTwin(_ replica: ReplicaID, _ groups: [[Principal]]) {
    if twins[replica.index] != nil {
      twins[replica.index]?.peerGroups = groups
      return
    }
    invariantChecker.serviceChecker.markFaulty(replica, at: now)
    twins[replica.index] = allReplicas.makeTwin(of: replica, groups: groups)
    hasTwins = true
    for pendingTimer in pendingTimers
    where pendingTimer.owner == .replica(replica) && !pendingTimer.isTwin {
      var twinTimer = pendingTimer
      twinTimer.isTwin = true
      eventQueue.setTimer(
        twinTimerSlot(replica, pendingTimer.name), twinTimer, due: pendingTimer.due)
    }
  }

  /// Stops the replica's second instance (its twin), and drops the in-flight messages addressed to
  /// that instance.
  mutating func stopTwin(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    guard twins[replica.index] != nil else { return }
    for name in TimerName.allCases { eventQueue.cancelTimer(twinTimerSlot(replica, name)) }
    for (slot, pending) in eventQueue.allEvents {
      guard case .delivery(let envelope) = pending, envelope.toTwin,
        envelope.to == .replica(replica)
      else { continue }
      eventQueue.removeMessage(at: slot)
      emit(envelope.makeDropEvent(.stopped), &traceEvents)
    }
    twins[replica.index] = nil
    if links.hasFaults { links.resetLinksOfSecondCopy(of: replica) }
    hasTwins = twins.contains { $0 != nil }
  }

  /// Returns the index in `eventQueue` that is reserved for a timer of the replica's second
  /// instance (its twin).
  @inline(__always)
  func twinTimerSlot(_ replica: ReplicaID, _ name: TimerName) -> Int {
    workloadTimerSlot + 1 + replica.index * TimerName.count + Int(name.rawValue)
  }

  /// Returns the replica's second instance (its twin) while that instance is handling an event, and
  /// otherwise the original.
  func currentInstance(of replica: ReplicaID) -> Replica {
    isApplyingTwinEffects
      ? twins[replica.index]?.replica ?? replicas[replica.index] : replicas[replica.index]
  }

  /// Returns whether the sender may send to the recipient, ignoring network faults.
  ///
  /// An ordinary sender may send to anyone. If a Byzantine sender runs as two instances, the
  /// recipient must be a peer of the instance that is handling the current event.
  func currentInstanceCanSend(from: Principal, to: Principal) -> Bool {
    guard case .replica(let replica) = from, let twin = twins[replica.index] else { return true }
    return twin.isConnected(to, toSecondCopy: isApplyingTwinEffects)
  }

  /// Returns which instances of the recipient get a message: false stands for the original, and
  /// true for its second instance (its twin).
  ///
  /// Without a twin, the result is `[false]`. With one, each instance that is connected to the
  /// sender gets a copy.
  func twinDeliveryFlags(to: Principal, from: Principal) -> [Bool] {
    guard case .replica(let replica) = to, let twin = twins[replica.index] else { return [false] }
    return [false, true].filter { twin.isConnected(from, toSecondCopy: $0) }
  }

  /// Delivers a message to the replica's second instance (its twin), and applies the resulting
  /// effects.
  mutating func deliverToTwin(
    _ envelope: Envelope, _ replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    updateTwinClock(replica)
    guard
      let result = twins[replica.index]?.receive(
        envelope.message, over: envelope.from, into: &pendingEffects)
    else { preconditionFailure("a copy for a twin of \(replica) outlived it") }
    isApplyingTwinEffects = true
    emit(envelope.makeReceiveEvent(result), &traceEvents)
    if recordingOptions.contains(.traceEvents) { recentDeliveries.append(envelope) }
    applyEffects(of: envelope.to, &traceEvents)
    isApplyingTwinEffects = false
  }

  /// Fires a timer of the replica's second instance (its twin).
  mutating func fireTwinTimer(
    _ replica: ReplicaID, _ pendingTimer: PendingTimer, _ traceEvents: inout [TraceEvent]
  ) {
    isApplyingTwinEffects = true
    emit(.timerFired(pendingTimer.owner, pendingTimer.name), &traceEvents)
    handleTwinEvent(.timer(pendingTimer.name, token: pendingTimer.token), at: replica, &traceEvents)
  }

  /// Applies new settings to the replica's second instance (its twin), if it has one.
  ///
  /// Does nothing when the simulation reproduces an older release, in which twins ignored such
  /// changes.
  mutating func updateTwinSettings(
    of replica: ReplicaID, to newSettings: Settings, _ traceEvents: inout [TraceEvent]
  ) {
    guard hasTwin(replica), !settings.emulates(.notUpdatingSecondInstance) else { return }
    isApplyingTwinEffects = true
    updateTwinClock(replica)
    twins[replica.index]?.applySettings(newSettings, into: &pendingEffects)
    applyEffects(of: .replica(replica), &traceEvents)
    isApplyingTwinEffects = false
  }

  private mutating func updateTwinClock(_ replica: ReplicaID) {
    if !clockSkews.isEmpty, !usesNonPBFTProtocol, !settings.emulates(.notUpdatingSecondInstance) {
      updateClock(of: replica)
    }
  }

  /// Passes an event other than a message to the replica's second instance (its twin), and applies
  /// the resulting effects.
  mutating func handleTwinEvent(
    _ event: Event, at replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    isApplyingTwinEffects = true
    updateTwinClock(replica)
    twins[replica.index]?.step(event, into: &pendingEffects)
    applyEffects(of: .replica(replica), &traceEvents)
    isApplyingTwinEffects = false
  }
}
