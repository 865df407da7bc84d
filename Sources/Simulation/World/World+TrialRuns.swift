package import PBFT

/// Runs a simulation quickly, for callers that need only its outcome and not its trace.
extension World {
  /// The reason why ``processEvents(dueBy:orUntil:maxEvents:)`` stopped.
  package enum StopReason: Sendable {
    case noEventDue, reachedGoal, reachedEventLimit
  }

  /// Returns a copy of the simulation that runs faster, for testing whether `condition` becomes
  /// true.
  ///
  /// The copy uses simulated signatures. It stops recording trace events unless `condition` needs
  /// them.
  package func copyForTrialRun(for condition: Condition) -> World {
    var copy: World = snapshot
    copy.useSignatureScheme(.ideal)
    guard !condition.needsTraceEvents else { return copy }
    copy.recordingOptions.remove(.traceEvents)
    copy.recentDeliveries = RecentDeliveries()
    for index in copy.replicas.indices {
      copy.replicas[index].reporting = copy.recordingOptions.replicaReportingOptions
    }
    return copy
  }

  /// A copy that behaves like this simulation, but records and checks nothing.
  package var unobservedCopy: World {
    var copy: World = self
    copy.recordingOptions.formIntersection(.storage)
    return copy.copyForTrialRun(for: .idle)
  }

  /// Performs a command and numbers its steps as a `History` does, where a wait is a step too.
  package mutating func performCountingWaits(_ command: Command) throws(CommandError)
    -> [TraceEvent]
  {
    guard case .run(let duration) = command else { return try perform(command) }
    let end: Instant = now + duration
    var traceEvents: [TraceEvent] = []
    while let due = nextDueTime, due <= end { _ = processNextEvent(&traceEvents) }
    if now < end { (step, now) = (step + 1, end) }
    return traceEvents
  }

  /// Draws all later latencies, losses and timer jitter from another seed.
  package mutating func reseed(_ seed: UInt64) { randomStreams = RandomStreams(seed: seed) }

  /// Turns off the one invariant check whose cost grows with the number of concurrent requests.
  package mutating func stopCheckingLinearizability() {
    invariantChecker.linearizabilityChecker = nil
  }

  /// Processes events until `goal` is true, no event is due by `end`, or `maxEvents` is reached.
  ///
  /// The goal is checked after each event. The clock stays at the time of the last event.
  package mutating func processEvents(
    dueBy end: Instant, orUntil goal: Condition?, maxEvents: Int
  ) -> StopReason {
    var traceEvents: [TraceEvent] = []
    var sentCounts: SentMessageCounts = SentMessageCounts()
    var eventsLeft: Int = maxEvents
    while let dueTime = nextDueTime, dueTime <= end {
      guard eventsLeft > 0 else { return .reachedEventLimit }
      eventsLeft -= 1
      _ = processNextEvent(&traceEvents)
      if let goal, holds(goal, &sentCounts) { return .reachedGoal }
      if !traceEvents.isEmpty { traceEvents.removeAll(keepingCapacity: true) }
    }
    return .noEventDue
  }

  /// Processes the next event; returns false if none is pending.
  @discardableResult
  package mutating func processOneEvent() -> Bool {
    var traceEvents: [TraceEvent] = []
    return processNextEvent(&traceEvents)
  }

  /// Processes the events that cannot concern an observer of `nodes` and of view-change timers.
  ///
  /// - Returns: The number of events, which is at most `maxEvents`.
  package mutating func processEvents(notAt nodes: [Principal], dueBy end: Instant, maxEvents: Int)
    -> Int
  {
    var count: Int = 0
    while count < maxEvents, let (due, slot) = eventQueue.next(), due <= end {
      switch eventQueue.pendingEvent(at: slot) {
      case .delivery(let envelope) where nodes.contains(envelope.to): return count
      case .alarm(let timer) where nodes.contains(timer.owner) || timer.name == .viewChange:
        return count
      default: processOneEvent()
      }
      count += 1
    }
    return count
  }

  /// Whether an in-flight message is due to arrive soon.
  ///
  /// "Soon" means within the maximum normal link latency plus `maxPrepareDelay`, the longest that a backup
  /// waits before it sends a PREPARE.
  package var hasImminentMessage: Bool {
    eventQueue.hasMessage(dueBy: now + configuration.mostLatency + configuration.maxPrepareDelay)
  }
}

extension Condition {
  /// Whether evaluating the condition requires trace events.
  ///
  /// They are needed for conditions about the result of a protocol check, such as the rejection of
  /// a message.
  fileprivate var needsTraceEvents: Bool {
    switch self {
    case .refused, .notYet, .nothingNew, .acceptedRule: true
    case .among(_, let inner), .not(let inner): inner.needsTraceEvents
    case .and(let lhs, let rhs), .or(let lhs, let rhs):
      lhs.needsTraceEvents || rhs.needsTraceEvents
    default: false
    }
  }
}
