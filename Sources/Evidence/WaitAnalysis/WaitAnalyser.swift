internal import PBFT
internal import Simulation

/// Explains why a request or a sequence number is not progressing in the given state of the
/// cluster.
///
/// For each missing message, the analyser finds the expected sender. It then reports what happened
/// to the message, or why it was not sent. Each question is answered only once, so every chain of
/// reasons terminates.
struct WaitAnalyser {
  let world: World
  let secondCopies: [ReplicaID]
  let inFlight: [Envelope]
  let pendingTimers: [PendingTimer]
  /// The PBFT replicas in the cluster's current configuration.
  let members: [Replica]
  /// The members that are not down.
  let runningMembers: [Replica]
  var answeredInquiries: Set<Inquiry> = []
  /// The stalled request that is being explained; nil if a sequence number is being explained
  /// instead.
  var request: Request?
  /// Whether to find the cause of each missing vote, which is most of the work in a large cluster.
  var explainsMissingVotes: Bool = true

  /// An inquiry of the form "why is this stalled?".
  ///
  /// The analyser records each inquiry that it answers, to avoid circular explanations.
  enum Inquiry: Hashable {
    case whyPhaseNotReached(Milestone, SequenceNumber, ReplicaID)
    case whyCheckpointNotStable(ReplicaID)
    case whyViewNotStarted(View)
    case whyInDifferentView(ReplicaID)
    case whyTooFewViewChanges(ReplicaID)
  }

  /// Creates an analyser; for the replicas in `secondCopies` it examines the twin.
  init(_ world: World, secondCopies: [ReplicaID] = []) {
    (self.world, self.secondCopies) = (world, secondCopies)
    inFlight = world.inFlight.filter {
      if case .replica(let id) = $0.to { $0.toTwin == secondCopies.contains(id) } else { true }
    }
    pendingTimers = world.pendingTimers
    members = world.pbftReplicas.filter { world.members.contains($0.id) }
    runningMembers = members.filter { !world.isCrashed($0.id) }
  }

  /// Returns the PBFT replica with this ID.
  ///
  /// Traps if the cluster runs another protocol. `World.waitingRequests` and `World.whyNot`, which
  /// start the analysis, check the protocol first.
  func pbftReplica(_ id: ReplicaID) -> Replica {
    guard let replica = secondCopies.contains(id) ? world.twin(of: id) : world.pbftReplica(id)
    else {
      preconditionFailure("\(id) is not a PBFT replica")
    }
    return replica
  }

  func blockedByDisabledRule(_ rule: Rule) -> Reason {
    Reason(.ruleOff(rule), remedy: .rule(rule, isOn: true))
  }

  func blockedByCrash(_ replica: ReplicaID) -> Reason {
    Reason(.down(replica), remedy: .restart(replica))
  }

  // MARK: Timers

  /// Returns a `Reason` that says when a timer will fire; nil if the timer is not running.
  func waitingForTimer(_ owner: Principal, _ name: TimerName) -> Reason? {
    guard
      let pendingTimer = pendingTimers.first(where: {
        $0.owner == owner && $0.name == name && !$0.isTwin
      })
    else {
      return nil
    }
    return Reason(
      .timer(owner, name, due: pendingTimer.due), remedy: commandToRun(until: pendingTimer.due))
  }

  /// Says when a resend or retry timer will fire, or that it is not running.
  func whyNotFired(_ owner: Principal, _ name: TimerName) -> Reason {
    waitingForTimer(owner, name)
      ?? Reason(.noTimer(owner, name, .unaware), remedy: .fire(owner, name))
  }

  func commandToRun(until instant: Instant) -> Command {
    .run(Duration(microseconds: max(0, instant.microseconds - world.now.microseconds)))
  }

  /// Explains why a replica's view-change timer has not fired yet.
  mutating func whyNoViewChangeTimeout(of id: ReplicaID) -> Reason {
    let owner = Principal.replica(id)
    let replica = pbftReplica(id)
    if world.isCrashed(id) { return blockedByCrash(id) }
    if let reason = whyInEarlierEpoch(replica) { return reason }
    if world.rulesOff.contains(.timeout) { return blockedByDisabledRule(.timeout) }
    if let reason = waitingForTimer(owner, .viewChange) { return reason }
    var inactiveReason = TimerState.InactiveReason.unset
    if case .rests(let reportedReason) = replica.timerState { inactiveReason = reportedReason }
    let idleReason = Reason.TimerIdleReason.rests(inactiveReason)
    if case .fewViewChanges = inactiveReason {
      // Suggest resending the VIEW-CHANGE. Firing the view-change timer would only move this
      // replica to an even higher view, without the others.
      return Reason(
        .noTimer(owner, .viewChange, idleReason),
        whyTooFewViewChanges(replica) + [whyNotFired(owner, .resend)]
      )
    }
    let causes =
      inactiveReason == .nothingWaits ? request.map { whyNotReceived($0, at: id) } ?? [] : []
    // Firing the timer manually does not help if a link fault keeps the request from the replica.
    return Reason(
      .noTimer(owner, .viewChange, idleReason),
      remedy: causes.contains(where: \.hasLinkFault) ? nil : .fire(owner, .viewChange), causes)
  }

  /// Returns `reason`, adding a suggested command if it has none.
  ///
  /// Suggests running until the next event. If no event is scheduled, suggests firing a resend
  /// timer or restarting a crashed replica.
  func withDefaultSuggestion(_ reason: Reason) -> Reason {
    guard reason.remedies.isEmpty else { return reason }
    if let due = world.nextEvent?.due {
      let waitingForNextEvent = Reason(.next(due), remedy: commandToRun(until: due))
      return Reason(reason.fact, remedy: reason.remedy, reason.causes + [waitingForNextEvent])
    }
    let suggestedReplica = runningMembers.first?.id ?? ReplicaID(0)
    return Reason(
      reason.fact, remedy: reason.remedy,
      reason.causes + [
        world.isCrashed(suggestedReplica)
          ? blockedByCrash(suggestedReplica)
          : whyNotFired(.replica(suggestedReplica), .resend)
      ])
  }
}
