internal import PBFT
internal import Simulation

/// The strategies that are built around link faults, restarts and membership changes.
extension Attacker {
  /// Keeps one fault in place for many timeouts or many requests, and then often ends it.
  mutating func playLastingFault() {
    if chance(percent: 60) { chooseByzantineReplicas() }
    var random: RandomSource = nextRandom()
    let victims: [ReplicaID] = random.sample(
      random.chance(percent: 75) ? 1 : random.integer(in: 1...members.count), of: correct)
    let attacksState: Bool = chance(percent: 60)
    misbehave(towards: chance(percent: 70) ? victims : nil) {
      !attacksState || $0.affectsCheckpoints
    }
    if chance(percent: 50) { misbehave { $0.role == .replica && !$0.affectsViewChange } }
    let (fault, repair): (AttackPlan.Move?, [Command]) = addLastingFault(at: victims)
    if chance(percent: 35) {
      sendRequest()
      waitForManyTimeouts()
    } else {
      sendManyRequests()
    }
    guard chance(percent: 70) else { return }
    extend(fault, with: repair)
    wait()
    sendRequest()
    wait(.afterTimeouts(1))
  }

  private mutating func addLastingFault(at victims: [ReplicaID]) -> (
    AttackPlan.Move?, repair: [Command]
  ) {
    var random: RandomSource = nextRandom()
    switch random.integerBelow(10) {
    case ..<5: return (isolate(victims), [.heal(nil)])
    case ..<6: return (add(victims.map(Command.crash)), victims.map(Command.restart))
    default:
      let kinds: [Message.Kind] =
        random.chance(percent: 70)
        ? settings.protocol.normalCaseKinds : Message.Kind.all(under: settings)
      let filter: MessageFilter = MessageFilter(random.randomElement(of: kinds))
      return (
        add(links(filter, to: random.chance(percent: 60) ? members : victims).map(Command.cut)),
        [.heal(nil)]
      )
    }
  }

  /// Waits for six timeouts, or for up to 64 if the goal names a later time.
  private mutating func waitForManyTimeouts() {
    for count in 0..<32 where count < 3 || run.world.now < goal.latestTime {
      wait(.afterTimeouts(2))
    }
  }

  /// Sends requests one after the other, at most enough to pass the high watermark.
  private mutating func sendManyRequests() {
    var random: RandomSource = nextRandom()
    for _ in 0...random.integer(in: 0...min(settings.logSize + settings.checkpointInterval, 30)) {
      sendRequest(StartingState.fillerOperation)
      wait()
      if run.world.clients.allSatisfy({ $0.outstandingRequest != nil }) { return }
    }
  }

  /// Holds messages of a request, view change or restart, and delivers them after later ones.
  mutating func playLateMessages() {
    var random: RandomSource = nextRandom()
    let replica: ReplicaID = random.randomElement(of: members)
    let cause: MessageCause = random.randomElement(of: MessageCause.allCases)
    let kind: Message.Kind = random.randomElement(of: cause.kinds(in: settings.protocol))
    let pattern: LinkPattern = LinkPattern(
      from: nil, to: random.chance(percent: 60) ? nil : .replica(replica),
      only: MessageFilter(kind, views: cause == .request ? view...view : nil))
    let hold: AttackPlan.Move? = add([.holdLink(pattern)])
    trigger(cause, at: replica)
    wait()
    if chance(percent: 70) {
      extend(hold, with: duplicatesOfHeldMessages(matching: pattern))
      wait()
    }
    for _ in 0..<2 where chance(percent: 60) { loseProposalsOrVotes() }
    if chance(percent: 50) { preventCatchingUp(of: members) }
    sendRequest()
    if chance(percent: 30) { sendRequest() }
    wait()
    if chance(percent: 50) {
      trigger(cause == .restart ? .restart : .viewChange, at: replica)
      if chance(percent: 50) { wait() }
    }
    extend(hold, with: [.heal(pattern)])
    wait(chance(percent: 50) ? .atTick(2) : .whenNetworkIdle)
    replaceLatestRequest()
  }

  /// Holds back a view change while replicas restart and clients send requests.
  mutating func playInterruptedViewChange() {
    var random: RandomSource = nextRandom()
    let votes: LinkPattern = links(
      MessageFilter(settings.protocol.viewChangeVoteKind), to: members)[0]
    let hold: AttackPlan.Move? = add([.holdLink(votes)])
    changeView()
    for replica in random.sample(run.world.cluster.quorum, of: members) { restart(replica) }
    wait()
    sendCompetingRequests()
    wait()
    extend(hold, with: [.heal(votes)])
    wait()
  }

  /// Something that makes replicas exchange messages.
  private enum MessageCause: CaseIterable {
    case request, viewChange, restart

    func kinds(in protocol: ReplicationProtocol) -> [Message.Kind] {
      switch self {
      case .request: `protocol`.orderingKinds
      case .viewChange: `protocol`.viewChangeKinds
      case .restart:
        `protocol`.hasRecovery ? [.recovery, .recoveryResponse] : `protocol`.orderingKinds
      }
    }
  }

  private mutating func trigger(_ cause: MessageCause, at replica: ReplicaID) {
    switch cause {
    case .request: sendRequest()
    case .viewChange: changeView()
    case .restart: restart(replica)
    }
  }

  private func duplicatesOfHeldMessages(matching pattern: LinkPattern) -> [Command] {
    run.world.inFlightMessages(matching: pattern, for: .release).map {
      .duplicate(.described(LinkPattern(from: $0.from, to: $0.to, only: pattern.filter)))
    }.uniqued()
  }

  /// Replaces members while requests are in progress, or while the old members fall behind.
  mutating func playMembershipChange() {
    var random: RandomSource = nextRandom()
    let n: SequenceNumber = run.world.nextFreeSequence
    let leaving: [ReplicaID] = replaceMembers(from: run.world.members.primaryOrder)
    if chance(percent: 40) {
      preventCatchingUp(of: leaving)
    } else {
      // Hold the change back, so that later requests overtake it.
      let commits: LinkPattern = links(MessageFilter(.commit, numbers: n...n), to: members)[0]
      let hold: AttackPlan.Move? = add([.holdLink(commits)])
      let missed: SequenceNumber = n + random.integer(in: 1...2)
      let filter: MessageFilter = MessageFilter(views: view...view, numbers: missed...missed)
      add(links(filter, to: random.sample(faultsTolerated, of: correctBackups)).map(Command.cut))
      for _ in n.number..<missed.number {
        wait(.atTick(2))
        sendRequest()
      }
      wait()
      extend(hold, with: [.heal(commits)])
    }
    wait()
    sendRequest()
    wait(.whenRequestsComplete)
    guard goal.concernsClients else { return }
    loseReplies()
    sendRequest(.get(key: "x"))
    wait()
  }

  /// Tries to turn a difference between the replicas into a fork.
  ///
  /// The replicas that are furthest ahead are left out of a new view, which gets a new request.
  mutating func replaceLatestRequest() {
    var random: RandomSource = nextRandom()
    let furthest: Int? = correct.map(run.world.progressRank).max()
    let ahead: [ReplicaID] = correct.filter { run.world.progressRank(of: $0) == furthest }
    guard !run.isOver, ahead.count < correct.count else { return }
    forgeryMoves = [:]
    let hidesRequests: Bool = chance(percent: 40)
    if chance(percent: 80) {
      misbehave {
        hidesRequests
          ? $0 == .hideProofs || $0 == .hideLog : $0.affectsViewChange && $0.role == .replica
      }
    }
    changeView(excluding: random.sample(faultsTolerated, of: ahead))
    sendRequest(toAll: true)
    wait()
    forgeMatchingVotes()
    wait()
  }
}

extension FaultKind {
  fileprivate var affectsCheckpoints: Bool { self == .bogusState || self == .wrongCheckpoints }
}
