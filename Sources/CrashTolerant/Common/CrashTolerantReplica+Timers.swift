internal import PBFT

/// The timers of VR and Multi-Paxos replicas, which start a view change, resend messages, and make
/// an idle leader send a COMMIT.
extension CrashTolerantReplica {
  /// How long a leader waits after executing a request before it sends a separate COMMIT.
  ///
  /// A new proposal during that time announces the commit instead.
  private static var commitDelay: Duration { .milliseconds(100) }

  /// The maximum number of times that a leader repeats a COMMIT to lagging replicas.
  private static var maxCommitResendCount: Int { 6 }

  /// Starts the timers that are needed and stops the others; called after every event.
  mutating func updateTimers(_ effects: inout [Effect]) {
    var timers: ReplicaTimers = replicaTimers
    timers.viewChange.update(
      leaderTimeout, progress: executed.number + timers.heartbeatCount, &effects)
    timers.resend.update(resendPeriod, &effects)
    timers.idle.update(idleCommitDelay, progress: executed.number + logEnd.number, &effects)
    replicaTimers = timers
  }

  /// The delay before the replica resends messages, or nil if no resend is planned.
  ///
  /// Unless resending is disabled, a replica resends while it awaits an answer. A leader also
  /// resends its COMMIT to lagging replicas, with exponential backoff, up to `maxCommitResendCount`
  /// times.
  private var resendPeriod: Duration? {
    if isOff(.resend) { return nil }
    if awaitsAnswer { return settings.resendPeriod }
    guard isLeader, commitResendCount < Self.maxCommitResendCount,
      (0..<settings.cluster.replicaCount).contains(where: { isLagging(ReplicaID($0)) })
    else { return nil }
    return settings.resendPeriod.doubled(commitResendCount)
  }

  /// The time until an idle leader sends a COMMIT; nil if it sends none.
  private var idleCommitDelay: Duration? {
    guard isLeader else { return nil }
    return executed > lastAnnouncedCommit ? Self.commitDelay : settings.heartbeat
  }

  /// Handles a timer's expiry, unless `token` shows that the timer was restarted or stopped after
  /// the expiry was scheduled.
  mutating func timerFired(_ name: TimerName, _ token: Int, _ effects: inout [Effect]) {
    switch name {
    case .viewChange where replicaTimers.viewChange.fire(token):
      if !isOff(.timeout) { handleViewChangeTimeout(&effects) }
    case .resend where replicaTimers.resend.fire(token):
      reportRuleResult(
        .accepted(.resend, Values(.executed, executed.number, .view, currentView.number)), &effects)
      resend(&effects)
    case .idle where replicaTimers.idle.fire(token):
      guard isLeader else { return }
      lastAnnouncedCommit = executed
      effects.append(.broadcast(makeMessage(.commit(executed))))
    default: reportRuleResult(.nothingNew(.timerCurrent, Values(.replica, id.index)), &effects)
    }
  }

  /// Resends the leader's COMMIT to the replicas that lag behind.
  mutating func resendCommitToLagging(_ effects: inout [Effect]) {
    commitResendCount += 1
    for replica in settings.cluster.replicas where isLagging(replica) {
      send(.commit(executed), to: replica, &effects)
    }
  }
}

extension Settings {
  /// Returns the next replica in round-robin order, skipping `excluded`.
  func replica(after replica: ReplicaID, skipping excluded: ReplicaID) -> ReplicaID {
    let replicaCount = cluster.replicaCount
    let nextReplica = ReplicaID((replica.index + 1) % replicaCount)
    return nextReplica == excluded ? ReplicaID((nextReplica.index + 1) % replicaCount) : nextReplica
  }
}
