package import PBFT
package import Simulation

/// The recent messages of a run with their delivery states, from which a ``MessageDiagram`` is
/// built.
///
/// The log is a cache: its results depend only on the history's current step, not on how that step
/// was reached. A complete log, which a ``DiagramSource`` fills, keeps a whole range of steps
/// instead.
package struct MessageLog: Sendable {
  /// One copy of a message.
  struct Record: Sendable {
    /// The delivery state of the message copy, valid from `step` on.
    struct State: Sendable {
      let step: Int
      let message: Message
      private(set) var delivery: DeliveryState

      init(_ event: DeliveryEvent, after earlier: DeliveryState = DeliveryState()) {
        (step, message, delivery) = (event.step, event.message, earlier)
        delivery.apply(event)
      }

      var fate: DeliveryStatus { delivery.latest }
      var arrival: Instant? { delivery.arrival }
    }

    let id: Int
    let from: Principal
    let to: Principal
    let step: Int
    let sent: Instant
    /// The diagram that the message belongs to; nil for background messages, which only a complete
    /// log keeps.
    let subject: MessageDiagram.Subject?
    /// Whether a resend timer or a STATUS caused the message; in a complete log, heartbeats count
    /// too.
    let isRepeat: Bool
    var states: [State]

    func state(at step: Int) -> State { states.last { $0.step <= step } ?? states[0] }

    func arrow(in state: State) -> MessageDiagram.Arrow {
      MessageDiagram.Arrow(
        id: id, message: state.message, from: from, to: to, sent: sent, arrival: state.arrival,
        fate: state.fate)
    }
  }

  /// The records in order of message ID; some may be later than the current step.
  private var records: [Record] = []
  private var trail: HistoryCursor = HistoryCursor()
  /// The steps that `records` covers.
  private var covered: Range<Int> = 1..<1
  private(set) var step: Int = 0
  private var ledger: CostLedger = CostLedger()
  /// The sequence number at which an invariant was violated, by step.
  private var violations: [Int: SequenceNumber] = [:]

  /// Whether the log keeps every message and verdict, as exports require; the on-screen log keeps
  /// fewer.
  private(set) var isComplete: Bool = false

  package init() {}

  /// An empty log that keeps everything that ``append(_:at:in:)`` gives it.
  static var complete: MessageLog {
    var log: MessageLog = MessageLog()
    log.isComplete = true
    return log
  }

  /// Adds the events of one step to a complete log.
  mutating func append(_ events: [TraceEvent], at step: Int, in known: ReplicationProtocol) {
    self.step = step
    add(events, known)
  }

  /// Returns each state of message copy `id` with the step at which it began; empty if the copy is
  /// not in the log.
  package func states(of id: Int) -> [(step: Int, arrow: MessageDiagram.Arrow)] {
    guard let place = place(of: id) else { return [] }
    return records[place].states.map { ($0.step, records[place].arrow(in: $0)) }
  }

  /// The records up to the current step.
  var past: ArraySlice<Record> { records[..<records.partitionPoint { $0.step > step }] }

  /// Updates the log to the current step of `history`.
  package mutating func follow(_ history: History) {
    step = history.step
    // The log keeps one to two windows of steps. A request takes about 2n² steps in PBFT, and 3n in
    // the other protocols.
    let count: Int = history.world.settings.machineCount
    let window: Int =
      history.world.supports(.certificates) ? max(16 * count * count, 512) : 64 * count
    let first: Int = max(step / window - 1, 0) * window + 1
    if trail.turn(to: history) < covered.upperBound - 1 || !covered.contains(first) {
      (records, covered, ledger, violations) = ([], first..<first, CostLedger(), [:])
    } else if first > covered.lowerBound {
      records.removeFirst(records.partitionPoint { $0.step >= first })
      ledger.forget(before: first)
      violations = violations.filter { $0.key >= first }
    }
    if covered.upperBound <= step {
      let known: ReplicationProtocol = history.world.settings.protocol
      history.visit(covered.upperBound...step) { add($0, known) }
    }
    covered = first..<max(covered.upperBound, step + 1)
  }

  /// Returns the cost of a request so far, or nil if the request began before the steps that the
  /// log covers.
  package func cost(of request: RequestName) -> RequestCost? {
    ledger.start(of: request) == nil ? nil : ledger.cost(of: request, upTo: step)
  }

  /// Returns the sequence number at which `step` violated an invariant, preferring a violation of
  /// agreement.
  package func violatedSequence(at step: Int) -> SequenceNumber? { violations[step] }

  private mutating func add(_ event: [TraceEvent], _ known: ReplicationProtocol) {
    if known.hasCertificates, !isComplete { ledger.add(event) }
    let cause: ResendCause? = event.first.flatMap(ResendCause.init)
    let isRepeat: Bool =
      cause == .idleTimer ? isComplete && known.toleratesOnlyCrashes : cause != nil
    for traceEvent in event {
      if case .violation(let violation) = traceEvent.kind, violation.sequence > .zero,
        violation.invariant == .agreement || violations[traceEvent.step] == nil
      {
        violations[traceEvent.step] = violation.sequence
      }
      if let delivery = DeliveryEvent(traceEvent) { add(delivery, isRepeat: isRepeat, known) }
    }
  }

  private mutating func add(_ event: DeliveryEvent, isRepeat: Bool, _ known: ReplicationProtocol) {
    let subject: MessageDiagram.Subject? = MessageDiagram.Subject(event.message, in: known)
    guard isComplete || subject != nil && event.copy != nil else { return }
    if case .sent = event.change, let (id, from) = event.copy {
      return records.append(
        Record(
          id: id, from: from, to: event.to, step: event.step, sent: event.time, subject: subject,
          isRepeat: isRepeat, states: [Record.State(event)]))
    }
    let index: Int? =
      if let id = event.copy?.id { place(of: id) } else {
        records.lastIndex { $0.state(at: .max).delivery.isDecided(by: event) }
      }
    guard let index else { return }
    records[index].states.append(
      Record.State(event, after: records[index].state(at: .max).delivery))
  }

  private func place(of id: Int) -> Int? {
    let place: Int = records.partitionPoint { $0.id >= id }
    return place < records.count && records[place].id == id ? place : nil
  }
}
