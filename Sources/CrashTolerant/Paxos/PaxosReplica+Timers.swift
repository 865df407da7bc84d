public import PBFT

/// The timeouts of a Multi-Paxos replica and the handling of expired timers.
extension PaxosReplica {
  private var hasUnexecutedEntries: Bool { entries.last.map { $0.sequence > executed } ?? false }

  /// The election timeout, with exponential back-off.
  ///
  /// The timeout starts at the view-change timeout. Unless back-off is disabled, it doubles (at
  /// most 20 times) with each election that this replica has started since it last executed an
  /// entry.
  public var electionTimeout: Duration {
    settings.viewChangeTimeout.doubled(isOff(.backOff) ? 0 : electionCountSinceProgress)
  }

  /// How long a follower waits for the leader before starting an election, or nil if it is not
  /// waiting.
  ///
  /// Competing candidates could interrupt each other for ever, and Paxos Made Simple §2.4
  /// prescribes no particular remedy. By default, the timeout grows after each failed election and
  /// is staggered: the next replica after the leader, in ID order, times out first.
  var leaderTimeout: Duration? {
    guard role == .follower, hasUnexecutedEntries || !waiting.isEmpty || settings.heartbeat != nil
    else {
      return nil
    }
    let baseTimeout = settings.viewChangeTimeout
    guard !isOff(.duelBackOff) else { return baseTimeout }
    let replicaCount = settings.cluster.replicaCount
    let positionAfterLeader = (id.index - leader.index - 1 + 2 * replicaCount) % replicaCount
    return Duration(
      microseconds: electionTimeout.microseconds + positionAfterLeader
        * (baseTimeout.microseconds / 4))
  }

  var awaitsAnswer: Bool { role == .candidate || pendingCatchUp != nil || hasUnexecutedEntries }

  func isLagging(_ replica: ReplicaID) -> Bool {
    votes.first { $0.sequence == executed }.map { !$0.senders.contains(replica) } ?? false
  }

  mutating func handleViewChangeTimeout(_ effects: inout [Effect]) {
    guard role == .follower else { return }
    let nextBallot: View = View(id.index, in: highestRound + 1)
    reportRuleResult(
      .accepted(.timeout, Values(.ownView, promisedBallot.number, .view, nextBallot.number)),
      &effects)
    reportRuleResult(
      RuleResult(
        .duelBackOff, electionCountSinceProgress > 0 ? .accepted : .notYet,
        Values(.view, nextBallot.number, .have, electionCountSinceProgress)), &effects)
    startElection(&effects)
  }

  mutating func resend(_ effects: inout [Effect]) {
    switch role {
    // A candidate repeats its PREPARE without raising its ballot; other replicas notify it if a
    // higher ballot exists.
    case .candidate: broadcastPrepare(&effects)
    case .leader: resendAsLeader(&effects)
    case .follower:
      for entry in unexecutedEntries
      where entry.ballot == promisedBallot && leader != id {
        send(.accepted(entry.sequence), to: leader, &effects)
      }
    }
    if var pendingCatchUp {
      pendingCatchUp.replica = settings.replica(after: pendingCatchUp.replica, skipping: id)
      self.pendingCatchUp = pendingCatchUp
      send(pendingCatchUp, &effects)
    }
  }

  /// Resends the ACCEPTs of unexecuted entries.
  ///
  /// If every entry has executed, the leader resends its COMMIT to lagging replicas instead, up to
  /// `maxCommitResendCount` times.
  private mutating func resendAsLeader(_ effects: inout [Effect]) {
    let pendingEntries = unexecutedEntries
    guard !pendingEntries.isEmpty else { return resendCommitToLagging(&effects) }
    for entry in pendingEntries { broadcast(entry.batch, at: entry.sequence, &effects) }
  }
}
