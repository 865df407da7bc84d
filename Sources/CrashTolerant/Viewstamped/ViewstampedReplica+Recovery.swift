internal import PBFT

/// State transfer for a replica that has missed messages (VR Revisited §5.2), and recovery for one
/// that has lost its state (VR Revisited §4.3).
extension ViewstampedReplica {
  /// Sends a GET-STATE for the view's log entries after `start`, unless the same request is already
  /// pending.
  mutating func requestState(_ view: View, after start: SequenceNumber, _ effects: inout [Effect]) {
    let isAlreadyRequested =
      stateRequest.map { $0.view == view && $0.afterSequence == start } ?? false
    guard !isAlreadyRequested else { return }
    if view > self.view, isOff(.transferKeepsLog) {
      // The paper truncates the log at this point, before the replacement entries arrive (VR
      // Revisited §5.2).
      truncateLog(after: executed.number, &effects)
    }
    let primary = settings.primary(of: view)
    let stateRequest = StateRequest(
      view: view, afterSequence: start,
      replica: primary == id ? settings.replica(after: id, skipping: id) : primary)
    self.stateRequest = stateRequest
    send(stateRequest, &effects)
  }

  func send(_ stateRequest: StateRequest, _ effects: inout [Effect]) {
    effects.append(
      .send(
        executor.message(.getState(after: stateRequest.afterSequence), in: stateRequest.view),
        to: .replica(stateRequest.replica)))
  }

  /// Handles a GET-STATE: replies with the log entries after `start` if this replica is active in
  /// the requested view.
  func handleGetState(
    _ start: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    // A replica in another view, or in a view change, has no log for the requested view (VR
    // Revisited §5.2).
    guard isInActiveView(message) else {
      // A sender in an older view has missed the START-VIEW, so the primary resends it (not in the
      // paper).
      if isLeader, message.view < view { send(.startView(ownLog), to: message.replica, &effects) }
      return .refused(.stateFromNormal, comparedViewNumbers(message))
    }
    reportRuleResult(.accepted(.stateFromNormal, comparedViewNumbers(message)), &effects)
    let missingEntries = entries.dropFirst(max(start.number, 0))
    send(
      .newState(ViewLog(after: start, Array(missingEntries), committed: executed)),
      to: message.replica,
      &effects)
    return .accepted(
      .statusHelps, Values(.replica, message.replica.index, .have, missingEntries.count))
  }

  /// Handles a NEW-STATE.
  ///
  /// By default, the replica keeps its log until this message brings the replacement entries. If
  /// the rule `transferKeepsLog` is disabled, the replica truncates the log when it requests the
  /// entries, as in the VR paper.
  mutating func handleNewState(
    _ log: ViewLog, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let resultDetails = Values(.n, log.end.number, .executed, executed.number)
    guard let stateRequest, stateRequest.view == message.view,
      stateRequest.afterSequence == log.start
    else {
      return .nothingNew(.transferKeepsLog, resultDetails)
    }
    self.stateRequest = nil
    if message.view == view, status == .normal {
      // Skip the entries that this replica has appended since it sent the GET-STATE.
      for batch in log.batches.dropFirst(max(0, logEnd.number &- log.start.number)) {
        append(batch, &effects)
      }
      discardObsoletePrepares()
    } else {
      guard log.start <= logEnd else { return .refused(.transferKeepsLog, resultDetails) }
      view = message.view
      adoptLog(Array(self.entries.prefix(log.start.number)) + log.batches, &effects)
      becomeNormal(&effects)
    }
    if !isPrimary { send(.prepareOk(logEnd), to: primary, &effects) }
    executeCommitted(log.committed, &effects)
    return .accepted(.transferKeepsLog, resultDetails)
  }

  // MARK: Recovery

  /// Broadcasts a RECOVERY if the replica has lost its state.
  mutating func broadcastRecovery(_ effects: inout [Effect]) {
    guard let recovery else { return }
    // Store the nonce so that it is never reused. The nonce survives even a simulated loss of the
    // disk's other data.
    effects.append(.write(.benign(.recovery(nonce: recovery.nonce))))
    effects.append(
      .broadcast(executor.message(.recovery(nonce: recovery.nonce), in: recovery.minimumView)))
  }

  /// Answers a RECOVERY if this replica's status is normal and its view is not behind the sender's.
  ///
  /// Only the primary includes its log in the response.
  mutating func answerRecovery(
    _ nonce: Int, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard status == .normal else { return .refused(.stateFromNormal, comparedViewNumbers(message)) }
    guard message.view <= view else {
      // The sender had reached a higher view before losing its state. Change to that view so that
      // the sender can rejoin. If the sender would be the primary, go one view further (not in the
      // paper).
      let senderIsPrimary = settings.primary(of: message.view) == message.replica
      startViewChange(to: senderIsPrimary ? message.view.next : message.view, &effects)
      return .kept(.viewSurvives, comparedViewNumbers(message))
    }
    send(.recoveryResponse(nonce: nonce, isPrimary ? ownLog : nil), to: message.replica, &effects)
    return .accepted(.statusHelps, Values(.replica, message.replica.index, .have, 1))
  }

  /// Handles a RECOVERY-RESPONSE.
  ///
  /// Recovery normally needs responses from a quorum. One of them must come from the primary of the
  /// highest view reported, and carry its log (VR Revisited §4.3).
  mutating func handleRecoveryResponse(
    _ message: CrashTolerantMessage, _ nonce: Int, _ log: ViewLog?, _ effects: inout [Effect]
  ) -> RuleResult {
    guard var recovery else { return .nothingNew(.recoveryNonce) }
    guard nonce == recovery.nonce || isOff(.recoveryNonce) else {
      return .refused(.recoveryNonce, Values(.have, nonce, .need, recovery.nonce))
    }
    recovery.responses.removeAll { $0.replica == message.replica }
    recovery.responses.append(
      Recovery.Response(replica: message.replica, view: message.view, log: log))
    self.recovery = recovery
    let requiredCount = isOff(.recoveryQuorum) ? 1 : settings.voteThresholds.quorum
    let responseCount = recovery.responses.count
    let highestView = recovery.responses.map(\.view).max() ?? view
    let primaryResponse = recovery.responses.first {
      $0.view == highestView && $0.replica == settings.primary(of: highestView)
    }
    let resultDetails = Values(
      .have, responseCount, .need, requiredCount, .view, highestView.number)
    guard responseCount >= requiredCount, let log = primaryResponse?.log else {
      return .notYet(.recoveryQuorum, resultDetails)
    }
    let highestAndMinimumViews = Values(
      .view, highestView.number, .ownView, recovery.minimumView.number)
    guard highestView >= recovery.minimumView else {
      return .notYet(.viewSurvives, highestAndMinimumViews)
    }
    reportRuleResult(.accepted(.viewSurvives, highestAndMinimumViews), &effects)
    self.recovery = nil
    view = highestView
    adoptLog(log.batches, &effects)
    becomeNormal(&effects)
    if logEnd > log.committed { send(.prepareOk(logEnd), to: primary, &effects) }
    executeCommitted(log.committed, &effects)
    return .accepted(.recoveryQuorum, resultDetails)
  }
}
