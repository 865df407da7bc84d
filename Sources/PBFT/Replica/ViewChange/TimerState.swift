/// Whether a replica's view-change timer is running or stopped, and why.
///
/// The expiry time is not included, because the simulation tracks it and the replica does not.
public enum TimerState: Hashable, Sendable {
  /// The timer is running.
  case runs(Replica.RunningTimer.Purpose)
  /// The timer is stopped.
  case rests(InactiveReason)

  /// The reason why the view-change timer is not running.
  public enum InactiveReason: Hashable, Sendable {
    /// The replica is the primary, and fewer than f other replicas have requested a higher view.
    case leads
    /// No request is waiting to execute.
    case nothingWaits
    /// The rule `timer-on-request` is disabled, and the primary has proposed none of the waiting
    /// requests.
    case nothingProposed
    /// The replica is fetching state from other replicas (state transfer).
    case transfers
    /// The replica is changing views and does not have a quorum of VIEW-CHANGEs yet.
    ///
    /// VIEW-CHANGEs for higher views count towards this quorum.
    case fewViewChanges(have: Int, need: VoteRequirement)
    /// Nothing prevents the timer from running, but it has not been started.
    ///
    /// This can happen after the user enables or disables a protocol rule, or if the timer expires
    /// while the rule `timeout` is disabled.
    case unset
    /// Requests are waiting, but none can execute, because an earlier request from the same client
    /// has not arrived.
    case earlierRequestMissing
  }
}

extension Replica {
  /// The purpose of the running view-change timer, or the reason why the timer is stopped.
  public var timerState: TimerState {
    viewChangeTimer.map { .runs($0.purpose) } ?? .rests(reasonNotToStartTimer ?? .unset)
  }

  /// The timeout that the replica would use in the next view if its timer expired now (§4.5.2).
  public var nextTimeout: Duration {
    isOff(.backOff)
      ? timeout : settings.viewChangeTimeout.doubled(backOffTimeoutCount)
  }

  /// The reason not to start the view-change timer, or nil if it may start.
  @inline(__always)
  var reasonNotToStartTimer: TimerState.InactiveReason? {
    guard isActive else {
      // During a view change, the timer starts once the replica has 2f + 1 VIEW-CHANGEs (§4.5.2).
      // VIEW-CHANGEs for higher views count too.
      let viewChangeCount = viewChanges.count { [view] in $0.view >= view }
      let requirement = settings.voteRequirement(for: .quorum)
      return viewChangeCount >= requirement.effectiveCount || isOff(.newViewTimer)
        ? nil : .fewViewChanges(have: viewChangeCount, need: requirement)
    }
    // In the paper, only backups run the timer (§4.4). But if f backups time out and the rest
    // execute the request, the view change stalls. So here the primary also runs the timer once f
    // other replicas have requested a higher view.
    if isPrimary, !othersRequestHigherView { return .leads }
    // Do not start the timer during this replica's own state transfer, because the primary is not
    // to blame for that delay (not in the paper).
    if !transfer.isNil { return .transfers }
    if epochEnd.number < .max, lastExecuted < epochEnd, isOn(.pendingWaits) { return nil }
    // The timer runs while a request that the replica has received waits to execute (§4.4).
    if waitingRequests.isEmpty { return .nothingWaits }
    if settings.maxOutstanding > 1, oldestExecutableRequest.isNil { return .earlierRequestMissing }
    return isOff(.timerOnRequest) && firstProposedRequest == nil ? .nothingProposed : nil
  }

  /// Whether at least f other replicas have requested a higher view.
  @inline(__always)
  private var othersRequestHigherView: Bool {
    viewChanges.count { [id, view] in $0.replica != id && $0.view > view }
      >= settings.members.cluster.faultsTolerated
  }
}
