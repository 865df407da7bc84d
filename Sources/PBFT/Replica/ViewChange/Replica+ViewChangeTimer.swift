/// The view-change timer, which waits for a request to execute or for a NEW-VIEW, with exponential
/// back-off (§4.4, §4.5.2).
extension Replica {
  /// The current view-change timeout: *T · 2^(k − 1)* in the k-th view change without progress
  /// (§4.5.2).
  ///
  /// The timeout is reset to T after a new execution or a state transfer, and when the replica
  /// enters a view that it was not waiting for. It is always T if the back-off rule is disabled.
  @inline(__always)
  public var timeout: Duration {
    settings.viewChangeTimeout.doubled(isOff(.backOff) ? 0 : failedViewCount - 1)
  }

  /// The number of consecutive view-change timeouts, which determines the back-off (§4.5.2).
  ///
  /// During a view change the count is at least 1, even if the replica joined before its own timer
  /// expired. Legacy settings count differently.
  @inline(__always)
  var failedViewCount: Int {
    if settings.usesLegacy(.doublingTimeoutPerView) {
      return view.number - lastExecutionView.number
    }
    return isActive ? consecutiveTimeouts : timeoutsDuringViewChange
  }

  private var timeoutsDuringViewChange: Int {
    settings.usesLegacy(.noBackOffInJoinedViewChange)
      ? consecutiveTimeouts : max(consecutiveTimeouts, 1)
  }

  /// Saves the timeout count of the view change in progress, so that the back-off continues in the
  /// next view.
  mutating func saveTimeoutCount() {
    if !isActive { consecutiveTimeouts = timeoutsDuringViewChange }
  }

  /// Starts the view-change timer for the oldest waiting request (§4.4), or else for a pending
  /// reconfiguration.
  ///
  /// Does nothing during a view change, if the timer is already running, or if
  /// ``reasonNotToStartTimer`` is not nil.
  mutating func startTimerIfNeeded(_ effects: inout [Effect]) {
    guard isActive, viewChangeTimer.isNil, reasonNotToStartTimer == nil else { return }
    guard
      let oldestRequest = isOff(.timerOnRequest) ? firstProposedRequest : oldestExecutableRequest
    else {
      return startReconfigurationTimer(&effects)
    }
    startTimer(.request(oldestRequest), .timerStarted(on: oldestRequest, for: timeout), &effects)
  }

  /// Starts the timer that waits for the NEW-VIEW, once the replica has 2f + 1 VIEW-CHANGEs for
  /// this view or higher ones (§4.5.2).
  mutating func startNewViewTimerIfNeeded(_ effects: inout [Effect]) {
    let viewChangeCount: Int = viewChanges.count { $0.view >= view }
    let result: RuleResult = .newViewTimerStartCheck(
      view, have: viewChangeCount, need: voteThresholds.quorum, for: timeout,
      isStarted: reasonNotToStartTimer == nil)
    guard reasonNotToStartTimer == nil else { return reportDetail(result, &effects) }
    if viewChangeTimer?.purpose != .newView {
      startTimer(.newView, result, &effects)
    }
  }

  mutating func startTimer(
    _ purpose: RunningTimer.Purpose, _ reason: RuleResult,
    _ effects: inout [Effect]
  ) {
    let token = nextTimerToken()
    viewChangeTimer = RunningTimer(token: token, purpose: purpose)
    reportDetail(reason, &effects)
    effects.append(.setTimer(.viewChange, token: token, after: timeout))
  }

  mutating func stopTimer(_ effects: inout [Effect]) {
    guard !viewChangeTimer.isNil else { return }
    viewChangeTimer = nil
    effects.append(.stopTimer(.viewChange))
  }

  /// Stops the view-change timer once its request has executed, and restarts it if other requests
  /// are waiting (§4.4).
  mutating func updateTimer(_ effects: inout [Effect]) {
    guard isActive else { return }
    if case .request(let request) = viewChangeTimer?.purpose, isOn(.timerStops) {
      let isNoLongerWaiting = !waitingRequests.contains { $0.request == request }
      reportDetail(.timerStopCheck(for: request, isDone: isNoLongerWaiting), &effects)
      if isNoLongerWaiting { stopTimer(&effects) }
    }
    if case .change = viewChangeTimer?.purpose { stopTimer(&effects) }
    startTimerIfNeeded(&effects)
  }

  /// Starts a view change to v + 1 when the timer expires in view v (§4.4).
  ///
  /// No view change starts if the token is outdated, the replica is not a member, or the timeout
  /// rule is disabled.
  mutating func viewChangeTimerFired(_ token: Int, _ effects: inout [Effect]) {
    guard isMember, isCurrentTimer(token, running: viewChangeTimer?.token) else {
      return effects.report(.staleTimer)
    }
    guard isOn(.timeout) else {
      viewChangeTimer = nil
      return
    }
    effects.report(.timedOut(in: view))
    if isOn(.backOff) {
      effects.report(.backOff(in: view.next, to: nextTimeout, isLonger: failedViewCount > 0))
    }
    saveTimeoutCount()
    consecutiveTimeouts += 1
    startViewChange(to: view.next, &effects)
  }
}
