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
  package func fastCopy(for condition: Condition) -> World {
    var copy: World = snapshot
    copy.useSignatureScheme(.ideal)
    guard !condition.needsTraceEvents else { return copy }
    copy.recordingOptions.remove(.traceEvents)
    copy.recentDeliveries = RecentDeliveries()
    for index in copy.replicas.indices {
      copy.replicas[index].reporting = copy.recordingOptions.requiredReports
    }
    return copy
  }

  /// Processes up to `maxEvents` of the events due by `end`, stopping after the first event that
  /// leaves `goal` true.
  ///
  /// The clock stays at the time of the last event.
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

  /// Processes the next event and returns it; nil if none is pending.
  package mutating func processOneEvent() -> PendingEvent? {
    guard let queueSlot = eventQueue.next()?.slot else { return nil }
    let event: PendingEvent? = eventQueue.pendingEvent(at: queueSlot)
    var traceEvents: [TraceEvent] = []
    _ = processNextEvent(&traceEvents)
    return event
  }

  /// Whether any in-flight message will arrive within the maximum latency of a fault-free link.
  ///
  /// Messages that are held back or delayed for longer do not count.
  package var hasImminentMessage: Bool {
    eventQueue.hasMessage(dueBy: now + configuration.mostLatency + configuration.voteWait)
  }
}

extension Condition {
  /// Whether evaluating the condition requires trace events.
  ///
  /// This is true of conditions that count a protocol rule's results, such as the number of
  /// messages that it rejected.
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
