internal import PBFT
internal import Simulation

/// Explains a run that settles without a failed view.
extension MechanismBuilder {
  func explainResultInOneView() {
    if causes.isDelayed || causes.attribution == nil {
      explainDelay()
      addTolerated(askedFaults)
      return
    }
    addFaults(decisiveFaults)
    if let obstacle = obstacleToNextRequest, causes.rescue != nil {
      let ids: [FaultID] = faults(behind: obstacle, at: world.step)
      add(.tooLateToStop(ids), stating: ids)
    }
    let candidates: [FaultID] = causes.relevantFaults.without(causes.earlierFaults)
    addTolerated(askedFaults.isEmpty ? candidates : askedFaults)
    addQuorumBesideFalseMessages()
    // Settings alone can make a request wait for a timer.
    if faults.isEmpty, let rescue = causes.rescue, rescue.endsWait {
      add(.rescue(rescue), isEssential: rescue.kind == .regularViewChange)
    }
  }

  /// Rejecting a false proposal or vote does not make up for the true one.
  private func addQuorumBesideFalseMessages() {
    let checked: [RunFault] = faults[
      statedFaults.filter { if case .check? = causes.defence(against: $0) { true } else { false } }]
    let kinds: [Message.Kind] = checked.filter { $0.node != nil }.flatMap {
      $0.affectedKinds(by: [.altered])
    }
    guard kinds.contains(where: \.isProposalOrVote),
      let quorum = outcome.votes.executions(at: outcome.progress.lastSequence).first(where: {
        quorum in
        if case .execution(_, let id) = quorum.kind {
          !world.isFaulty(id) && quorum.members.count == world.cluster.quorum
        } else {
          false
        }
      })
    else { return }
    add(.defence(.otherVotes(quorum: quorum.members)), isEssential: kinds.contains(.prePrepare))
  }

  var obstacleToNextRequest: Obstacle? {
    let obstacle: Obstacle? = Obstacle(toWholeClusterIn: world)
    return if case .fullLog = obstacle { nil } else { obstacle }
  }

  func addNeedOfByzantineVotes() {
    let namesByzantineReplica: Bool = faults[statedFaults].contains {
      $0.byzantineReplica != nil || $0.losesDisk
    }
    if namesByzantineReplica, !isQuorumNeedStated, let need = QuorumNeed(ofByzantineVotesIn: world)
    {
      add(.quorumNeed(need))
    }
  }

  private func explainDelay() {
    let slowing: [FaultID] =
      matteringFaults.isEmpty
      ? causes.actingFaults.without(causes.earlierFaults).filter(causes.matters) : matteringFaults
    let before: World? = causes.rescue.flatMap {
      $0.endsWait ? history.world(at: $0.event.step - 1) : nil
    }
    let obstacle: Obstacle? = before.flatMap(Obstacle.init(toWholeClusterIn:))
    let ids: [FaultID] = (slowing + faults(behind: obstacle, at: before?.step ?? 0)).uniqued()
    let need: QuorumNeed? = addFaultsAndQuorum(ids, among: ids)
    let isRejected: Bool = addRejection(of: ids)
    guard let rescue = causes.rescue else { return }
    if let obstacle = Obstacle(outdatedClientOf: rescue.answer, in: history) {
      add(.obstacle(obstacle))
    }
    if let before {
      if let obstacle {
        if !repeatsQuorumNeed(obstacle) { add(.obstacle(obstacle)) }
      } else if need == nil, !isRejected,
        let obstacle = missingVotes(suppliedBy: rescue, in: before)
      {
        add(.obstacle(obstacle))
      }
      add(.rescue(rescue))
    } else {
      let late: [TracedMessage] = rescue.chain.compactMap(TracedMessage.init).filter {
        delayedMessageIDs.contains($0.id)
      }
      if !late.isEmpty {
        add(.lateMessages(late), isEssential: need == nil)
      } else if rescue.isNeedless {
        add(.rescue(rescue))
      } else if let relay = rescue.relay {
        add(.defence(.relay(relay)))
      }
    }
    let isRace: Bool = !rescue.endsWait || rescue.relay != nil
    addClosestTimer(to: rescue.answer, isEssential: need == nil && isRace)
  }

  /// Counts the votes of the replica that the rescue brings one, or else those that the result waits for.
  private func missingVotes(suppliedBy rescue: Rescue, in before: World) -> Obstacle? {
    var goal: WaitGoal = .result(rescue.answer.name)
    if let copy = rescue.firstUsefulMessage,
      copy.message.kind.role(in: world.settings.protocol) == .vote,
      case .replica(let id) = copy.to, let n = copy.message.sequence
    {
      goal = .phase(.executed, n, at: id)
    }
    guard let wait = Diagnosis(.goal(goal), of: before).waits.first, !wait.isUnderWay,
      wait.missing.fact.missingCount != nil
    else { return nil }
    return Obstacle(wait, in: before)
  }

  /// Says how near a view change was, if a timer has run for more than half of its time or has been lengthened.
  private func addClosestTimer(to answer: RequestTimes.Answer, isEssential: Bool) {
    func margin(_ timer: TimerRun) -> Duration { timer.due.duration(since: timer.end.time) }
    let timers: [TimerRun] = timeline.stoppedTimers.filter {
      (answer.requestStep...answer.acceptance.step).contains($0.end.step)
    }
    guard timeline.timeouts.isEmpty, let timer = timers.min(by: { margin($0) < margin($1) }),
      margin(timer).doubled(1) < timer.timeout || timer.timeout > world.settings.viewChangeTimeout
    else { return }
    add(.timerStopped(timer), isEssential: isEssential)
  }

  /// Says why faults have done no harm, as far as the trace shows a reason.
  func addTolerated(_ ids: [FaultID]) {
    let all: [FaultID] = described(among: ids.without(statedFaults))
    let acting: [FaultID] = all.filter { faults[$0].hasActed }
    var count: Int = 0
    for (met, defence) in causes.defences {
      let shown: [FaultID] = met.filter(acting.contains)
      guard !shown.isEmpty else { continue }
      count += 1
      add(
        .tolerated(shown, defence), stating: shown,
        isEssential: count == 1 || count == 2 && faults[shown[0]].node != nil)
    }
    addFaults(acting.filter(causes.matters))
    let rest: [FaultID] = acting.without(statedFaults)
    if !rest.isEmpty {
      add(
        .tolerated(rest, nil), stating: rest,
        isEssential: count == 0 || world.guarantee.exceedsTolerance)
    }
    if acting.isEmpty, !all.isEmpty {
      add(.idleFaults(all.count, isFinal: !isHorizonLimited), stating: all)
    }
  }
}
