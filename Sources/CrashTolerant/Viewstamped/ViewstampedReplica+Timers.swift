public import PBFT

/// When a replica of VR waits, and what it does when its timers expire.
extension ViewstampedReplica {
  /// The view-change timeout: T, and longer after failed view changes.
  ///
  /// Each view change in a row doubles the wait, until something new is executed (added here).
  public var wait: Duration {
    settings.viewChangeTimeout.doubled(isOff(.backOff) ? 0 : viewsInVain)
  }

  /// How long it waits for who leads, or is to lead; nil where it waits for nothing.
  var leaderTimeout: Duration? {
    let isNeeded =
      switch status {
      // Who does not lead waits while it knows of something that is not executed (VRR 4.2; the condition is PBFT's, so
      // that the protocols can be compared).
      case .normal:
        !isPrimary && (!waiting.isEmpty || end > executed || settings.heartbeat != nil)
      // The wait for the next view begins once q replicas are known to be in this one (added here).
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
      // Whoever is in that view can answer: the next one is asked.
      question.replica = settings.replica(after: question.replica, butNot: id)
      self.question = question
      send(question, &effects)
    }
  }

  /// What is not committed is proposed again; who has not acknowledged what is hears of it up to six times more.
  private mutating func tellAgain(_ effects: inout [Effect]) {
    // Who was lied to may have executed more than its log holds now.
    guard end > executed else { return remindLagging(&effects) }
    for n in executed.number..<end.number {
      broadcast(entries[n], at: SequenceNumber(n + 1), &effects)
    }
  }
}
