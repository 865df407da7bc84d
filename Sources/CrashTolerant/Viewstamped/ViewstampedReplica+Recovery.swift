internal import PBFT

/// Who has missed something asks for it (VRR 5.2), and who has lost everything for all (VRR 4.3).
extension ViewstampedReplica {
  /// Sends a GET-STATE for what comes after this number in a view.
  mutating func ask(_ view: View, after start: SequenceNumber, _ effects: inout [Effect]) {
    let isOpen = question.map { $0.view == view && $0.start == start } ?? false
    guard !isOpen else { return }
    if view > self.view, isOff(.transferKeepsLog) {
      // The paper cuts the log here already, before the new end of it has come (VRR 5.2).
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

  /// A GET-STATE is answered by whoever is in that view.
  func answer(
    _ start: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    // Who is in another view, or changes it, has no log of this one (VRR 5.2).
    guard isOfThisView(message) else {
      // It has missed that a view has begun (added here).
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

  /// A NEW-STATE: only now the log is cut, when the new end of it is here (added here).
  mutating func process(
    _ log: ViewLog, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let values = Values(.n, log.end.number, .executed, executed.number)
    guard let question, question.view == message.view, question.start == log.start else {
      return .nothingNew(.transferKeepsLog, values)
    }
    self.question = nil
    if message.view == view, status == .normal {
      // It may have gone on meanwhile.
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

  /// It has lost its memory, and asks everybody.
  mutating func askToRecover(_ effects: inout [Effect]) {
    guard let recovery else { return }
    // A number is used once, also if it loses its memory again.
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
      // It has been further than anybody here: they go there, so that it can find its way back (added here). It
      // cannot lead them itself.
      let isLeader = settings.primary(of: message.view) == message.replica
      enter(isLeader ? message.view.next : message.view, &effects)
      return .kept(.viewSurvives, values(message))
    }
    send(.recoveryResponse(nonce: nonce, isPrimary ? ownLog : nil), to: message.replica, &effects)
    return .accepted(.statusHelps, Values(.replica, message.replica.index, .have, 1))
  }

  /// A RECOVERY-RESPONSE: it takes q of them, and the log of the primary of the highest view among them (VRR 4.3).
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
