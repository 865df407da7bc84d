/// What a replica needs to change views at regular intervals.
struct RotationState: EmptyByDefault {
  /// The view that the other fields are about; nil during a view change.
  var view: View?
  /// The last replies from before that view's own proposals, or from a fetched state.
  ///
  /// Any change to them shows that a new request has been executed.
  var earlierReplies: ReplyTable = ReplyTable()
  /// The identifier of the rotation timer; nil while the timer is stopped.
  var timerToken: Int?
}

/// Regular view changes, which replace a primary whether or not it is faulty (not in the paper).
extension Replica {
  /// Starts the rotation timer at a view's first new request, and stops it when the view ends.
  @inline(never)
  mutating func updateRotationTimer(_ effects: inout [Effect]) {
    guard let interval = settings.rotationInterval else { return }
    let activeView: View? = isActive ? view : nil
    if rotation.value.view != activeView || !mayRotate { stopRotationTimer(&effects) }
    rotation.value.view = activeView
    guard rotation.value.timerToken == nil else { return }

    // A re-proposed request may be new to this replica alone. If it started the timer, the replica
    // would leave an idle view that the others stay in.
    guard isActive, lastExecuted > lastInheritedSequence else {
      rotation.value.earlierReplies = state.replies
      return
    }
    guard mayRotate, state.replies != rotation.value.earlierReplies else { return }
    let token: Int = nextTimerToken()
    rotation.value.timerToken = token
    reportDetail(.regularViewChange(from: view, after: interval, isDue: false), &effects)
    effects.append(.setTimer(.rotate, token: token, after: interval))
  }

  /// Keeps the requests in a state that has just been fetched from starting the rotation timer.
  ///
  /// They may all be from earlier views. If some are not, the replicas that executed them ask for
  /// the next view, and this one joins them (§4.5.2).
  mutating func excludeFetchedRequestsFromRotation() {
    guard settings.rotationInterval != nil, rotation.value.timerToken == nil else { return }
    rotation.value.earlierReplies = state.replies
  }

  /// Asks for the next view by the ordinary view change (§4.4).
  ///
  /// This is no timeout. Like any first view change, it waits T for the NEW-VIEW, and the back-off
  /// of §4.5.2 begins only if the next view fails.
  mutating func rotationTimerFired(_ token: Int, _ effects: inout [Effect]) {
    guard let interval = settings.rotationInterval, mayRotate,
      isCurrentTimer(token, running: rotation.value.timerToken)
    else { return effects.report(.staleTimer) }
    rotation.value.timerToken = nil
    effects.report(.regularViewChange(from: view, after: interval, isDue: true))
    startViewChange(to: view.next, &effects)
  }

  private var mayRotate: Bool { isActive && isMember && isOn(.regularViewChange) }

  private mutating func stopRotationTimer(_ effects: inout [Effect]) {
    guard rotation.value.timerToken != nil else { return }
    rotation.value.timerToken = nil
    effects.append(.stopTimer(.rotate))
  }

  /// The highest sequence number that earlier views have filled: max-s of the NEW-VIEW (§4.4).
  private var lastInheritedSequence: SequenceNumber {
    let checkpoint: SequenceNumber? =
      settings.usesMACs
      ? macState.startingCheckpoint?.sequence
      : newView?.viewChanges.map(\.stableProof.sequence).max()
    return newView?.prePrepares.last?.sequence ?? checkpoint ?? settings.members.since
  }
}
