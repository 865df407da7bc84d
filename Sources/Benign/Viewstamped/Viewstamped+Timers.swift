public import PBFT

/// Three timers: patience with the primary, what is said again, and the COMMIT of a primary that has nothing to propose.
extension ViewstampedReplica {
  /// After every event each timer runs if there is a reason for it.
  mutating func settleTimers(_ effects: inout [Effect]) {
    bells.patience.settle(patience, seen: executed.number + bells.heard, &effects)
    bells.again.settle(resendPeriod, &effects)
    bells.silence.settle(
      leads ? executed > announced ? Self.pause : settings.heartbeat : nil,
      seen: executed.number + end.number, &effects)
  }

  /// How long a primary that has executed something waits for the next request before it tells the others.
  static var pause: Duration { .milliseconds(100) }

  /// T, and longer after view changes in vain.
  ///
  /// Each view change in a row doubles the wait, until something new is executed (added here).
  public var wait: Duration {
    settings.viewChangeTimeout.doubled(isOff(.backOff) ? 0 : viewsInVain)
  }

  /// How long it waits for who leads, or is to lead; nil where it waits for nothing.
  private var patience: Duration? {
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

  /// When it says something again; nil where all has been heard.
  private var resendPeriod: Duration? {
    let period = settings.resendPeriod
    if isOff(.resend) { return nil }
    if status != .normal || question != nil || end > executed { return period }
    guard leads, reminders < Self.mostReminders, isAnybodyBehind else { return nil }
    return period.doubled(reminders)
  }

  /// How often those are told once more who have not acknowledged what is executed.
  static var mostReminders: Int { 6 }

  private var isAnybodyBehind: Bool { holders(of: executed) < acknowledged.count - 1 }

  mutating func ring(_ name: TimerName, _ token: Int, _ effects: inout [Effect]) {
    switch name {
    case .viewChange where bells.patience.rings(token):
      guard status != .recovering, !isOff(.timeout) else { return }
      tell(.accepted(.timeout, Values(.ownView, view.number, .view, view.next.number)), &effects)
      enter(view.next, &effects)
    case .resend where bells.again.rings(token): sayAgain(&effects)
    case .idle where bells.silence.rings(token):
      guard leads else { return }
      announced = executed
      effects.append(.broadcast(say(.commit(executed))))
    default: tell(.nothingNew(.timerCurrent, Values(.replica, id.index)), &effects)
    }
  }

  private mutating func sayAgain(_ effects: inout [Effect]) {
    tell(.accepted(.resend, Values(.executed, executed.number, .view, view.number)), &effects)
    switch status {
    case .recovering: askToRecover(&effects)
    case .viewChange:
      effects.append(.broadcast(say(.startViewChange)))
      if hasOffered, !isPrimary { sendLog(&effects) }
    case .normal where leads: tellAgain(&effects)
    case .normal:
      if end > executed { effects.append(.send(say(.prepareOk(end)), to: .replica(primary))) }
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
    guard end <= executed else {
      for n in executed.number..<end.number {
        broadcast(entries[n], at: SequenceNumber(n + 1), &effects)
      }
      return
    }
    reminders += 1
    for index in acknowledged.indices
    where index != id.index && acknowledged[index] < executed {
      effects.append(.send(say(.commit(executed)), to: .replica(ReplicaID(index))))
    }
  }
}

extension Settings {
  /// Who comes after a replica in turn, oneself left out.
  func replica(after replica: ReplicaID, butNot own: ReplicaID) -> ReplicaID {
    let count = cluster.replicaCount
    let next = ReplicaID((replica.index + 1) % count)
    return next == own ? ReplicaID((next.index + 1) % count) : next
  }
}
