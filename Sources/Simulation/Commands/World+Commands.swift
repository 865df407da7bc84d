public import PBFT

/// Performs the commands that run the simulation, submit requests and inject faults.
extension World {
  /// The limit on simulated time for a `run until` that has no `within` clause.
  public static let defaultRunTimeLimit = Duration.seconds(600)
  /// The limit on the number of events for a `run until` that has no `within` clause.
  public static let defaultRunEventLimit = 100_000

  /// Performs a command and returns the resulting trace events.
  ///
  /// - Throws: `CommandError`, often with a suggested remedy, in cases such as the following. Of
  ///   these, only the last changes the simulation.
  ///   - The command names a replica, client, message or digest that does not exist.
  ///   - The command acts on a message that is already delivered, other than to duplicate it.
  ///   - The command is redundant: it crashes a crashed replica, holds a held message or disables a
  ///     disabled rule.
  ///   - The command rewrites a field of an honest replica's message. The network can only delay,
  ///     lose or corrupt that message.
  ///   - A value is out of range, such as a delay of more than an hour.
  ///   - ``Command/step`` finds no pending event.
  ///   - The condition of ``Command/runUntil(_:within:)`` does not become true in time.
  public mutating func perform(_ command: Command) throws(CommandError) -> [TraceEvent] {
    var traceEvents: [TraceEvent] = []
    switch command {
    case .run(let duration):
      let end = now + duration
      while let due = nextDueTime, due <= end { _ = processNextEvent(&traceEvents) }
      wait(until: end)
    case .runUntil(let condition, let limit):
      try validate(condition)
      let end = now + (limit ?? Self.defaultRunTimeLimit)
      let stepLimit = limit == nil ? step + Self.defaultRunEventLimit : .max
      var sentMessageCounts = SentMessageCounts()
      while !holds(condition, &sentMessageCounts) {
        if step >= stepLimit { throw Self.tooManyEventsError }
        guard let due = nextDueTime, due <= end else {
          throw Self.timeoutError(nextDueTime == nil, limit ?? Self.defaultRunTimeLimit)
        }
        _ = processNextEvent(&traceEvents)
      }
    default:
      for singleCommand in try expand(command) {
        try performSingleStep(singleCommand, &traceEvents)
      }
    }
    return traceEvents
  }

  static let tooManyEventsError = CommandError(
    "the condition did not become true within \(defaultRunEventLimit) events",
    help: "use `within` to allow more time")

  static func timeoutError(_ isIdle: Bool, _ limit: Duration) -> CommandError {
    isIdle
      ? CommandError(
        "the condition is false and no events are pending",
        help: "send a request, fire a timer or heal a link to continue")
      : CommandError(
        "the condition did not become true within \(limit.textInLargestUnit) of simulated time",
        help: "use `within` to allow more time")
  }

  /// The time of the next event; nil if none is scheduled.
  var nextDueTime: Instant? { mutating get { eventQueue.next()?.due } }

  /// Advances the clock to `instant` without processing any event.
  package mutating func wait(until instant: Instant) { now = max(now, instant) }

  /// Performs a command that takes exactly one simulation step.
  mutating func performSingleStep(
    _ command: Command, _ traceEvents: inout [TraceEvent]
  ) throws(CommandError) {
    if case .step = command {
      guard processNextEvent(&traceEvents) else {
        throw CommandError(
          "no events are pending", help: "submit a request, release a message or fire a timer")
      }
      return
    }
    try check(command)
    step += 1
    emit(.command(command), &traceEvents)
    applyCommand(command, &traceEvents)
  }

  /// Applies a command that has been validated.
  private mutating func applyCommand(_ command: Command, _ traceEvents: inout [TraceEvent]) {
    switch command {
    case .step, .run, .runUntil, .advance, .endView: break
    case .among(let protocols, let wrappedCommand):
      if protocols.contains(settings.protocol) { applyCommand(wrappedCommand, &traceEvents) }
    case .deliver, .drop, .duplicate, .hold, .release, .alter, .each, .ifAny:
      performMessageCommand(command, &traceEvents)
    case .request(let client, let operation): submit(operation, by: client, &traceEvents)
    case .load(let interval): setRequestInterval(interval)
    case .crash(let replica): crash(replica, &traceEvents)
    case .restart(let replica): restart(replica, &traceEvents)
    case .restartEmpty(let replica): restartWithEmptyDisk(replica, &traceEvents)
    case .corruptState(let replica): corruptState(of: replica, &traceEvents)
    case .fire(let timerOwner, let timerName): fireTimerNow(timerOwner, timerName, &traceEvents)
    case .spreadTimers(let gap): spreadTimers(by: gap, &traceEvents)
    case .delay, .jitter, .holdLink, .cut, .lose, .duplicateLink, .heal, .partition, .timeout:
      performNetworkCommand(command, &traceEvents)
    case .rule(let rule, let isOn): setRule(rule, isOn: isOn, command, &traceEvents)
    case .silence(let replica):
      injectByzantineFault(replica, .silence, command, &traceEvents)
    case .equivocate(let replica, let plan):
      injectByzantineFault(replica, .equivocation(plan), command, &traceEvents)
    case .misbehave(let replica, let fault):
      injectByzantineFault(replica, .misconduct(fault), command, &traceEvents)
    case .twin(let replica, let groups):
      makeTwin(replica, groups)
      emit(.fault(command), &traceEvents)
    case .honest(let replica):
      stopTwin(replica, &traceEvents)
      removeFaults(replica)
      emit(.fault(command), &traceEvents)
    case .misbehaveClient(let client, let fault):
      clientFaults[client.index] = fault
      invariantChecker.serviceChecker.markFaulty(client)
      emit(.fault(command), &traceEvents)
    case .honestClient(let client):
      clientFaults[client.index] = nil
      emit(.fault(command), &traceEvents)
    case .forge(let forgery): forge(forgery, &traceEvents)
    }
  }

  // MARK: Clients

  mutating func submit(
    _ operation: Operation, by client: ClientID, _ traceEvents: inout [TraceEvent]
  ) {
    clients[client.index].submit(operation, into: &pendingEffects)
    applyEffects(of: .client(client), &traceEvents)
  }

  /// Starts submitting client requests periodically, or stops if `interval` is nil.
  private mutating func setRequestInterval(_ interval: Duration?) {
    eventQueue.cancelTimer(workloadTimerSlot)
    load = interval.map { BackgroundWorkload(interval: $0) }
    if let interval { eventQueue.setTimer(workloadTimerSlot, nil, due: now + interval) }
  }

  /// Submits the next request of the periodic load, using each client in turn.
  mutating func submitNextLoadRequest(_ traceEvents: inout [TraceEvent]) {
    guard var load else { return }
    let client = clients[load.nextRequestIndex % configuration.clientCount].id
    load.nextRequestIndex += 1
    eventQueue.setTimer(workloadTimerSlot, nil, due: now + load.interval)
    self.load = load
    // Submit nothing this time if the client is still waiting for a reply.
    guard clients[client.index].outstandingRequest == nil else { return }
    submit(.add(key: "count", amount: 1), by: client, &traceEvents)
  }

  // MARK: Replicas

  private mutating func crash(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    crashedFlags[replica.index] = true
    invariantChecker.serviceChecker.recordCrash(of: replica, at: now)
    // If the replica runs as two copies (the `twin` fault), the crash stops both, and a restart
    // brings back only one.
    stopTwin(replica, &traceEvents)
    for name in TimerName.allCases { eventQueue.cancelTimer(timerSlot(.replica(replica), name)) }
    emit(.crash(replica), &traceEvents)
  }

  private mutating func fireTimerNow(
    _ owner: Principal, _ name: TimerName, _ traceEvents: inout [TraceEvent]
  ) {
    if let pendingTimer = eventQueue.removeTimer(timerSlot(owner, name)) {
      process(pendingTimer, &traceEvents)
    } else {
      fireTimer(owner, name, token: Replica.forcedToken, &traceEvents)
    }
  }

  private mutating func injectByzantineFault(
    _ replica: ReplicaID, _ behaviour: ActiveFault.Behaviour, _ command: Command,
    _ traceEvents: inout [TraceEvent]
  ) {
    invariantChecker.serviceChecker.markFaulty(replica, at: now)
    addFault(replica, behaviour)
    emit(.fault(command), &traceEvents)
    // The fault that was just added may make the replica send messages immediately.
    applyEffects(of: .replica(replica), &traceEvents)
  }

  private mutating func forge(_ forgery: Forgery, _ traceEvents: inout [TraceEvent]) {
    invariantChecker.serviceChecker.markFaulty(forgery.from, at: now)
    let message = assumingValidated(try forgedMessage(forgery).get())
    emit(.fault(.forge(forgery)), &traceEvents)
    transmit(message, from: .replica(forgery.from), to: forgery.to, &traceEvents)
  }
}
