public import PBFT

/// The timeouts of a VR replica, and the handlers for its timers.
extension ViewstampedReplica {
  /// The view-change timeout, including exponential back-off.
  ///
  /// Each consecutive view change doubles the timeout, until a new entry is executed (not in the
  /// paper).
  public var wait: Duration {
    settings.viewChangeTimeout.doubled(isOff(.backOff) ? 0 : viewsInVain)
  }

  /// How long the replica waits for the current or next primary; nil if it is not waiting.
  var leaderTimeout: Duration? {
    let isNeeded =
      switch status {
      // A backup waits while it knows of an unexecuted request, or expects heartbeats (VRR 4.2).
      // The first condition is taken from PBFT, so that the protocols can be compared.
      case .normal:
        !isPrimary && (!waiting.isEmpty || end > executed || settings.heartbeat != nil)
      // The timer starts once a quorum is known to have entered this view (not in the paper).
      case .viewChange: callers.count + 1 >= settings.needs.quorum
      case .recovering: false
      }
    return isNeeded ? wait : nil
  }

  var awaitsAnswer: Bool { status != .normal || question != nil || end > executed }

  func isLagging(_ replica: ReplicaID) -> Bool {
    replica != id && acknowledged[replica.index] < executed
  }

  mutating func timeOut(_ effects: inout [Effect]) {
    guard status != .recovering else { return }
    reportRule(
      .accepted(.timeout, Values(.ownView, view.number, .view, view.next.number)), &effects)
    enter(view.next, &effects)
  }

  mutating func resend(_ effects: inout [Effect]) {
    switch status {
    case .recovering: askToRecover(&effects)
    case .viewChange:
      effects.append(.broadcast(makeMessage(.startViewChange)))
      if hasOffered, !isPrimary { sendLog(&effects) }
    case .normal where leads: tellAgain(&effects)
    case .normal:
      if end > executed { send(.prepareOk(end), to: primary, &effects) }
    }
    if var question {
      // Any replica in the requested view can answer, so retry with the next replica.
      question.replica = settings.replica(after: question.replica, butNot: id)
      self.question = question
      send(question, &effects)
    }
  }

  /// Resends the PREPAREs of uncommitted entries or, if there are none, reminds lagging backups of
  /// the last commit up to six times.
  private mutating func tellAgain(_ effects: inout [Effect]) {
    // A replica misled by a Byzantine peer may have executed beyond the end of its current log.
    guard end > executed else { return remindLagging(&effects) }
    for n in executed.number..<end.number {
      broadcast(entries[n], at: SequenceNumber(n + 1), &effects)
    }
  }
}
