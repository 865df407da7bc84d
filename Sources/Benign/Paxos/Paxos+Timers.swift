public import PBFT

/// Three timers: patience with the leader, what is said again, and the COMMIT of a leader that has nothing to propose.
extension PaxosReplica {
  /// After every event each timer runs if there is a reason for it.
  mutating func settleTimers(_ effects: inout [Effect]) {
    bells.patience.settle(patience, seen: executed.number + bells.heard, &effects)
    bells.again.settle(resendPeriod, &effects)
    bells.silence.settle(
      leads ? executed > announced ? ViewstampedReplica.pause : settings.heartbeat : nil,
      seen: executed.number + (entries.last?.sequence.number ?? 0), &effects)
  }

  private var hasUnexecuted: Bool { entries.last.map { $0.sequence > executed } ?? false }

  /// T, and longer after elections in vain.
  public var wait: Duration {
    settings.viewChangeTimeout.doubled(isOff(.backOff) ? 0 : electionsInVain)
  }

  /// How long a follower that knows of something unexecuted waits for its leader; nil where it waits for nothing.
  ///
  /// Proposers that overtake each other would go on for ever: each waits longer after an election in vain, and the one
  /// who comes after the leader waits least (PMS 2.4 leaves open how).
  private var patience: Duration? {
    guard role == .follower, hasUnexecuted || !waiting.isEmpty || settings.heartbeat != nil else {
      return nil
    }
    let ordinary = settings.viewChangeTimeout
    guard !isOff(.duelBackOff) else { return ordinary }
    let count = settings.cluster.replicaCount
    let turn = (id.index - leader.index - 1 + 2 * count) % count
    return Duration(microseconds: wait.microseconds + turn * (ordinary.microseconds / 4))
  }

  private var resendPeriod: Duration? {
    let period = settings.resendPeriod
    if isOff(.resend) { return nil }
    if role == .candidate || question != nil || hasUnexecuted { return period }
    guard leads, reminders < ViewstampedReplica.mostReminders, !behind.isEmpty else { return nil }
    return period.doubled(reminders)
  }

  /// Those who have not acknowledged the last number that is executed.
  private var behind: [ReplicaID] {
    guard let last = votes.first(where: { $0.sequence == executed }) else { return [] }
    return settings.cluster.replicas.filter { !last.senders.contains($0) }
  }

  mutating func ring(_ name: TimerName, _ token: Int, _ effects: inout [Effect]) {
    switch name {
    case .viewChange where bells.patience.rings(token):
      guard role == .follower, !isOff(.timeout) else { return }
      let next = View(id.index, in: round + 1)
      tell(.accepted(.timeout, Values(.ownView, promised.number, .view, next.number)), &effects)
      tell(
        Finding(
          .duelBackOff, electionsInVain > 0 ? .accepted : .notYet,
          Values(.view, next.number, .have, electionsInVain)), &effects)
      stand(&effects)
    case .resend where bells.again.rings(token): sayAgain(&effects)
    case .idle where bells.silence.rings(token):
      guard leads else { return }
      announced = executed
      effects.append(.broadcast(say(.commit(executed))))
    default: tell(.nothingNew(.timerCurrent, Values(.replica, id.index)), &effects)
    }
  }

  private mutating func sayAgain(_ effects: inout [Effect]) {
    tell(.accepted(.resend, Values(.executed, executed.number, .view, promised.number)), &effects)
    switch role {
    // It never raises its ballot by itself: who overtakes it tells it so.
    case .candidate: ask(&effects)
    case .leader: tellAgain(&effects)
    case .follower:
      for entry in open
      where entry.ballot == promised && leader != id {
        effects.append(.send(say(.accepted(entry.sequence)), to: .replica(leader)))
      }
    }
    if var question {
      question.replica = settings.replica(after: question.replica, butNot: id)
      self.question = question
      send(question, &effects)
    }
  }

  /// What is not chosen is proposed again; who has not acknowledged what is hears of it up to six times more.
  private mutating func tellAgain(_ effects: inout [Effect]) {
    let open = open
    guard open.isEmpty else {
      for entry in open { broadcast(entry.batch, at: entry.sequence, &effects) }
      return
    }
    reminders += 1
    for replica in behind { effects.append(.send(say(.commit(executed)), to: .replica(replica))) }
  }
}
