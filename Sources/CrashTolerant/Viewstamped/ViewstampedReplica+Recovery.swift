internal import PBFT

/// State transfer for a replica that has missed messages (VRR 5.2), and recovery for one that has
/// lost its state (VRR 4.3).
extension ViewstampedReplica {
  /// Sends a GET-STATE for the view's log entries after `start`, unless the same request is already
  /// pending.
  mutating func ask(_ view: View, after start: SequenceNumber, _ effects: inout [Effect]) {
    let isOpen = question.map { $0.view == view && $0.start == start } ?? false
    guard !isOpen else { return }
    if view > self.view, isOff(.transferKeepsLog) {
      // The paper truncates the log at this point, before the replacement entries arrive (VRR 5.2).
      cut(after: executed.number, &effects)
    }
    let primary = settings.primary(of: view)
    let question = StateRequest(
      view: view, start: start,
      replica: primary == id ? settings.replica(after: id, butNot: id) : primary)
    self.question = question
    send(question, &effects)
  }

  func send(_ question: StateRequest, _ effects: inout [Effect]) {
    effects.append(
      .send(
        executor.message(.getState(after: question.start), in: question.view),
        to: .replica(question.replica)))
  }

  /// Handles a GET-STATE: replies with the log entries after `start` if this replica is active in
  /// the requested view.
  func answer(
    _ start: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    // A replica in another view, or in a view change, has no log for the requested view (VRR 5.2).
    guard isOfThisView(message) else {
      // A sender in an older view has missed the START-VIEW, so resend it (not in the paper).
      if leads, message.view < view { send(.startView(ownLog), to: message.replica, &effects) }
      return .refused(.stateFromNormal, values(message))
    }
    reportRule(.accepted(.stateFromNormal, values(message)), &effects)
    let after = entries.dropFirst(max(start.number, 0))
    send(
      .newState(ViewLog(after: start, Array(after), committed: executed)), to: message.replica,
      &effects)
    return .accepted(.statusHelps, Values(.replica, message.replica.index, .have, after.count))
  }

  /// Handles a NEW-STATE.
  ///
  /// Unlike in the paper, the log is truncated only once the replacement entries have arrived.
  mutating func process(
    _ log: ViewLog, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let values = Values(.n, log.end.number, .executed, executed.number)
    guard let question, question.view == message.view, question.start == log.start else {
      return .nothingNew(.transferKeepsLog, values)
    }
    self.question = nil
    if message.view == view, status == .normal {
      // Skip the entries that this replica has appended since it sent the GET-STATE.
      for batch in log.batches.dropFirst(max(0, end.number &- log.start.number)) {
        append(batch, &effects)
      }
      dropEarly()
    } else {
      guard log.start <= end else { return .refused(.transferKeepsLog, values) }
      view = message.view
      adopt(Array(self.entries.prefix(log.start.number)) + log.batches, &effects)
      becomeNormal(&effects)
    }
    if !isPrimary { send(.prepareOk(end), to: primary, &effects) }
    executeCommitted(log.committed, &effects)
    return .accepted(.transferKeepsLog, values)
  }

  // MARK: Recovery

  /// Broadcasts a RECOVERY if the replica has lost its state.
  mutating func askToRecover(_ effects: inout [Effect]) {
    guard let recovery else { return }
    // The nonce is written to disk so that it is never reused, even after another loss of state.
    effects.append(.write(.benign(.recovery(nonce: recovery.nonce))))
    effects.append(
      .broadcast(executor.message(.recovery(nonce: recovery.nonce), in: recovery.least)))
  }

  /// Answers a RECOVERY; only a replica in normal status does, and only the primary sends its log.
  mutating func answerRecovery(
    _ nonce: Int, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard status == .normal else { return .refused(.stateFromNormal, values(message)) }
    guard message.view <= view else {
      // The recovering replica had reached a later view. Start a view change so that it can rejoin,
      // skipping that view if it would be the primary (not in the paper).
      let isLeader = settings.primary(of: message.view) == message.replica
      enter(isLeader ? message.view.next : message.view, &effects)
      return .kept(.viewSurvives, values(message))
    }
    send(.recoveryResponse(nonce: nonce, isPrimary ? ownLog : nil), to: message.replica, &effects)
    return .accepted(.statusHelps, Values(.replica, message.replica.index, .have, 1))
  }

  /// Handles a RECOVERY-RESPONSE.
  ///
  /// Recovery completes with a quorum of responses that includes the log of the primary of their
  /// highest view (VRR 4.3).
  mutating func recover(
    _ message: CrashTolerantMessage, _ nonce: Int, _ log: ViewLog?, _ effects: inout [Effect]
  ) -> RuleResult {
    guard var recovery else { return .nothingNew(.recoveryNonce) }
    guard nonce == recovery.nonce || isOff(.recoveryNonce) else {
      return .refused(.recoveryNonce, Values(.have, nonce, .need, recovery.nonce))
    }
    recovery.answers.removeAll { $0.replica == message.replica }
    recovery.answers.append(
      Recovery.Answer(replica: message.replica, view: message.view, log: log))
    self.recovery = recovery
    let needed = isOff(.recoveryQuorum) ? 1 : settings.needs.quorum
    let have = recovery.answers.count
    let highest = recovery.answers.map(\.view).max() ?? view
    let leader = recovery.answers.first {
      $0.view == highest && $0.replica == settings.primary(of: highest)
    }
    let values = Values(.have, have, .need, needed, .view, highest.number)
    guard have >= needed, let log = leader?.log else { return .notYet(.recoveryQuorum, values) }
    let survival = Values(.view, highest.number, .ownView, recovery.least.number)
    guard highest >= recovery.least else { return .notYet(.viewSurvives, survival) }
    reportRule(.accepted(.viewSurvives, survival), &effects)
    self.recovery = nil
    view = highest
    adopt(log.batches, &effects)
    becomeNormal(&effects)
    if end > log.committed { send(.prepareOk(end), to: primary, &effects) }
    executeCommitted(log.committed, &effects)
    return .accepted(.recoveryQuorum, values)
  }
}
