internal import PBFT

/// The view change: everybody goes to the next view, and its primary takes the newest log (VRR 4.2).
extension ViewstampedReplica {
  /// Leaves its view for a later one.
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
    // Each view change in a row doubles the wait for the next, until something new is executed (added here).
    viewsInVain += 1
    replicaTimers.viewChange.stop(&effects)
    write(&effects)
    effects.append(.observed(.view(view, active: false, nil)))
    effects.append(.broadcast(makeMessage(.startViewChange)))
    offerLog(&effects)
  }

  /// Sends its log once enough others are in the view too, so that a crash cannot make the view forgotten (VRR 4.2, 8.2).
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

  /// Whether q - 1 others are known to be in its view.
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

  /// Somebody is in a later view: one voice is enough, since nobody lies (VRR 4.2).
  ///
  /// Returns why the message does not count, or nil.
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
    // It has missed that a view has begun.
    if leads { send(.startView(ownLog), to: message.replica, &effects) }
    return .nothingNew(.oneVoiceCalls, values(message))
  }

  /// A START-VIEW-CHANGE.
  mutating func join(_ message: CrashTolerantMessage, _ effects: inout [Effect]) -> RuleResult {
    if let finding = follow(message, &effects) { return finding }
    let exchange = exchange
    offerLog(&effects)
    return exchange
  }

  /// A DO-VIEW-CHANGE: its sender is in the view too.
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

  /// Whether it holds the logs of q replicas.
  private var tally: RuleResult {
    .tally(.doViewChangeQuorum, have: offers.count, need: settings.needs.newView, in: view)
  }

  /// The new primary begins with the logs of q replicas, its own among them (VRR 4.2).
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

  /// The log of the largest last normal view; the length decides only among equals, and then the number of the replica.
  public var choice: DoViewChange? {
    offers.min { one, other in
      if one.lastNormal != other.lastNormal, !isOff(.latestNormalView) {
        return one.lastNormal > other.lastNormal
      }
      return one.log.end == other.log.end
        ? one.replica < other.replica : one.log.end > other.log.end
    }
  }

  /// A START-VIEW.
  mutating func start(
    _ log: ViewLog, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let values = values(message)
    // A late copy must not undo what has been appended since (added here).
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

  /// Its view, and how new its log is.
  private var normality: Values { Values(.view, view.number, .ownView, lastNormal.number) }

  /// The last normal view moves now, and not when the view was asked for (VRR 4.2).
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

  /// Its log is this from now on.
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
  /// What it is judged by: whose it is, how new it is, and how long.
  fileprivate var values: Values {
    Values(.replica, replica.index, .view, lastNormal.number, .n, log.end.number)
  }
}
