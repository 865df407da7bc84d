internal import PBFT

/// The view change: all replicas move to the next view, whose primary adopts the most recent log
/// (VRR 4.2).
extension ViewstampedReplica {
  /// Starts a view change to a later view, and broadcasts START-VIEW-CHANGE.
  mutating func enter(_ view: View, _ effects: inout [Effect]) {
    self.view = view
    status = .viewChange
    if isOff(.lastNormalOnNormal) { lastNormal = view }
    reportRule(.notYet(.lastNormalOnNormal, normality), &effects)
    callers = ReplicaSet()
    offers = []
    hasOffered = false
    early = []
    question = nil
    // Each consecutive view change doubles the timeout, until a new entry is executed (not in the
    // paper).
    viewsInVain += 1
    replicaTimers.viewChange.stop(&effects)
    write(&effects)
    effects.append(.observed(.view(view, active: false, nil)))
    effects.append(.broadcast(makeMessage(.startViewChange)))
    offerLog(&effects)
  }

  /// Submits this replica's DO-VIEW-CHANGE once a quorum has entered the view.
  ///
  /// Waiting for a quorum ensures that the view is not forgotten in a crash (VRR 4.2, 8.2).
  mutating func offerLog(_ effects: inout [Effect]) {
    guard status == .viewChange, !hasOffered else { return }
    let exchange = exchange
    guard exchange.verdict == .accepted || isOff(.twoExchanges) else {
      return reportRule(exchange, &effects)
    }
    hasOffered = true
    if isPrimary {
      store(DoViewChange(replica: id, log: ownLog, lastNormal: lastNormal))
      begin(&effects)
    } else {
      sendLog(&effects)
    }
  }

  /// The result of checking that enough other replicas have entered this view to form a quorum.
  private var exchange: RuleResult {
    .tally(.twoExchanges, have: callers.count, need: settings.needs.quorum - 1, in: view)
  }

  func sendLog(_ effects: inout [Effect]) {
    send(.doViewChange(ownLog, lastNormal: lastNormal), to: primary, &effects)
  }

  var ownLog: ViewLog { ViewLog(after: .zero, log, committed: executed) }

  private mutating func store(_ offer: DoViewChange) {
    offers.removeAll { $0.replica == offer.replica }
    offers.append(offer)
  }

  /// Joins the sender's view change, and records that the sender takes part in it.
  ///
  /// One message is enough, because VR assumes no Byzantine replicas (VRR 4.2). Returns the reason
  /// to ignore the message, or nil if it counts.
  private mutating func follow(
    _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult? {
    if message.view > view {
      guard !isOff(.oneVoiceCalls) else { return .refused(.oneVoiceCalls, values(message)) }
      reportRule(.accepted(.oneVoiceCalls, values(message)), &effects)
      enter(message.view, &effects)
    }
    if message.view == view, status == .viewChange {
      callers.insert(message.replica)
      return nil
    }
    // The sender has missed the start of the current view, so the primary resends START-VIEW.
    if leads { send(.startView(ownLog), to: message.replica, &effects) }
    return .nothingNew(.oneVoiceCalls, values(message))
  }

  /// Handles a START-VIEW-CHANGE.
  mutating func join(_ message: CrashTolerantMessage, _ effects: inout [Effect]) -> RuleResult {
    if let finding = follow(message, &effects) { return finding }
    let exchange = exchange
    offerLog(&effects)
    return exchange
  }

  /// Handles a DO-VIEW-CHANGE, which also shows that its sender has entered the view.
  mutating func process(
    _ offer: DoViewChange, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    if let finding = follow(message, &effects) { return finding }
    guard isPrimary else { return .refused(.fromPrimary, values(message)) }
    store(offer)
    let tally = tally
    offerLog(&effects)
    begin(&effects)
    return tally
  }

  /// The result of checking that the new primary has a quorum of DO-VIEW-CHANGEs.
  private var tally: RuleResult {
    .tally(.doViewChangeQuorum, have: offers.count, need: settings.needs.newView, in: view)
  }

  /// Starts the view once the new primary has the logs of a quorum, including its own (VRR 4.2).
  private mutating func begin(_ effects: inout [Effect]) {
    guard status == .viewChange, hasOffered, tally.verdict == .accepted, let choice = choice else {
      return
    }
    let committed = isOff(.highestCommit) ? executed : offers.map(\.log.committed).max() ?? executed
    reportRule(tally, &effects)
    for offer in offers {
      let isChosen = offer.replica == choice.replica
      reportRule(
        RuleResult(.latestNormalView, isChosen ? .accepted : .notYet, offer.values), &effects)
      reportRule(
        RuleResult(
          .highestCommit, offer.log.committed == committed ? .accepted : .notYet,
          Values(.replica, offer.replica.index, .n, offer.log.committed.number)), &effects)
    }
    acknowledged = Array(repeating: .zero, count: acknowledged.count)
    adopt(choice.log.batches, &effects)
    becomeNormal(&effects)
    effects.append(
      .broadcast(
        makeMessage(.startView(ViewLog(after: .zero, log, committed: min(committed, end))))))
    executeCommitted(committed, &effects)
    announced = max(min(committed, end), executed)
    commit(&effects)
    proposeWaiting(&effects)
  }

  /// The DO-VIEW-CHANGE with the highest last normal view, whose log the new primary adopts.
  ///
  /// Ties go to the longer log, and then to the lower replica ID.
  public var choice: DoViewChange? {
    offers.min { one, other in
      if one.lastNormal != other.lastNormal, !isOff(.latestNormalView) {
        return one.lastNormal > other.lastNormal
      }
      return one.log.end == other.log.end
        ? one.replica < other.replica : one.log.end > other.log.end
    }
  }

  /// Handles a START-VIEW: adopts the new primary's log and returns to normal status.
  mutating func start(
    _ log: ViewLog, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let values = values(message)
    // A late duplicate must not erase the entries appended since the view began (not in the paper).
    let isFirst = message.view > view || (message.view == view && status == .viewChange)
    guard isFirst || (message.view == view && !leads && isOff(.startViewOnce)) else {
      return message.view < view
        ? .refused(.sameView, values) : .nothingNew(.startViewOnce, values)
    }
    view = message.view
    adopt(log.batches, &effects)
    becomeNormal(&effects)
    if end > log.committed { send(.prepareOk(end), to: primary, &effects) }
    executeCommitted(log.committed, &effects)
    return .accepted(.startViewOnce, values)
  }

  /// The current view and the last normal view, as the values of a rule result.
  private var normality: Values { Values(.view, view.number, .ownView, lastNormal.number) }

  /// Returns to normal status in the current view.
  ///
  /// The last normal view is updated here, not at the start of the view change (VRR 4.2).
  mutating func becomeNormal(_ effects: inout [Effect]) {
    status = .normal
    lastNormal = view
    reportRule(.accepted(.lastNormalOnNormal, normality), &effects)
    early = []
    question = nil
    replicaTimers.viewChange.stop(&effects)
    write(&effects)
    effects.append(.observed(.view(view, active: true, nil)))
  }

  /// Replaces the log with `batches`, rewriting only the entries after the common prefix.
  mutating func adopt(_ batches: [Batch], _ effects: inout [Effect]) {
    cut(after: zip(entries, batches).prefix { $0 == $1 }.count, &effects)
    for batch in batches.dropFirst(entries.count) { append(batch, &effects) }
  }

  mutating func cut(after count: Int, _ effects: inout [Effect]) {
    guard count < entries.count else { return }
    entries.truncate(to: count)
    effects.append(.write(.benign(.end(end))))
  }
}

extension ViewstampedReplica.DoViewChange {
  /// The sender, last normal view and log length, by which the new primary ranks DO-VIEW-CHANGEs.
  fileprivate var values: Values {
    Values(.replica, replica.index, .view, lastNormal.number, .n, log.end.number)
  }
}
