public import PBFT

/// The timeouts of a Multi-Paxos replica and the handling of expired timers.
extension PaxosReplica {
  private var hasUnexecuted: Bool { entries.last.map { $0.sequence > executed } ?? false }

  /// The election timeout: the view-change timeout, doubled for each election without progress.
  public var wait: Duration {
    settings.viewChangeTimeout.doubled(isOff(.backOff) ? 0 : electionsInVain)
  }

  /// How long a follower waits for the leader before starting an election, or nil if it is not
  /// waiting.
  ///
  /// Competing proposers could pre-empt each other for ever, so the timeout grows after each failed
  /// election and is shortest for the replica after the leader. Paxos Made Simple §2.4 leaves the
  /// method open.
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
    // A candidate repeats its PREPARE without raising its ballot; other replicas notify it if a
    // higher ballot exists.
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

  /// Resends the ACCEPTs of unexecuted entries or, if there are none, repeats the COMMIT to lagging
  /// replicas (up to six times).
  private mutating func tellAgain(_ effects: inout [Effect]) {
    let open = open
    guard !open.isEmpty else { return remindLagging(&effects) }
    for entry in open { broadcast(entry.batch, at: entry.sequence, &effects) }
  }
}
