internal import PBFT
internal import Simulation

/// Decides which columns of a diagram are folded last when the screen is too narrow for all.
struct ColumnRanking {
  typealias Importance = MessageDiagram.Column.Importance
  typealias Record = MessageDiagramLog.Record

  /// The importance of each column.
  private(set) var importances: [Importance]
  /// The views in which different requests were named for one sequence number.
  private(set) var viewsWithConflict: Set<View?> = []
  private let layout: RequestColumns
  private let records: [Record]
  private let step: Int

  /// How a fault shows in a message.
  private enum Sign { case crash, loss, rejection, delay, conflict }

  init(
    _ layout: RequestColumns, _ records: [Record], at step: Int, in world: World, isWaiting: Bool
  ) {
    self.layout = layout
    self.records = records
    self.step = step
    importances = Array(repeating: .routine, count: layout.columns.count)
    raiseSignsOfFaults(in: world)
    raiseRecovery(in: world.settings.protocol)
    let resultColumns: [Int] = messagesBehindResult(in: world.settings.protocol).compactMap {
      layout.placements[$0.id]?.lowerBound
    }
    for index in resultColumns { raise(index, to: .result) }
    if isWaiting || resultColumns.isEmpty {
      raiseLatestColumns(isWaiting: isWaiting)
    } else {
      lowerStragglers(after: resultColumns.uniqued())
    }
  }

  private mutating func raise(_ index: Int, to importance: Importance) {
    importances[index] = max(importances[index], importance)
  }

  /// The first sign of each kind matters more than the later ones.
  private mutating func raiseSignsOfFaults(in world: World) {
    var seenSigns: Set<Sign> = []
    var firstDigests: [MessageDiagram.Subject?: Digest] = [:]
    for record in records {
      let message: Message = record.state(at: step).message
      var sign: Sign? = deliverySign(of: record, in: world)
      if let digest = message.requestDigest {
        let first: Digest = firstDigests[record.diagramSubject] ?? digest
        firstDigests[record.diagramSubject] = first
        if first != digest {
          sign = .conflict
          viewsWithConflict.insert(message.view)
        }
      }
      guard let sign, let range = layout.placements[record.id] else { continue }
      let isFirst: Bool = seenSigns.insert(sign).inserted
      let importance: Importance = isFirst ? .fault : sign == .crash ? .routine : .unusual
      raise(range.lowerBound, to: importance)
      if layout.columns[range.upperBound].kind == nil { raise(range.upperBound, to: importance) }
    }
  }

  private func deliverySign(of record: Record, in world: World) -> Sign? {
    let status: DeliveryStatus = record.state(at: step).status
    return switch status.category {
    case .lost: status == .lost(.crashed) ? .crash : .loss
    case .held: .delay
    case .rejected where world.isFaultySender(record.from): .rejection
    default: layout.lateIDs.contains(record.id) ? .delay : nil
    }
  }

  /// Raises resent requests, view changes and state transfers.
  private mutating func raiseRecovery(in replicationProtocol: ReplicationProtocol) {
    let columns: [MessageDiagram.Column] = layout.columns
    let viewChanges: [Int] = columns.indices.filter {
      columns[$0].kind?.role(in: replicationProtocol) == .elect
    }
    let lastView: View? = viewChanges.compactMap { layout.views[$0] }.max()
    let unused: Set<Int> = columnsOfUnusedViewChanges
    for index in viewChanges where !unused.contains(index) {
      raise(index, to: layout.views[index] == lastView ? .recovery : .earlierViewChange)
    }
    raiseResends(beforeViewChangeIn: viewChanges.first)
    var laterKinds: Set<Message.Kind?> = []
    for index in columns.indices.reversed() where columns[index].content.transfersState {
      let isLastAttempt: Bool = laterKinds.insert(columns[index].kind).inserted
      raise(index, to: isLastAttempt ? .transfer : .unusual)
    }
  }

  /// If a request has not reached the primary, its first resend starts the backups' timers (§4.1).
  ///
  /// A later resend would seem to have done that, so of several, the first is kept before all else.
  private mutating func raiseResends(beforeViewChangeIn viewChange: Int?) {
    var resends = layout.columns.indices.filter { layout.columns[$0].content == .resend }
    if let viewChange, resends.count(where: { $0 < viewChange }) > 1, importances[0] == .fault,
      layout.columns[0].content == .messages(.request)
    {
      importances[0] = .firstAttempt
      raise(resends[0], to: .fault)
      resends.removeAll { $0 < viewChange }
    }
    for index in resends { raise(index, to: .unusual) }
  }

  /// The columns that have only VIEW-CHANGEs which their view's NEW-VIEW was made without (§4.4).
  private var columnsOfUnusedViewChanges: Set<Int> {
    var senders: [View: [ReplicaID]] = [:]
    for case .newView(let newView) in records.lazy.map(\.states[0].message) {
      senders[newView.view] = newView.viewChanges.map(\.replica)
    }
    var all: Set<Int> = []
    var used: Set<Int> = []
    for record in records {
      guard case .viewChange(let message) = record.states[0].message,
        let column = layout.placements[record.id]?.lowerBound
      else { continue }
      all.insert(column)
      if senders[message.view]?.contains(message.replica) ?? true { used.insert(column) }
    }
    return all.subtracting(used)
  }

  /// Returns the replies that a client has counted, and the votes that led to those replies.
  private func messagesBehindResult(in replicationProtocol: ReplicationProtocol) -> [Record] {
    var replies: [Record] = []
    var votes: [Record] = []
    // The last step at which each node sent one of these messages.
    var deadlines: [Principal: Int] = [:]
    for record in records.reversed() {
      let state: Record.State = record.state(at: step)
      let kind: Message.Kind = state.message.kind
      guard [.counted, .kept].contains(state.status.category) else { continue }
      if kind == .reply {
        replies.append(record)
      } else {
        guard kind != .checkpoint, kind.role(in: replicationProtocol) == .vote,
          let arrival = record.arrival(by: step), let deadline = deadlines[record.to],
          arrival.step <= deadline
        else { continue }
        votes.append(record)
      }
      deadlines[record.from] = max(deadlines[record.from] ?? 0, record.step)
    }
    let lastView: View? = votes.compactMap { $0.states[0].message.view }.max()
    return replies + votes.filter { $0.states[0].message.view == lastView }
  }

  private mutating func raiseLatestColumns(isWaiting: Bool) {
    guard let last = layout.columns.lastIndex(where: { $0.kind != nil }) else { return }
    raise(last, to: .latest)
    if isWaiting, last > 0 { raise(last - 1, to: .arriving) }
  }

  /// Lowers what follows the result or repeats one of its phases, unless it is still in flight.
  private mutating func lowerStragglers(after resultColumns: [Int]) {
    let columns: [MessageDiagram.Column] = layout.columns
    let lastResultColumn: Int = resultColumns.max() ?? 0
    for index in columns.indices where importances[index] <= .unusual {
      let repeatsPhase: Bool = resultColumns.contains {
        columns[$0].content == columns[index].content && layout.views[$0] == layout.views[index]
      }
      if index > lastResultColumn || repeatsPhase { importances[index] = .straggler }
    }
    for record in records where record.state(at: step).status.category == .inFlight {
      if let start = layout.placements[record.id]?.lowerBound { raise(start, to: .arriving) }
    }
  }
}
