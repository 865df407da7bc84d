package import PBFT
internal import Simulation

/// Descriptions of each replica's view-change timer and the effect of its expiry.
extension ViewChangeFormatter {
  func timerDeadline(_ id: ReplicaID) -> Instant? {
    pendingTimers.first { $0.owner == .replica(id) && $0.name == .viewChange && !$0.isTwin }?.due
  }

  /// Returns the replica's state; nil if it has crashed or does not run PBFT.
  private func runningReplica(_ id: ReplicaID) -> Replica? {
    world.isCrashed(id) ? nil : world.pbftReplica(id)
  }

  /// Describes a replica's view-change timer: its deadline, its duration and the effect of its
  /// expiry.
  ///
  /// For a stopped timer, the text says that it is off. For a crashed replica, the text is empty.
  package func timerText(_ id: ReplicaID) -> String {
    guard let replica = runningReplica(id) else { return "" }
    guard let deadline = timerDeadline(id) else {
      return stoppedTimerText(replica)
        + (hasOverriddenTimeout(replica) ? ", \(baseTimeoutText(replica))" : "")
    }
    let expiryText = "is set for \(deadline.roundedSecondsText) s"
    let baseTimeout = replica.settings.viewChangeTimeout
    let doublingCount = (0..<64).first { baseTimeout.doubled($0) >= replica.timeout } ?? 0
    let timeoutText =
      doublingCount == 0
      ? baseTimeoutText(replica)
      : "\(hasOverriddenTimeout(replica) ? "its own " : "")timeout doubled "
        + "\(doublingCount == 1 ? "once" : "\(doublingCount) times"), to \(secondsText(replica.timeout))"
    guard !isOff(.timeout) else {
      return
        "\(timerName(replica)) \(expiryText) (\(timeoutText)), with no effect because rule timeout is disabled"
    }
    return
      "\(timerName(replica)) \(expiryText) (\(timeoutText)); if it expires, \(id) requests view \(replica.view.next.name) "
      + "with a timeout of \(secondsText(replica.nextTimeout))"
  }

  /// Returns whether this replica's view-change timeout differs from the cluster's.
  private func hasOverriddenTimeout(_ replica: Replica) -> Bool {
    replica.settings.viewChangeTimeout != world.settings.viewChangeTimeout
  }

  /// Formats a replica's base timeout, as in `timeout T = 2 s`.
  ///
  /// The text starts with "its own" if the timeout differs from the cluster's.
  private func baseTimeoutText(_ replica: Replica) -> String {
    "\(hasOverriddenTimeout(replica) ? "its own " : "")timeout T = \(secondsText(replica.settings.viewChangeTimeout))"
  }

  /// Names a replica's timer by what it is waiting for, as in `its timer for alice/1`.
  private func timerName(_ replica: Replica) -> String {
    if case .runs(.change) = replica.timerState { return "its timer for the reconfiguration" }
    if case .runs(.checkpoint) = replica.timerState { return "its timer for a stable checkpoint" }
    guard case .runs(.request(let request)) = replica.timerState else { return "its timer" }
    // A replica normally stops the timer when the request executes (§4.4), so "already executed"
    // appears only if the rule `timer-stops` is disabled.
    return replica.state.replies[request.client]?.hasExecuted(request.timestamp) != true
      ? "its timer for \(request)" : "its timer for \(request) (already executed)"
  }

  private func stoppedTimerText(_ replica: Replica) -> String {
    guard case .rests(let reason) = replica.timerState else { return "timer off" }
    // Omit the number of VIEW-CHANGEs received, because the preceding sentence on screen already
    // gives it.
    if case .fewViewChanges(_, let requirement) = reason {
      return "timer off until it has \(requirement.effectiveCount) VIEW-CHANGEs"
    }
    return "timer off (\(formatter.inactiveTimerExplanation(reason)))"
  }
}
