internal import PBFT

/// The view change: all replicas move to the next view, whose primary adopts the most recent log
/// (VR Revisited §4.2).
extension ViewstampedReplica {
  /// Starts a view change to a later view, and broadcasts START-VIEW-CHANGE.
  mutating func startViewChange(to view: View, _ effects: inout [Effect]) {
    self.view = view
    status = .viewChange
    if isOff(.lastNormalOnNormal) { lastNormalView = view }
    reportRuleResult(.notYet(.lastNormalOnNormal, currentAndLastNormalView), &effects)
    viewChangeSenders = ReplicaSet()
    doViewChanges = []
    hasIssuedDoViewChange = false
    bufferedPrepares = []
    stateRequest = nil
    // This count drives the exponential back-off of `electionTimeout` (not in the paper).
    consecutiveViewChanges += 1
    replicaTimers.viewChange.stop(&effects)
    persistView(&effects)
    effects.append(.observed(.view(view, active: false, nil)))
    effects.append(.broadcast(makeMessage(.startViewChange)))
    submitDoViewChangeIfReady(&effects)
  }

  /// Submits this replica's DO-VIEW-CHANGE once a quorum has joined the view change.
  ///
  /// Waiting for a quorum ensures that the new view number survives a crash of this replica (VR
  /// Revisited §4.2, §8.2). If the rule `two-exchanges` is disabled, the replica does not wait.
  mutating func submitDoViewChangeIfReady(_ effects: inout [Effect]) {
    guard status == .viewChange, !hasIssuedDoViewChange else { return }
    let quorumCheck = participantQuorumCheck
    guard quorumCheck.verdict == .accepted || isOff(.twoExchanges) else {
      return reportRuleResult(quorumCheck, &effects)
    }
    hasIssuedDoViewChange = true
    if isPrimary {
      store(DoViewChange(replica: id, log: ownLog, lastNormalView: lastNormalView))
      startViewIfReady(&effects)
    } else {
      sendDoViewChange(&effects)
    }
  }

  /// The result of checking that a quorum has joined the view change.
  ///
  /// This replica counts too, so it needs one message fewer than the quorum size.
  private var participantQuorumCheck: RuleResult {
    .quorumResult(
      .twoExchanges, have: viewChangeSenders.count, need: settings.voteThresholds.quorum - 1,
      in: view)
  }

  func sendDoViewChange(_ effects: inout [Effect]) {
    send(.doViewChange(ownLog, lastNormal: lastNormalView), to: primary, &effects)
  }

  var ownLog: ViewLog { ViewLog(after: .zero, log, committed: executed) }

  private mutating func store(_ doViewChange: DoViewChange) {
    doViewChanges.removeAll { $0.replica == doViewChange.replica }
    doViewChanges.append(doViewChange)
  }

  /// Joins the sender's view change, and records the sender as a participant.
  ///
  /// One message is enough to join, because VR assumes no Byzantine replicas (VR Revisited §4.2).
  /// Returns the reason for ignoring the message, or nil if the message is accepted.
  private mutating func joinViewChange(
    _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult? {
    if message.view > view {
      guard !isOff(.oneVoiceCalls) else {
        return .refused(.oneVoiceCalls, comparedViewNumbers(message))
      }
      reportRuleResult(.accepted(.oneVoiceCalls, comparedViewNumbers(message)), &effects)
      startViewChange(to: message.view, &effects)
    }
    if message.view == view, status == .viewChange {
      viewChangeSenders.insert(message.replica)
      return nil
    }
    // The sender may have missed the start of the current view, so the primary resends START-VIEW.
    if isLeader { send(.startView(ownLog), to: message.replica, &effects) }
    return .nothingNew(.oneVoiceCalls, comparedViewNumbers(message))
  }

  mutating func handleStartViewChange(_ message: CrashTolerantMessage, _ effects: inout [Effect])
    -> RuleResult
  {
    if let result = joinViewChange(message, &effects) { return result }
    let quorumCheck = participantQuorumCheck
    submitDoViewChangeIfReady(&effects)
    return quorumCheck
  }

  /// Handles a DO-VIEW-CHANGE, and counts its sender as having joined the view change.
  mutating func handleDoViewChange(
    _ doViewChange: DoViewChange, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    if let result = joinViewChange(message, &effects) { return result }
    guard isPrimary else { return .refused(.fromPrimary, comparedViewNumbers(message)) }
    store(doViewChange)
    let quorumCheck = doViewChangeQuorumCheck
    submitDoViewChangeIfReady(&effects)
    startViewIfReady(&effects)
    return quorumCheck
  }

  /// The result of checking that the new primary has a quorum of DO-VIEW-CHANGEs.
  private var doViewChangeQuorumCheck: RuleResult {
    .quorumResult(
      .doViewChangeQuorum, have: doViewChanges.count, need: settings.voteThresholds.newView,
      in: view)
  }

  /// Starts the view once the new primary has the logs of a quorum, including its own (VR Revisited
  /// §4.2).
  private mutating func startViewIfReady(_ effects: inout [Effect]) {
    guard status == .viewChange, hasIssuedDoViewChange,
      doViewChangeQuorumCheck.verdict == .accepted,
      let chosenDoViewChange = bestDoViewChange
    else {
      return
    }
    let highestCommitted =
      isOff(.highestCommit) ? executed : doViewChanges.map(\.log.committed).max() ?? executed
    reportRuleResult(doViewChangeQuorumCheck, &effects)
    for doViewChange in doViewChanges {
      let isChosen = doViewChange.replica == chosenDoViewChange.replica
      reportRuleResult(
        RuleResult(.latestNormalView, isChosen ? .accepted : .notYet, doViewChange.rankingCriteria),
        &effects
      )
      reportRuleResult(
        RuleResult(
          .highestCommit, doViewChange.log.committed == highestCommitted ? .accepted : .notYet,
          Values(.replica, doViewChange.replica.index, .n, doViewChange.log.committed.number)),
        &effects)
    }
    highestAcknowledged = Array(repeating: .zero, count: highestAcknowledged.count)
    adoptLog(chosenDoViewChange.log.batches, &effects)
    becomeNormal(&effects)
    effects.append(
      .broadcast(
        makeMessage(
          .startView(ViewLog(after: .zero, log, committed: min(highestCommitted, logEnd))))))
    executeCommitted(highestCommitted, &effects)
    lastAnnouncedCommit = max(min(highestCommitted, logEnd), executed)
    commit(&effects)
    proposeWaitingRequests(&effects)
  }

  /// The DO-VIEW-CHANGE with the most recent log, which the new primary adopts.
  ///
  /// Logs are ranked by the last view in which their sender operated normally, unless the rule
  /// `latest-normal-view` is disabled. Ties go to the longer log, and then to the lower replica ID.
  public var bestDoViewChange: DoViewChange? {
    doViewChanges.min { lhs, rhs in
      if lhs.lastNormalView != rhs.lastNormalView, !isOff(.latestNormalView) {
        return lhs.lastNormalView > rhs.lastNormalView
      }
      return lhs.log.end == rhs.log.end
        ? lhs.replica < rhs.replica : lhs.log.end > rhs.log.end
    }
  }

  /// Handles a START-VIEW: adopts the new primary's log and returns to normal status, unless the
  /// message is outdated or a duplicate.
  mutating func handleStartView(
    _ log: ViewLog, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let viewNumbers = comparedViewNumbers(message)
    // A late duplicate must not erase the entries appended since the view began (not in the paper).
    let startsNewView = message.view > view || (message.view == view && status == .viewChange)
    guard startsNewView || (message.view == view && !isLeader && isOff(.startViewOnce)) else {
      return message.view < view
        ? .refused(.sameView, viewNumbers) : .nothingNew(.startViewOnce, viewNumbers)
    }
    view = message.view
    adoptLog(log.batches, &effects)
    becomeNormal(&effects)
    if logEnd > log.committed { send(.prepareOk(logEnd), to: primary, &effects) }
    executeCommitted(log.committed, &effects)
    return .accepted(.startViewOnce, viewNumbers)
  }

  /// The current view and the last view in which the replica operated normally, for reporting in a
  /// `RuleResult`.
  private var currentAndLastNormalView: Values {
    Values(.view, view.number, .ownView, lastNormalView.number)
  }

  /// Resumes normal operation in the current view.
  ///
  /// `lastNormalView` must advance only now, not when the view change starts (VR Revisited §4.2).
  mutating func becomeNormal(_ effects: inout [Effect]) {
    status = .normal
    lastNormalView = view
    reportRuleResult(.accepted(.lastNormalOnNormal, currentAndLastNormalView), &effects)
    bufferedPrepares = []
    stateRequest = nil
    replicaTimers.viewChange.stop(&effects)
    persistView(&effects)
    effects.append(.observed(.view(view, active: true, nil)))
  }

  /// Replaces the log with `batches`, rewriting only the entries after the common prefix.
  mutating func adoptLog(_ batches: [Batch], _ effects: inout [Effect]) {
    truncateLog(after: zip(entries, batches).prefix { $0 == $1 }.count, &effects)
    for batch in batches.dropFirst(entries.count) { append(batch, &effects) }
  }

  mutating func truncateLog(after count: Int, _ effects: inout [Effect]) {
    guard count < entries.count else { return }
    entries.truncate(to: count)
    effects.append(.write(.benign(.end(logEnd))))
  }
}

extension ViewstampedReplica.DoViewChange {
  /// The values by which the new primary ranks DO-VIEW-CHANGEs: the last normal view, the log
  /// length and, to break ties, the sender's ID.
  fileprivate var rankingCriteria: Values {
    Values(.replica, replica.index, .view, lastNormalView.number, .n, log.end.number)
  }
}
