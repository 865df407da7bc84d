internal import PBFT
package import Simulation

/// The part of a sequence diagram that covers a range of steps.
///
/// A chunk holds the messages sent in that range. It also holds every delivery event in the range,
/// even if the message was sent before the range began.
package struct SequenceDiagramChunk: Sendable {
  package let firstStep: Int
  /// The last step whose events have been added to this chunk.
  package private(set) var lastStep: Int
  /// The rows for messages and events, in chronological order.
  package private(set) var diagramRows: [SequenceDiagramRow] = []

  private struct Link: Hashable {
    let from: Principal
    let to: Principal
  }

  /// What happened to each message after sending, such as its arrival or loss, keyed by message ID.
  private var deliveryEvents: [Int: [DeliveryEvent]] = [:]
  /// The events in which a recipient processed a message that it had buffered earlier.
  ///
  /// They have no message ID, so they cannot be stored in `deliveryEvents`.
  private var deferredProcessingEvents: [DeliveryEvent] = []
  /// The IDs of the messages that were overtaken by a later message on the same link.
  private var overtakenIDs: Set<Int> = []
  /// The highest message ID that has arrived over each link.
  private var highestArrivedID: [Link: Int] = [:]

  /// Creates an empty chunk that starts at `firstStep`.
  package init(from firstStep: Int) {
    self.firstStep = firstStep
    lastStep = firstStep - 1
  }

  /// Appends the trace events of the next step.
  package mutating func append(_ traceEvents: [TraceEvent]) {
    lastStep += 1
    let firstRowIndex = diagramRows.count
    let isAlteredByUser = traceEvents.contains {
      if case .command(.alter) = $0.kind { true } else { false }
    }
    for traceEvent in traceEvents {
      guard let event = DeliveryEvent(traceEvent) else {
        if let location = Self.eventLocation(of: traceEvent.kind) {
          add(location, traceEvent, after: firstRowIndex)
        }
        continue
      }
      guard let (id, from) = event.idAndSender else {
        deferredProcessingEvents.append(event)
        continue
      }
      let recipientCopy: SequenceDiagramRow.RecipientCopy = SequenceDiagramRow.RecipientCopy(
        id: id, to: event.to)
      switch event.change {
      case .sent(_, let originalID?):
        add(.duplicate(event.message, of: originalID), from, traceEvent, after: firstRowIndex)
        diagramRows[diagramRows.count - 1].recipientCopies.append(recipientCopy)
        continue
      case .sent:
        add(recipientCopy, of: event.message, from: from, traceEvent, after: firstRowIndex)
        continue
      case .statusChanged(.lost(.withheld)) where !isAlteredByUser:
        // Add the row here, because there is no send event for a message withheld by a faulty
        // sender.
        add(recipientCopy, of: event.message, from: from, traceEvent, after: firstRowIndex)
      case .statusChanged(.judged):
        let link: Link = Link(from: from, to: event.to)
        if highestArrivedID[link] ?? 0 > id {
          overtakenIDs.insert(id)
        } else {
          highestArrivedID[link] = id
        }
      default: break
      }
      deliveryEvents[id, default: []].append(event)
    }
    let hasReceivedStatusMessage = traceEvents.contains { ResendCause($0) == .statusMessage }
    for index in firstRowIndex..<diagramRows.count {
      diagramRows[index].statusExchangeRole = .init(diagramRows[index], hasReceivedStatusMessage)
    }
  }

  private mutating func add(
    _ recipientCopy: SequenceDiagramRow.RecipientCopy, of message: Message, from: Principal,
    _ traceEvent: TraceEvent,
    after firstRowIndex: Int
  ) {
    // All recipients of one multicast share a row; sending the message to a recipient a second time
    // starts a new row.
    let index = diagramRows.indices[firstRowIndex...].last {
      guard case .message(let rowMessage) = diagramRows[$0].content, diagramRows[$0].from == from
      else {
        return false
      }
      return !diagramRows[$0].recipientCopies.contains { $0.to == recipientCopy.to }
        && rowMessage == message
    }
    if let index {
      diagramRows[index].recipientCopies.append(recipientCopy)
    } else {
      add(.message(message), from, traceEvent, after: firstRowIndex)
      diagramRows[diagramRows.count - 1].recipientCopies.append(recipientCopy)
    }
  }

  private mutating func add(
    _ location: EventLocation, _ traceEvent: TraceEvent, after firstRowIndex: Int
  ) {
    let from: Principal? = if case .at(let principal) = location { principal } else { nil }
    add(.event(traceEvent.kind.unwrappingTwin), from, traceEvent, after: firstRowIndex)
  }

  private mutating func add(
    _ content: SequenceDiagramRow.Content, _ from: Principal?, _ traceEvent: TraceEvent,
    after firstRowIndex: Int
  ) {
    let position = SequenceDiagramIndex(
      step: traceEvent.step, index: diagramRows.count - firstRowIndex)
    diagramRows.append(
      SequenceDiagramRow(position: position, time: traceEvent.time, from: from, content: content))
  }

  private enum EventLocation { case at(Principal), everywhere }

  /// Returns where to draw an event such as a crash or a timeout; nil for message events and for
  /// events that are not drawn.
  private static func eventLocation(of kind: TraceEvent.Kind) -> EventLocation? {
    switch kind {
    case .crash(let replica), .restart(let replica), .fault(.restartEmpty(let replica)),
      .observed(.replica(let replica), .view(_, _, _)),
      .observed(.replica(let replica), .rolledBack(_)):
      .at(.replica(replica))
    case .timerFired(let timerOwner, _): .at(timerOwner)
    case .observed(.client(let client), .accepted(_, _, _)): .at(.client(client))
    case .fault, .violation: .everywhere
    case .ofTwin(let kind): eventLocation(of: kind)
    default: nil
    }
  }

  // MARK: Queries

  /// Returns whether this chunk records a final outcome for message `id` at or before `step`.
  ///
  /// The outcome is final if the message was lost or was processed on arrival.
  package func hasFinalStatus(for id: Int, upTo step: Int) -> Bool {
    guard let lastEvent = deliveryEvents[id]?.last, lastEvent.step <= step else { return false }
    var state: DeliveryState = DeliveryState()
    state.apply(lastEvent)
    return state.isFinal
  }

  /// Updates `outcome` with what happened to one recipient's copy of a message.
  ///
  /// This chunk's events are applied up to and including `step`.
  package func applyEvents(
    for copy: SequenceDiagramRow.RecipientCopy, of diagramRow: SequenceDiagramRow, upTo step: Int,
    to outcome: inout DeliveryOutcome
  ) {
    for event in deliveryEvents[copy.id] ?? [] where event.step <= step {
      outcome.state.apply(event)
    }
    if outcome.state.bufferingReason != nil {
      for verdict in deferredProcessingEvents
      where verdict.step <= step && outcome.state.isBufferedMessage(of: verdict) {
        outcome.state.apply(verdict)
      }
    }
    if overtakenIDs.contains(copy.id) { outcome.isOvertaken = true }
    if !outcome.category.isFinal, let from = diagramRow.from,
      highestArrivedID[Link(from: from, to: copy.to)] ?? 0 > copy.id
    {
      outcome.isOvertaken = true
    }
  }
}
