internal import PBFT
internal import Simulation

/// Lays out the messages of a whole request: a column for each phase in each view, and for each wait.
///
/// No arrow starts to the left of the arrow that caused it.
struct RequestColumns {
  typealias Column = MessageDiagram.Column
  typealias Record = MessageDiagramLog.Record

  private(set) var columns: [Column] = []
  /// The columns in which each arrow starts and ends, by message ID.
  private(set) var placements: [Int: ClosedRange<Int>] = [:]
  /// The views in which different requests were named for one sequence number.
  private(set) var viewsWithConflict: Set<View?> = []
  private var views: [View?] = []
  /// For each column of arrivals, the column in which each recipient's messages started.
  private var arrivals: [Int: [Principal: Int]] = [:]
  /// The first column after the latest wait or restart.
  private var sectionStart: Int = 0

  /// Whether there is more to show than one column for each phase.
  var isEventful: Bool { sectionStart > 0 || columns.contains { $0.content == .resend } }

  init(_ records: [Record], restartSteps: [Int], at step: Int, in world: World, isWaiting: Bool) {
    var events: [(step: Int, time: Instant, index: Int)] = []
    for (index, record) in records.enumerated() {
      events.append((record.step, record.sendTime, index))
      guard let state = record.arrival(by: step), let time = state.arrivalTime else { continue }
      events.append((state.step, time, index))
    }
    events.sort { $0.step == $1.step ? $0.index < $1.index : $0.step < $1.step }
    let shortestWait: Duration = world.configuration.shortestWait
    var (lastTime, cause): (Instant?, (step: Int, column: Int)) = (nil, (0, 0))
    var restarts: ArraySlice<Int> = restartSteps[...]
    for (step, time, index) in events {
      // A replica that catches up must not seem to have taken part from the start.
      if restarts.first ?? .max <= step {
        (sectionStart, restarts) = (columns.count, restarts.drop { $0 <= step })
      }
      if let lastTime, time > lastTime + shortestWait {
        let pause: Duration = Duration(microseconds: time.microseconds - lastTime.microseconds)
        sectionStart = column(.wait(pause), from: columns.count, step, lastTime) + 1
      }
      lastTime = time
      let record: Record = records[index]
      if let start = placements[record.id]?.lowerBound {
        let end: Int =
          start >= sectionStart ? start : arrivalColumn(from: start, to: record.to, step, time)
        (placements[record.id], cause) = (start...end, (step, end))
      } else {
        let message: Message = record.states[0].message
        let start: Int = column(
          Self.content(of: record),
          view: [nil, .tentative].contains(message.replyKind) ? message.view : nil,
          from: cause.step == step ? cause.column : sectionStart, step, time)
        placements[record.id] = start...start
      }
    }
    rank(records, at: step, in: world, isWaiting: isWaiting)
    if isWaiting { addExpectedColumns(under: world.settings) }
  }

  private static func content(of record: Record) -> Column.Content {
    let message: Message = record.states[0].message
    // Like COMMITs, tentative replies follow the prepare phase (§5.1).
    if message.replyKind == .tentative { return .messages(.commit) }
    return message.kind == .request && (record.followsTimeout || record.from != message.author)
      ? .resend : .messages(message.kind)
  }

  /// Returns the first matching column from `first` on, and adds one if there is none.
  private mutating func column(
    _ content: Column.Content, view: View? = nil, from first: Int, _ step: Int, _ time: Instant
  ) -> Int {
    if let index = (first..<columns.count).first(where: {
      columns[$0].content == content && views[$0] == view
    }) {
      return index
    }
    columns.append(Column(content: content, firstStep: step, firstTime: time, importance: .routine))
    views.append(view)
    return columns.count - 1
  }

  /// Late PREPAREs and COMMITs for one replica would hide each other if they ended in the same column.
  private mutating func arrivalColumn(
    from start: Int, to recipient: Principal, _ step: Int, _ time: Instant
  ) -> Int {
    let free: Int? = (sectionStart..<columns.count).first {
      columns[$0].content == .arrivals && arrivals[$0]?[recipient] ?? start == start
    }
    let index: Int = free ?? column(.arrivals, from: columns.count, step, time)
    arrivals[index, default: [:]][recipient] = start
    return index
  }

  private mutating func raise(_ index: Int, to importance: Column.Importance) {
    columns[index].importance = max(columns[index].importance, importance)
  }

  /// Ranks highest the latest messages, the first sign of each fault, and the latest view change.
  private mutating func rank(_ records: [Record], at step: Int, in world: World, isWaiting: Bool) {
    enum Sign { case crash, loss, rejection, delay, conflict }
    var signs: Set<Sign> = []
    var digests: [MessageDiagram.Subject?: Digest] = [:]
    for record in records {
      guard let range = placements[record.id] else { continue }
      let state: Record.State = record.state(at: step)
      var sign: Sign? =
        switch state.status.category {
        case .lost: state.status == .lost(.crashed) ? .crash : .loss
        case .held: .delay
        case .rejected where world.isFaultySender(record.from): .rejection
        default: columns[range].contains { $0.content.waitingTime != nil } ? .delay : nil
        }
      if let digest = state.message.requestDigest {
        let first: Digest = digests[record.diagramSubject] ?? digest
        digests[record.diagramSubject] = first
        if first != digest {
          sign = .conflict
          viewsWithConflict.insert(state.message.view)
        }
      }
      if let sign {
        let importance: Column.Importance =
          signs.insert(sign).inserted ? .fault : sign == .crash ? .routine : .unusual
        raise(range.lowerBound, to: importance)
        raise(range.upperBound, to: importance)
      }
    }
    let viewChanges: [Int] = columns.indices.filter {
      columns[$0].kind?.role(in: world.settings.protocol) == .elect
    }
    let lastView: View? = viewChanges.compactMap { views[$0] }.max()
    for index in viewChanges {
      raise(index, to: views[index] == lastView ? .viewChange : .earlierViewChange)
    }
    for index in columns.indices where columns[index].content == .resend {
      raise(index, to: .unusual)
    }
    if let last = columns.lastIndex(where: { $0.kind != nil }) {
      raise(last, to: .latest)
      if isWaiting, last > 0 { raise(last - 1, to: .arriving) }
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
