internal import PBFT

/// Commands that deliver, drop, duplicate, alter, hold or release messages.
extension World {
  /// Applies a validated command to the messages that the command selects.
  mutating func performMessageCommand(_ command: Command, _ traceEvents: inout [TraceEvent]) {
    switch command {
    case .ifAny(let wrappedCommand):
      guard hasMatchingMessage(for: wrappedCommand) else { return }
      performMessageCommand(wrappedCommand, &traceEvents)
    case .each(let action, let pattern):
      for envelope in inFlightMessages(matching: pattern, for: action) {
        performMessageCommand(action.command(on: .number(envelope.id)), &traceEvents)
      }
    case .alter(let reference, let alteration): alter(reference, alteration, &traceEvents)
    case .deliver(let reference):
      let queueIndex = assumingValidated(try eventQueueSlot(of: reference))
      deliver(eventQueue.removeMessage(at: queueIndex), &traceEvents)
    case .drop(let reference):
      let (queueIndex, envelope) = assumingValidated(try findInFlight(reference))
      eventQueue.removeMessage(at: queueIndex)
      emit(envelope.makeDropEvent(.dropped), &traceEvents)
    case .duplicate(let reference):
      let envelope = assumingValidated(try findInFlightOrDelivered(reference))
      scheduleDuplicate(envelope, due: now + Duration(microseconds: sampleLatency()), &traceEvents)
    case .hold(let reference):
      let (queueIndex, envelope) = assumingValidated(try findInFlight(reference, isHeld: false))
      eventQueue.removeMessage(at: queueIndex)
      eventQueue.add(envelope.copy(due: nil))
      emit(
        .hold(id: envelope.id, envelope.message, from: envelope.from, to: envelope.to),
        &traceEvents)
    case .release(let reference):
      let (queueIndex, envelope) = assumingValidated(try findInFlight(reference, isHeld: true))
      release(at: queueIndex, envelope, &traceEvents)
    default: break
    }
  }

  /// Schedules a duplicate of a message under a new message ID.
  mutating func scheduleDuplicate(
    _ envelope: Envelope, due: Instant, _ traceEvents: inout [TraceEvent]
  ) {
    lastMessageID += 1
    let id = lastMessageID
    var copy = envelope.copy(id: id, sent: now, due: due)
    // A twin is a second running copy of a replica. If the recipient no longer has a twin, address
    // the duplicate to the replica itself.
    if case .replica(let replica) = copy.to, twins[replica.index] == nil { copy.toTwin = false }
    eventQueue.add(copy)
    emit(
      .duplicate(
        id: id, of: envelope.id, envelope.message, from: envelope.from, to: envelope.to,
        arrives: due), &traceEvents)
  }

  /// Releases a held message, which then arrives after a new random latency.
  mutating func release(
    at queueIndex: Int, _ envelope: Envelope, _ traceEvents: inout [TraceEvent]
  ) {
    eventQueue.removeMessage(at: queueIndex)
    let due = now + Duration(microseconds: sampleLatency())
    eventQueue.add(envelope.copy(due: due))
    emit(
      .release(
        id: envelope.id, envelope.message, from: envelope.from, to: envelope.to, arrives: due),
      &traceEvents)
  }
}

extension Envelope {
  func copy(message: Message) -> Envelope {
    Envelope(
      message: message, id: id, sent: sent, due: due, from: from, to: to,
      isHeldByLinkFault: isHeldByLinkFault,
      toTwin: toTwin, fromTwin: fromTwin)
  }

  fileprivate func copy(due: Instant?) -> Envelope { copy(id: id, sent: sent, due: due) }

  fileprivate func copy(id: Int, sent: Instant, due: Instant?) -> Envelope {
    Envelope(
      message: message, id: id, sent: sent, due: due, from: from, to: to, isHeldByLinkFault: false,
      toTwin: toTwin, fromTwin: fromTwin)
  }
}
