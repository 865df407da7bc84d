package import PBFT

/// Processing pending events and applying their effects.
extension World {
  /// Takes the next event from the queue and processes it.
  ///
  /// Returns false if no event is scheduled.
  mutating func processNextEvent(_ traceEvents: inout [TraceEvent]) -> Bool {
    guard let (due, slot) = eventQueue.next() else { return false }
    now = max(now, due)
    step += 1
    if eventQueue.isMessageSlot(slot) {
      deliver(eventQueue.takeNextMessage(at: slot), &traceEvents)
    } else {
      process(eventQueue.takeNextTimer(at: slot), &traceEvents)
    }
    return true
  }

  /// Processes an event that has already been taken from the queue.
  mutating func process(_ event: PendingEvent?, _ traceEvents: inout [TraceEvent]) {
    switch event {
    case .delivery(let envelope): deliver(envelope, &traceEvents)
    case .alarm(let timer):
      if timer.isTwin, case .replica(let replica) = timer.owner {
        return fireTwinTimer(replica, timer, &traceEvents)
      }
      fireTimer(timer.owner, timer.name, token: timer.token, &traceEvents)
    case .load: submitNextLoadRequest(&traceEvents)
    case nil: break
    }
  }

  mutating func deliver(_ envelope: Envelope, _ traceEvents: inout [TraceEvent]) {
    if case .replica(let replica) = envelope.to, crashedFlags[replica.index] {
      emit(envelope.makeDropEvent(.crashed), &traceEvents)
      return
    }
    if envelope.toTwin, case .replica(let replica) = envelope.to {
      return deliverToTwin(envelope, replica, &traceEvents)
    }
    let result: RuleResult
    switch envelope.to {
    case .replica(let replica):
      if usesNonPBFTProtocol {
        result = nodes[replica.index].node.receive(
          envelope.message, over: envelope.from, into: &pendingEffects)
      } else {
        if !clockSkews.isEmpty { updateClock(of: replica) }
        result = replicas[replica.index].receive(
          envelope.message, over: envelope.from, into: &pendingEffects)
      }
    case .client(let client):
      result = clients[client.index].receive(envelope.message, into: &pendingEffects)
    }
    if recordingOptions.contains(.traceEvents) {
      emit(envelope.makeReceiveEvent(result), &traceEvents)
      recentDeliveries.append(envelope)
      if result.verdict == .refused, case .replica(let replica) = envelope.to {
        runRecord.rulesCausingRejection[replica.index].insert(result.rule)
      }
    }
    if recordingOptions.contains(.invariants), !usesNonPBFTProtocol,
      case .replica(let replica) = envelope.to
    {
      checkWatermarkInvariant(envelope.message, result, replica, &traceEvents)
    }
    applyEffects(of: envelope.to, &traceEvents)
    if byzantineMask != 0, case .replica(let replica) = envelope.to, misbehaves(replica) {
      sendByzantineResponses(to: envelope.message, replica, &traceEvents)
    }
  }

  mutating func fireTimer(
    _ owner: Principal, _ name: TimerName, token: Int, _ traceEvents: inout [TraceEvent]
  ) {
    emit(.timerFired(owner, name), &traceEvents)
    switch owner {
    case .replica(let replica): step(.timer(name, token: token), at: replica)
    case .client(let client):
      clients[client.index].step(.timer(name, token: token), into: &pendingEffects)
    }
    applyEffects(of: owner, &traceEvents)
  }

  /// Applies the effects (messages, disk writes, timers) that a replica or client has produced.
  ///
  /// A Byzantine replica then also sends its malicious messages, unless the effects came from its
  /// twin (a second running copy of the replica).
  @inline(__always)
  mutating func applyEffects(of owner: Principal, _ traceEvents: inout [TraceEvent]) {
    if !pendingEffects.isEmpty { drainPendingEffects(of: owner, &traceEvents) }
    if byzantineMask != 0, !isApplyingTwinEffects, case .replica(let replica) = owner,
      misbehaves(replica)
    {
      sendAdversaryMessages(of: replica, &traceEvents)
    }
  }

  @inline(never)
  private mutating func drainPendingEffects(of owner: Principal, _ traceEvents: inout [TraceEvent])
  {
    // Borrow the `pendingEffects` array and swap it back afterwards, so that its memory is reused.
    var effects: [Effect] = []
    swap(&effects, &pendingEffects)
    // Reverse the array and take the effects from its end. This keeps their order and avoids the
    // copy of each effect that a `for` loop would make.
    if effects.count > 1 { effects.reverseWithoutCopying() }
    while !effects.isEmpty { applyEffect(effects.removeLast(), of: owner, &traceEvents) }
    swap(&effects, &pendingEffects)
  }

  private mutating func applyEffect(
    _ effect: Effect, of owner: Principal, _ traceEvents: inout [TraceEvent]
  ) {
    switch effect {
    case .broadcast(let message):
      checkRestartConsistency(message, of: owner, &traceEvents)
      if case .viewChange(let viewChange) = message, !isApplyingTwinEffects {
        runRecord.lastViewChanges[viewChange.replica.index] = viewChange
      }
      if configuration.maxPrepareDelay > .seconds(0), message.kind == .prepare {
        extraPrepareDelay = randomStreams.prepareMessageDelays.integer(
          below: configuration.maxPrepareDelay.microseconds + 1)
      }
      broadcast(message, from: owner, &traceEvents)
      extraPrepareDelay = 0
      if case .checkpoint(let checkpoint) = message, recordingOptions.contains(.invariants) {
        reportViolations(
          invariantChecker.serviceChecker.recordCheckpoint(
            checkpoint.sequence, checkpoint.digest, checkpoint.replica),
          at: owner,
          &traceEvents)
      }
    case .send(let message, let to):
      checkRestartConsistency(message, of: owner, &traceEvents)
      send(message, from: owner, to: to, &traceEvents)
    case .write(let record):
      if case .replica(let replica) = owner { write(record, by: replica, &traceEvents) }
    case .setTimer(let name, let token, let duration):
      scheduleTimer(owner, name, token: token, after: duration, &traceEvents)
    case .stopTimer(let name):
      eventQueue.cancelTimer(timerSlot(owner, name))
      emit(.timerStopped(owner, name), &traceEvents)
    case .observed(.epoch(let members)):
      beginEpoch(members, by: owner)
      if !recordingOptions.isEmpty { handleObservation(.epoch(members), of: owner, &traceEvents) }
    case .observed(let observation):
      if usesNonPBFTProtocol { recordRecovery(observation, of: owner) }
      if !recordingOptions.isEmpty { handleObservation(observation, of: owner, &traceEvents) }
    }
  }

  /// Updates the simulation's record of the membership as soon as any correct replica completes a
  /// reconfiguration.
  private mutating func beginEpoch(_ members: Membership, by owner: Principal) {
    guard case .replica(let replica) = owner, !isFaulty(replica), !isApplyingTwinEffects,
      members.epoch > settings.members.epoch
    else { return }
    for _ in settings.members.epoch..<members.epoch { invariantChecker.recordEpochStart(at: step) }
    settings.adopt(members)
  }

  /// Tells the invariant checker that a replica has recovered, if `observation` shows the replica
  /// active in a view.
  ///
  /// A replica that has lost its state counts as crashed until its recovery completes (Viewstamped
  /// Replication Revisited, §4.3).
  private mutating func recordRecovery(_ observation: PBFT.Observation, of owner: Principal) {
    guard case .view(_, active: true, _) = observation, case .replica(let replica) = owner else {
      return
    }
    invariantChecker.serviceChecker.recordRestart(of: replica, at: now)
  }

  /// Returns the reading of a replica's clock in milliseconds: the simulated time plus its skew.
  ///
  /// The cluster must have the setting `clock`.
  @inline(__always)
  package func clock(of replica: ReplicaID, at time: Instant) -> Int {
    time.microseconds / 1_000 + clockSkews[replica.index]
  }

  @inline(__always)
  mutating func updateClock(of replica: ReplicaID) {
    let clock: Int = clock(of: replica, at: now)
    replicas[replica.index].clock = clock
    twins[replica.index]?.replica?.clock = clock
  }

  // MARK: Timers

  /// Returns the index at which the event queue stores a replica's or client's timer.
  ///
  /// This method is inlined because it runs often, and each call would otherwise copy the whole
  /// `World`.
  @inline(__always)
  func timerSlot(_ owner: Principal, _ name: TimerName) -> Int {
    if isApplyingTwinEffects, case .replica(let replica) = owner {
      return twinTimerSlot(replica, name)
    }
    return links.index(of: owner) * TimerName.count + Int(name.rawValue)
  }

  /// The event queue's slot for the timer that generates periodic client requests.
  var workloadTimerSlot: Int { links.endpointCount * TimerName.count }

  private mutating func scheduleTimer(
    _ owner: Principal, _ name: TimerName, token: Int, after duration: Duration,
    _ traceEvents: inout [TraceEvent]
  ) {
    var duration = duration
    if case .client(let client) = owner, let fault = clientFaults[client.index] {
      duration = fault.retryTimeout(duration)
    }
    // Add jitter of up to `timerJitterPercent` percent (5 by default), drawn from a separate random
    // stream.
    let maxJitter =
      duration.microseconds / 100 * configuration.timerJitterPercent
      + duration.microseconds % 100 * configuration.timerJitterPercent / 100
    let jitter = randomStreams.timerJitter.integer(below: maxJitter + 1)
    let expiryTime = now + Duration(microseconds: duration.microseconds + jitter)
    eventQueue.setTimer(
      timerSlot(owner, name),
      PendingTimer(
        owner: owner, name: name, due: expiryTime, token: token, isTwin: isApplyingTwinEffects),
      due: expiryTime)
    emit(.timerSet(owner, name, for: expiryTime), &traceEvents)
  }
}

extension [Effect] {
  /// Reverses the array by swapping elements in place, which avoids the copy and release of each
  /// element that `reverse()` performs.
  fileprivate mutating func reverseWithoutCopying() {
    withUnsafeMutableBufferPointer { effects in
      for index in 0..<effects.count / 2 { effects.swapAt(index, effects.count - 1 - index) }
    }
  }
}
