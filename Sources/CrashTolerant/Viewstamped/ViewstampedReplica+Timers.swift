public import PBFT

/// The timeouts of a VR replica, and the handlers for its timers.
extension ViewstampedReplica {
  /// The view-change timeout, including exponential back-off if that rule is enabled.
  ///
  /// Back-off doubles the timeout with each view change until a new entry is executed. The VR paper
  /// has no back-off.
  public var electionTimeout: Duration {
    settings.viewChangeTimeout.doubled(isOff(.backOff) ? 0 : consecutiveViewChanges)
  }

  /// The duration of the view-change timer, or nil if the timer should not run.
  var leaderTimeout: Duration? {
    let isTimerNeeded =
      switch status {
      // A backup runs the timer if heartbeats are enabled (VR Revisited §4.2). As in PBFT, it also
      // runs the timer while a request waits to execute, which keeps the two protocols comparable.
      case .normal:
        !isPrimary && (!waiting.isEmpty || logEnd > executed || settings.heartbeat != nil)
      // The timer starts once a quorum is known to be changing to this view (not in the paper).
      case .viewChange: viewChangeSenders.count + 1 >= settings.voteThresholds.quorum
      case .recovering: false
      }
    return isTimerNeeded ? electionTimeout : nil
  }

  /// Whether the replica is waiting for other replicas in order to change views, recover, fetch
  /// state or commit an entry.
  var awaitsAnswer: Bool { status != .normal || stateRequest != nil || logEnd > executed }

  func isLagging(_ replica: ReplicaID) -> Bool {
    replica != id && highestAcknowledged[replica.index] < executed
  }

  mutating func handleViewChangeTimeout(_ effects: inout [Effect]) {
    guard status != .recovering else { return }
    reportRuleResult(
      .accepted(.timeout, Values(.ownView, view.number, .view, view.next.number)), &effects)
    startViewChange(to: view.next, &effects)
  }

  mutating func resend(_ effects: inout [Effect]) {
    switch status {
    case .recovering: broadcastRecovery(&effects)
    case .viewChange:
      effects.append(.broadcast(makeMessage(.startViewChange)))
      if hasIssuedDoViewChange, !isPrimary { sendDoViewChange(&effects) }
    case .normal where isLeader: resendAsPrimary(&effects)
    case .normal:
      if logEnd > executed { send(.prepareOk(logEnd), to: primary, &effects) }
    }
    if var stateRequest {
      // Any replica in the requested view can answer, so retry with the next replica.
      stateRequest.replica = settings.replica(after: stateRequest.replica, skipping: id)
      self.stateRequest = stateRequest
      send(stateRequest, &effects)
    }
  }

  /// Resends the PREPAREs of uncommitted entries.
  ///
  /// If every entry is committed, the primary resends its COMMIT to lagging backups instead, up to
  /// `maxCommitResendCount` times.
  private mutating func resendAsPrimary(_ effects: inout [Effect]) {
    // A Byzantine message can make `executed` exceed `logEnd`, so testing for equality is not
    // enough.
    guard logEnd > executed else { return resendCommitToLagging(&effects) }
    for n in executed.number..<logEnd.number {
      broadcastPrepare(entries[n], at: SequenceNumber(n + 1), &effects)
    }
  }
}
