public import PBFT

/// When a replica of Multi-Paxos waits, and what it does when its timers expire.
extension PaxosReplica {
  private var hasUnexecuted: Bool { entries.last.map { $0.sequence > executed } ?? false }

  /// The election timeout: T, and longer after failed elections.
  public var wait: Duration {
    settings.viewChangeTimeout.doubled(isOff(.backOff) ? 0 : electionsInVain)
  }

  /// How long a follower that knows of something unexecuted waits for its leader; nil where it waits for nothing.
  ///
  /// Proposers that overtake each other would go on for ever: each waits longer after a failed election, and the one
  /// who comes after the leader waits least (PMS 2.4 leaves open how).
  var leaderTimeout: Duration? {
    guard role == .follower, hasUnexecuted || !waiting.isEmpty || settings.heartbeat != nil else {
      return nil
    }
    let ordinary = settings.viewChangeTimeout
    guard !isOff(.duelBackOff) else { return ordinary }
    let count = settings.cluster.replicaCount
    let turn = (id.index - leader.index - 1 + 2 * count) % count
    return Duration(microseconds: wait.microseconds + turn * (ordinary.microseconds / 4))
  }

  var awaitsAnswer: Bool { role == .candidate || question != nil || hasUnexecuted }

  func isLagging(_ replica: ReplicaID) -> Bool {
    votes.first { $0.sequence == executed }.map { !$0.senders.contains(replica) } ?? false
  }

  mutating func timeOut(_ effects: inout [Effect]) {
    guard role == .follower else { return }
    let next: View = View(id.index, in: round + 1)
    reportRule(.accepted(.timeout, Values(.ownView, promised.number, .view, next.number)), &effects)
    reportRule(
      RuleResult(
        .duelBackOff, electionsInVain > 0 ? .accepted : .notYet,
        Values(.view, next.number, .have, electionsInVain)), &effects)
    startElection(&effects)
  }

  mutating func resend(_ effects: inout [Effect]) {
    switch role {
    // It never raises its ballot by itself: who overtakes it tells it so.
    case .candidate: ask(&effects)
    case .leader: tellAgain(&effects)
    case .follower:
      for entry in open
      where entry.ballot == promised && leader != id {
        send(.accepted(entry.sequence), to: leader, &effects)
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
    guard !open.isEmpty else { return remindLagging(&effects) }
    for entry in open { broadcast(entry.batch, at: entry.sequence, &effects) }
  }
}
