package import PBFT
package import Simulation

/// A cache of recently sent messages and their delivery states, from which a ``MessageDiagram`` is
/// built.
///
/// Queries give the same result whether the user reached the current step by running forward or by
/// rewinding. For exports, a ``DiagramSource`` builds a log of all messages, not only the recent
/// ones.
package struct MessageDiagramLog: Sendable {
  /// A message to one recipient, with the history of its delivery.
  struct Record: Sendable {
    /// The message's delivery state from `step` on.
    struct State: Sendable {
      let step: Int
      let message: Message
      private(set) var delivery: DeliveryState

      init(_ event: DeliveryEvent, after previousState: DeliveryState = DeliveryState()) {
        (step, message, delivery) = (event.step, event.message, previousState)
        delivery.apply(event)
      }

      var status: DeliveryStatus { delivery.latestStatus }
      var arrivalTime: Instant? { delivery.arrivalTime }
    }

    let id: Int
    let from: Principal
    let to: Principal
    let step: Int
    let sendTime: Instant
    /// Identifies the diagram that shows this message; nil for one without a diagram of its own,
    /// such as STATUS.
    let diagramSubject: MessageDiagram.Subject?
    /// Whether the message is a retransmission, triggered by the resend timer or by a peer's STATUS
    /// message.
    ///
    /// If `keepsAllMessages` is set, this is also true for the heartbeats of an idle VR or
    /// Multi-Paxos leader.
    let isResend: Bool
    /// The event that began the step in which the message was sent.
    let trigger: Trigger
    var states: [State]

    enum Trigger: Sendable { case timeout, idleTimer, request, other }

    var followsTimeout: Bool { trigger == .timeout }
    var isHeartbeat: Bool { trigger == .idleTimer }
    var answersRequest: Bool { trigger == .request }

    /// Returns the state in which the message reached its recipient, running or crashed.
    func arrival(by step: Int) -> State? {
      states.first { $0.step <= step && ($0.status.hasArrived || $0.status == .lost(.crashed)) }
    }

    func state(at step: Int) -> State { states.last { $0.step <= step } ?? states[0] }

    func arrow(in state: State) -> MessageDiagram.Arrow {
      MessageDiagram.Arrow(
        id: id, message: state.message, from: from, to: to, sendTime: sendTime,
        arrivalTime: state.arrivalTime,
        status: state.status, followsTimeout: followsTimeout)
    }
  }

  /// The records in order of message ID.
  ///
  /// After a rewind, the array may still hold messages that were sent after the current step.
  private var records: [Record] = []
  private var cursor: HistoryCursor = HistoryCursor()
  /// The steps that `records` covers.
  private var coveredSteps: Range<Int> = 1..<1
  /// The part of `coveredSteps` that was skipped.
  private var gap: Range<Int>?
  private(set) var majorEvents: [MajorEvent] = []
  private(set) var step: Int = 0
  private var costLedger: CostLedger = CostLedger()
  private(set) var requests: RequestIndex = RequestIndex()
  /// For each diagram, the first step at which a replica withheld each kind of message.
  private(set) var withheld:
    [MessageDiagram.Subject: [(step: Int, node: Principal, kind: Message.Kind)]] = [:]
  private(set) var crashesAndRestarts: [TraceEvent] = []
  /// Maps each step that violated an invariant to the sequence number involved, if there is one.
  private var violationSequenceNumbers: [Int: SequenceNumber] = [:]

  /// Whether the log keeps every message and its delivery history, as exports require.
  ///
  /// If false, the log keeps just the recent messages that a diagram can show.
  private(set) var keepsAllMessages: Bool = false

  /// The step at which the request of an open outcome was sent, whose messages are kept.
  package var keptStep: Int?

  package init() {}

  /// Returns the step at which a request was sent; nil if the log no longer has it.
  package func sendStep(of request: RequestName) -> Int? {
    requests.entries.last { $0.name == request }?.sendStep
  }

  /// An empty log that keeps every message added with ``append(_:at:in:)``.
  static var emptyUnboundedLog: MessageDiagramLog {
    var log: MessageDiagramLog = MessageDiagramLog()
    log.keepsAllMessages = true
    return log
  }

  /// Adds the events of one step, without discarding older messages.
  mutating func append(
    _ events: [TraceEvent], at step: Int, in replicationProtocol: ReplicationProtocol
  ) {
    self.step = step
    add(events, replicationProtocol)
  }

  /// Returns the delivery states that a message has passed through, each with its starting step.
  ///
  /// The result is empty if the log has no message with this ID.
  package func states(of id: Int) -> [(step: Int, arrow: MessageDiagram.Arrow)] {
    guard let index = recordIndex(of: id) else { return [] }
    return records[index].states.map { ($0.step, records[index].arrow(in: $0)) }
  }

  /// The records up to the current step.
  var pastRecords: ArraySlice<Record> { records[..<records.partitionPoint { $0.step > step }] }

  /// Returns the records of these diagrams up to the current step, in order.
  func records(of subjects: [MessageDiagram.Subject]) -> [Record] {
    records(withIDs: subjects.flatMap { requests.messageIDs[$0] ?? [] })
  }

  /// Returns the records of these messages up to the current step, in order.
  func records(withIDs ids: some Sequence<Int>) -> [Record] {
    var index: Int = 0
    return ids.sorted().compactMap { id in
      // The copies of a multicast are adjacent, which saves most searches.
      index =
        index + 1 < records.count && records[index + 1].id == id
        ? index + 1 : recordIndex(of: id) ?? 0
      return records[index].step <= step ? records[index] : nil
    }
  }

  /// Updates the log to the current step of `history`.
  package mutating func update(from history: History) {
    step = history.step
    let retained = RetainedSteps(of: history, keeping: keptStep)
    let firstStep: Int = retained.first
    if cursor.markAllStepsProcessed(in: history) < coveredSteps.upperBound - 1
      || !coveredSteps.contains(firstStep) || retained.gap != gap
    {
      (records, coveredSteps, costLedger, violationSequenceNumbers) = (
        [], firstStep..<firstStep, CostLedger(), [:]
      )
      (requests, withheld, crashesAndRestarts) = (RequestIndex(), [:], [])
      majorEvents = []
      gap = retained.gap
      if let gap { addSteps(before: gap, in: history) }
    } else if firstStep > coveredSteps.lowerBound {
      records.removeFirst(records.partitionPoint { $0.step >= firstStep })
      costLedger.discardEntries(before: firstStep)
      requests.discardSteps(before: firstStep, keeping: records)
      withheld = withheld.filter { $0.value.contains { $0.step >= firstStep } }
      crashesAndRestarts.removeAll { $0.step < firstStep }
      majorEvents.removeAll { $0.step < firstStep }
      violationSequenceNumbers = violationSequenceNumbers.filter { $0.key >= firstStep }
    }
    if coveredSteps.upperBound <= step {
      let replicationProtocol: ReplicationProtocol = history.world.settings.protocol
      history.visit(coveredSteps.upperBound...step) { add($0, replicationProtocol) }
    }
    coveredSteps = firstStep..<max(coveredSteps.upperBound, step + 1)
  }

  /// Adds the steps up to a gap and, of those within it, only the crashes and restarts.
  private mutating func addSteps(before gap: Range<Int>, in history: History) {
    let replicationProtocol = history.world.settings.protocol
    history.visit(coveredSteps.lowerBound...gap.lowerBound - 1) { add($0, replicationProtocol) }
    for entry in history.recordedCommands(after: gap.lowerBound - 1, upTo: gap.upperBound - 1) {
      switch entry.command {
      case .crash, .restart, .restartEmpty:
        add(history.traceEvents(of: entry.step), replicationProtocol)
      default: continue
      }
    }
    // These may arrive within the gap, and would then seem to be in flight for ever.
    records.removeAll { $0.state(at: .max).status.category == .inFlight }
    requests.discardSteps(before: coveredSteps.lowerBound, keeping: records)
    coveredSteps = coveredSteps.lowerBound..<gap.upperBound
  }

  /// Returns a PBFT request's cost so far, such as the number of messages and signatures.
  ///
  /// Returns nil if the request is older than the log's first step or its gap. Costs are not recorded for
  /// other protocols, or if `keepsAllMessages` is set.
  package func cost(of request: RequestName) -> RequestCost? {
    guard let start = costLedger.startStep(of: request), start >= gap?.upperBound ?? 0 else {
      return nil
    }
    return costLedger.cost(of: request, upTo: step)
  }

  /// Returns the sequence number at which `step` violated an invariant, or nil if the log has none
  /// for that step.
  ///
  /// If the step has several violations, an agreement violation takes priority.
  package func sequenceNumberOfViolation(at step: Int) -> SequenceNumber? {
    violationSequenceNumbers[step]
  }

  private mutating func add(_ events: [TraceEvent], _ replicationProtocol: ReplicationProtocol) {
    if replicationProtocol.hasCertificates, !keepsAllMessages { costLedger.add(events) }
    if !keepsAllMessages { majorEvents += MajorEvent.all(in: events) }
    let cause: ResendCause? = events.first.flatMap(ResendCause.init)
    let isResend: Bool =
      cause == .idleTimer
      ? keepsAllMessages && replicationProtocol.toleratesOnlyCrashes : cause != nil
    var trigger: Record.Trigger = .other
    for traceEvent in events {
      switch traceEvent.kind {
      case .timerFired(_, .viewChange), .timerFired(_, .retry): trigger = .timeout
      case .timerFired(_, .idle): trigger = .idleTimer
      case .receive(_, .request, _, _, _): trigger = .request
      case .crash, .restart, .fault(.restartEmpty): crashesAndRestarts.append(traceEvent)
      default: requests.add(traceEvent)
      }
      if case .violation(let violation) = traceEvent.kind, violation.sequence > .zero,
        violation.invariant == .agreement || violationSequenceNumbers[traceEvent.step] == nil
      {
        violationSequenceNumbers[traceEvent.step] = violation.sequence
      }
      if let delivery = DeliveryEvent(traceEvent) {
        add(delivery, isResend: isResend, trigger, replicationProtocol)
      }
    }
  }

  private mutating func add(
    _ event: DeliveryEvent, isResend: Bool, _ trigger: Record.Trigger,
    _ replicationProtocol: ReplicationProtocol
  ) {
    let subject: MessageDiagram.Subject? = MessageDiagram.Subject(
      event.message, in: replicationProtocol)
    let isDrawn: Bool = subject != nil || event.message.kind.transfersState
    guard keepsAllMessages || isDrawn && event.idAndSender != nil else { return }
    if event.status == .lost(.withheld), let subject, let from = event.idAndSender?.from,
      withheld[subject]?.contains(where: { $0.node == from && $0.kind == event.message.kind })
        != true
    {
      withheld[subject, default: []].append((event.step, from, event.message.kind))
    }
    if case .sent = event.change, let (id, from) = event.idAndSender {
      records.append(
        Record(
          id: id, from: from, to: event.to, step: event.step, sendTime: event.time,
          diagramSubject: subject,
          isResend: isResend, trigger: trigger, states: [Record.State(event)]))
      return requests.add(records[records.count - 1])
    }
    let index: Int? =
      if let id = event.idAndSender?.id { recordIndex(of: id) } else {
        records.lastIndex { $0.state(at: .max).delivery.isBufferedMessage(of: event) }
      }
    guard let index else { return }
    records[index].states.append(
      Record.State(event, after: records[index].state(at: .max).delivery))
  }

  private func recordIndex(of id: Int) -> Int? {
    let index: Int = records.partitionPoint { $0.id >= id }
    return index < records.count && records[index].id == id ? index : nil
  }
}
