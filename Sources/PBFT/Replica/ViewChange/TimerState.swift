/// The state of a replica's view-change timer, with the event that it waits for or the reason why
/// it is stopped.
///
/// Only the simulation knows the expiry time.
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
    /// A state transfer is in progress.
    case transfers
    /// The replica has too few VIEW-CHANGEs for the view that it is changing to, or for higher
    /// views.
    case fewViewChanges(have: Int, need: VoteRequirement)
    /// The timer could run but has not been started.
    ///
    /// This happens after the user enables or disables a rule, or after an expiry with the rule
    /// `timeout` disabled.
    case unset
    /// Every waiting request is blocked by an earlier request from the same client that has not
    /// arrived.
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
      ? timeout : settings.viewChangeTimeout.doubled(failedViewCount)
  }

  /// The reason not to start the view-change timer, or nil if it may start; checked before every
  /// start.
  @inline(__always)
  var reasonNotToStartTimer: TimerState.InactiveReason? {
    guard isActive else {
      // The wait for the NEW-VIEW starts with 2f + 1 VIEW-CHANGEs for this view or higher ones (§4.5.2).
      let viewChangeCount = viewChanges.count { [view] in $0.view >= view }
      let requirement = settings.voteRequirement(for: .quorum)
      return viewChangeCount >= requirement.effectiveCount || isOff(.newViewTimer)
        ? nil : .fewViewChanges(have: viewChangeCount, need: requirement)
    }
    // In the paper only backups run the timer (§4.4). Here the primary runs it too once f other
    // replicas have requested a higher view, because the remaining backups may have executed the
    // request and so never time out.
    if isPrimary, !othersRequestHigherView { return .leads }
    // A delay caused by this replica's own state transfer is not the primary's fault (not in the
    // paper).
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
