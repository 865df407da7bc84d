internal import PBFT
internal import Simulation

/// Lays out messages in the order of events: a column for each phase in each view, and for each wait.
///
/// No arrow starts to the left of the arrow that caused it, and none ends to the left of a message
/// that its recipient had already sent.
struct RequestColumns {
  typealias Column = MessageDiagram.Column
  typealias Record = MessageDiagramLog.Record

  private(set) var columns: [Column] = []
  /// The columns in which each arrow starts and ends, by message ID.
  private(set) var placements: [Int: ClosedRange<Int>] = [:]
  /// The view of each column's messages.
  private(set) var views: [View?] = []
  /// The messages that took, or will take, much longer than a healthy link needs.
  private(set) var lateIDs: Set<Int> = []
  /// The views in which different requests were named for one sequence number.
  private(set) var viewsWithConflict: Set<View?> = []
  /// For each column of arrivals, the column in which each recipient's messages started.
  private var arrivals: [Int: [Principal: Int]] = [:]
  /// The last column in which each node has sent a message or received a late one.
  private var reachedColumns: [Principal: Int] = [:]
  /// The first column after the latest wait or restart.
  private var sectionStart: Int = 0
  /// The first column after the latest wait.
  private var endOfWait: Int = 0
  private let longestLatency: Duration
  private let shortestWait: Duration

  /// A message leaves its sender or reaches its recipient.
  private struct Event {
    let step: Int
    let time: Instant
    let recordIndex: Int
  }

  /// Whether there is more to show than one column for each phase.
  var isEventful: Bool {
    sectionStart > 0 || !lateIDs.isEmpty
      || columns.contains { $0.content == .resend || $0.content.transfersState }
  }

  init(_ records: [Record], restartSteps: [Int], at step: Int, in world: World, isWaiting: Bool) {
    longestLatency = world.configuration.mostLatency
    shortestWait = world.configuration.shortestWait
    place(records, at: step, restartSteps: restartSteps)
    lengthenLateMessagesInFlight(records, at: step)
    let ranking: ColumnRanking = ColumnRanking(
      self, records, at: step, in: world, isWaiting: isWaiting)
    for index in columns.indices { columns[index].importance = ranking.importances[index] }
    viewsWithConflict = ranking.viewsWithConflict
    if isWaiting { addExpectedColumns(under: world.settings) }
  }

  private static func events(of records: [Record], at step: Int) -> [Event] {
    var events: [Event] = []
    for (index, record) in records.enumerated() {
      events.append(Event(step: record.step, time: record.sendTime, recordIndex: index))
      guard let state = record.arrival(by: step), let time = state.arrivalTime else { continue }
      events.append(Event(step: state.step, time: time, recordIndex: index))
    }
    return events.sorted { ($0.step, $0.recordIndex) < ($1.step, $1.recordIndex) }
  }

  private mutating func place(_ records: [Record], at step: Int, restartSteps: [Int]) {
    var previous: Event?
    var lastArrival: (step: Int, column: Int) = (0, 0)
    var restarts: ArraySlice<Int> = restartSteps[...]
    for event in Self.events(of: records, at: step) {
      // A replica that catches up must not seem to have taken part from the start.
      if let restart = restarts.first, restart <= event.step {
        sectionStart = columns.count
        restarts = restarts.drop { $0 <= event.step }
      }
      if let previous, event.time > previous.time + shortestWait {
        addWait(from: previous.time, until: event)
      }
      previous = event
      let record: Record = records[event.recordIndex]
      if let start = placements[record.id]?.lowerBound {
        let end: Int = endColumn(of: record, startingIn: start, event)
        placements[record.id] = start...end
        lastArrival = (event.step, end)
      } else {
        let columnOfCause: Int = lastArrival.step == event.step ? lastArrival.column : 0
        let start: Int = startColumn(of: record, notBefore: columnOfCause, event)
        placements[record.id] = start...start
      }
    }
  }

  private mutating func addWait(from start: Instant, until event: Event) {
    let pause: Duration = Duration(microseconds: event.time.microseconds - start.microseconds)
    sectionStart = addColumn(.wait(pause), step: event.step, time: start) + 1
    endOfWait = sectionStart
  }

  private mutating func addColumn(
    _ content: Column.Content, view: View? = nil, step: Int, time: Instant
  ) -> Int {
    columns.append(Column(content: content, firstStep: step, firstTime: time))
    views.append(view)
    return columns.count - 1
  }

  /// Returns the columns in which something can still happen at a node.
  private func openColumns(at node: Principal) -> Range<Int> {
    columns(from: sectionStart, at: node)
  }

  private func columns(from first: Int, at node: Principal) -> Range<Int> {
    max(first, reachedColumns[node] ?? 0)..<columns.count
  }

  private mutating func startColumn(of record: Record, notBefore first: Int, _ event: Event) -> Int
  {
    let message: Message = record.states[0].message
    let content: Column.Content = Self.content(of: record)
    let view: View? = [nil, .tentative].contains(message.replyKind) ? message.view : nil
    // Timeouts that come together share a column, even if another replica restarts between them.
    let isTimeout = record.followsTimeout && content != .resend
    let open = isTimeout ? columns(from: endOfWait, at: record.from) : openColumns(at: record.from)
    let existing: Int? = open.first {
      $0 >= first && columns[$0].content == content && views[$0] == view
    }
    let index: Int = existing ?? addColumn(content, view: view, step: event.step, time: event.time)
    reachedColumns[record.from] = index
    return index
  }

  private static func content(of record: Record) -> Column.Content {
    let message: Message = record.states[0].message
    // Like COMMITs, tentative replies follow the prepare phase (§5.1).
    if message.replyKind == .tentative { return .messages(.commit) }
    return message.kind == .request && (record.followsTimeout || record.from != message.author)
      ? .resend : .messages(message.kind)
  }

  private mutating func endColumn(of record: Record, startingIn start: Int, _ event: Event) -> Int {
    // A message is late if it takes more than about twice the longest latency. If a whole phase has
    // passed meanwhile, more than the longest latency is enough.
    let hasMissedWholePhase: Bool = columns[(start + 1)...].count { $0.kind != nil } > 1
    let limit: Duration = hasMissedWholePhase ? longestLatency : shortestWait
    let isLate: Bool = event.time > record.sendTime + limit
    guard isLate || start < sectionStart else { return max(start, reachedColumns[record.to] ?? 0) }
    if isLate { lateIDs.insert(record.id) }
    let index: Int = arrivalColumn(from: start, to: record.to, isLate: isLate, event)
    arrivals[index, default: [:]][record.to] = start
    reachedColumns[record.to] = index
    return index
  }

  /// Returns a column for messages that arrive at about the same time, after their own column.
  private mutating func arrivalColumn(
    from start: Int, to recipient: Principal, isLate: Bool, _ event: Event
  ) -> Int {
    let shared: Int? = openColumns(at: recipient).first { index in
      guard index > start, let starts = arrivals[index], let opening = columns[index].firstTime
      else { return false }
      // Late PREPAREs and COMMITs for one replica would hide each other in the same column.
      let isFree: Bool = [nil, start].contains(starts[recipient])
      return isFree && event.time <= opening + longestLatency
    }
    if let shared { return shared }
    let continuesArrivals: Bool = arrivals[columns.count - 1] != nil
    let content: Column.Content = isLate && !continuesArrivals ? .lateArrivals : .arrivals
    return addColumn(content, step: event.step, time: event.time)
  }

  /// Lets a late message that is still in flight cross the columns that have begun without it.
  private mutating func lengthenLateMessagesInFlight(_ records: [Record], at step: Int) {
    for record in records {
      guard let due = record.state(at: step).status.arrivalTime,
        due > record.sendTime + shortestWait,
        let start = placements[record.id]?.lowerBound, start < columns.count - 1
      else { continue }
      placements[record.id] = start...columns.count - 1
      lateIDs.insert(record.id)
    }
  }

  /// Adds empty columns for the phases that come next if all goes well.
  private mutating func addExpectedColumns(under settings: Settings) {
    guard let last = columns.last(where: { $0.kind != nil })?.kind else { return }
    let normalCase: [Message.Kind] = settings.protocol.normalCaseKinds.dropLast(
      settings.executesTentatively ? 1 : 0)
    let kinds: [Message.Kind] =
      normalCase.contains(last) ? normalCase : settings.protocol.viewChangeKinds
    // After a resend, either the normal case or a view change may follow.
    guard last != .request else { return }
    columns += kinds.drop { $0 != last }.dropFirst().map { Column(content: .messages($0)) }
  }
}
