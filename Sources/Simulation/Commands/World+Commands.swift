public import PBFT

/// Commands: one door for everything that a person can do.
extension World {
  /// How long, in virtual time, `run until` goes on at most without `within`.
  public static let patience = Duration.seconds(600)
  /// And how many events at most.
  public static let patienceInEvents = 100_000

  /// Carries out a command and returns what happened.
  ///
  /// - Throws: `CommandError`, which says what would be possible. The world is then as it was.
  ///   - Whatever names a replica, client, message or digest is refused where there is none of that name; a message
  ///     that has arrived can only be duplicated.
  ///   - What is so already is refused: to crash a crashed replica, hold a held message, switch off a rule that is off.
  ///   - What an honest replica sends can be delayed, lost and corrupted, but neither altered nor forged.
  ///   - Numbers out of their bounds are refused, such as a delay of more than an hour.
  ///   - ``Command/step`` is refused where nothing is pending.
  ///   - ``Command/runUntil(_:within:)`` is refused where its condition has not become true in time; only then has time
  ///     passed.
  public mutating func perform(_ command: Command) throws(CommandError) -> [TraceEvent] {
    var traceEvents: [TraceEvent] = []
    switch command {
    case .run(let duration):
      let end = now + duration
      while let due = nextDue, due <= end { _ = processNextEvent(&traceEvents) }
      wait(until: end)
    case .runUntil(let condition, let limit):
      try resolve(condition)
      let end = now + (limit ?? Self.patience)
      let last = limit == nil ? step + Self.patienceInEvents : .max
      var counts = SentMessageCounts()
      while !holds(condition, &counts) {
        if step >= last { throw Self.tooManyEvents }
        guard let due = nextDue, due <= end else {
          throw Self.timedOut(nextDue == nil, limit ?? Self.patience)
        }
        _ = processNextEvent(&traceEvents)
      }
    default:
      for single in singleDeliveries(of: command) ?? [command] {
        try performOne(single, &traceEvents)
      }
    }
    return traceEvents
  }

  static let tooManyEvents = CommandError(
    "the condition did not become true within \(patienceInEvents) events",
    help: "use `within` to allow more time")

  static func timedOut(_ isIdle: Bool, _ limit: Duration) -> CommandError {
    isIdle
      ? CommandError(
        "the condition is false and no events are pending",
        help: "send a request, fire a timer or heal a link to continue")
      : CommandError(
        "the condition did not become true within \(limit.inLargestUnit) of simulated time",
        help: "use `within` to allow more time")
  }

  /// When the next event happens.
  var nextDue: Instant? { mutating get { eventQueue.next()?.due } }

  /// Time passes without an event.
  package mutating func wait(until instant: Instant) { now = max(now, instant) }

  /// Carries out a command that is one event.
  mutating func performOne(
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
    case .step, .run, .runUntil: break
    case .among(let protocols, let inner):
      if protocols.contains(settings.protocol) { applyCommand(inner, &traceEvents) }
    case .deliver, .drop, .duplicate, .hold, .release, .alter, .each, .ifAny:
      performOnMessage(command, &traceEvents)
    case .request(let client, let operation): submit(operation, by: client, &traceEvents)
    case .load(let interval): setLoad(interval)
    case .crash(let replica): crash(replica, &traceEvents)
    case .restart(let replica): restart(replica, &traceEvents)
    case .restartEmpty(let replica): restartEmpty(replica, &traceEvents)
    case .corruptState(let replica): corruptState(of: replica, &traceEvents)
    case .fire(let owner, let name): fireNow(owner, name, &traceEvents)
    case .spreadTimers(let distance): spreadTimers(by: distance, &traceEvents)
    case .delay, .jitter, .holdLink, .cut, .lose, .duplicateLink, .heal, .partition, .timeout:
      performOnLinks(command, &traceEvents)
    case .rule(let rule, let isOn): change(rule, isOn: isOn, command, &traceEvents)
    case .silence(let replica):
      misbehave(replica, .silence, command, &traceEvents)
    case .equivocate(let replica, let plan):
      misbehave(replica, .equivocation(plan), command, &traceEvents)
    case .misbehave(let replica, let misconduct):
      misbehave(replica, .misconduct(misconduct), command, &traceEvents)
    case .twin(let replica, let groups):
      makeTwin(replica, groups)
      emit(.fault(command), &traceEvents)
    case .honest(let replica):
      endTwin(replica, &traceEvents)
      removeFaults(replica)
      emit(.fault(command), &traceEvents)
    case .misbehaveClient(let client, let misconduct):
      clientFaults[client.index] = misconduct
      invariantChecker.service.markFaulty(client)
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

  private mutating func setLoad(_ interval: Duration?) {
    eventQueue.cancel(loadTimer)
    load = interval.map { Load(interval: $0) }
    if let interval { eventQueue.set(loadTimer, nil, due: now + interval) }
  }

  /// The next of the requests that come every so often: of each client in turn.
  mutating func loadNext(_ traceEvents: inout [TraceEvent]) {
    guard var load else { return }
    let client = clients[load.next % configuration.clientCount].id
    load.next += 1
    eventQueue.set(loadTimer, nil, due: now + load.interval)
    self.load = load
    // A client that still waits asks for nothing more.
    guard clients[client.index].outstanding == nil else { return }
    submit(.add(key: "count", amount: 1), by: client, &traceEvents)
  }

  // MARK: Replicas

  private mutating func crash(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    crashed[replica.index] = true
    invariantChecker.service.crashed(replica, at: now)
    // Both copies stop, and only one starts again.
    endTwin(replica, &traceEvents)
    for name in TimerName.allCases { eventQueue.cancel(timer(.replica(replica), name)) }
    emit(.crash(replica), &traceEvents)
  }

  private mutating func fireNow(
    _ owner: Principal, _ name: TimerName, _ traceEvents: inout [TraceEvent]
  ) {
    if let pending = eventQueue.removeTimer(timer(owner, name)) {
      process(pending, &traceEvents)
    } else {
      fire(owner, name, token: Replica.forcedToken, &traceEvents)
    }
  }

  private mutating func misbehave(
    _ replica: ReplicaID, _ order: ActiveFault.Behaviour, _ command: Command,
    _ traceEvents: inout [TraceEvent]
  ) {
    invariantChecker.service.markFaulty(replica, at: now)
    addFault(replica, order)
    emit(.fault(command), &traceEvents)
    // It may know enough already to act on the order.
    applyEffects(of: .replica(replica), &traceEvents)
  }

  private mutating func forge(_ forgery: Forgery, _ traceEvents: inout [TraceEvent]) {
    invariantChecker.service.markFaulty(forgery.from, at: now)
    let message = checked(try forged(forgery).get())
    emit(.fault(.forge(forgery)), &traceEvents)
    transmit(message, from: .replica(forgery.from), to: forgery.to, &traceEvents)
  }
}
