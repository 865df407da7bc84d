package import PBFT
internal import Search
internal import Simulation

/// A randomised PBFT run in which no correct replica may time out on a correct primary.
///
/// The clients are correct and at most f replicas are faulty. Links between correct nodes lose
/// nothing, and their delays differ but stay within the ``TimelyBound``.
package struct TimelyWalk {
  let setup: TimelySetup
  /// The simulation, and the random actions that all kinds of run share.
  var walk: RandomWalk

  /// The number of steps after which no further action starts.
  private static let stepBudget: Int = 4_000

  /// Performs the run for `seed`; see ``RandomWalk`` for the other parameters.
  package static func outcome(
    of seed: UInt64, changingMembers: Bool = false, mixed: Bool = false,
    like release: Release? = nil
  ) -> RandomWalkOutcome {
    var random: RandomSource = RandomSource(seed)
    let setup: TimelySetup = TimelySetup(
      seed: seed, changingMembers: changingMembers, mixed: mixed, like: release, &random)
    var run: TimelyWalk = TimelyWalk(
      setup: setup,
      walk: RandomWalk(
        continuing: SoakRun(setup.configuration, checking: .timelyLinks),
        byzantineReplicas: setup.faultyReplicas, randomSource: random))
    run.perform()
    return run.walk.outcome
  }

  var random: RandomSource {
    get { walk.randomSource }
    set { walk.randomSource = newValue }
  }

  private mutating func perform() {
    for replica in setup.faultyReplicas {
      walk.attempt(.misbehave(replica, FaultSpecification(.byHand)))
      if setup.faults == .crashes { walk.attempt(.crash(replica)) }
    }
    if setup.faults == .noProposals { withhold(MessageFilter(.prePrepare), from: nil) }
    walk.soakRun.setupCommandCount = walk.soakRun.commands.count
    if let focus = setup.focus { start(with: focus) } else { startAtRandom() }
    // Short runs matter, because further requests help a replica that was left behind.
    let actionCount: Int = random.randomElement(
      of: setup.focus == nil ? [4, 12, 60] : [0, 0, 0, 12])
    for _ in 0..<actionCount where walk.world.step < Self.stepBudget && !walk.soakRun.hasFailed {
      switch random.integerBelow(20) {
      case 0..<7: submitRequests()
      case 7..<9: changeDelay()
      case 9..<14: misbehave()
      case 14..<16: reconfigure()
      default: waitForTimers()
      }
      walk.attempt(
        .run(Duration(microseconds: random.integer(in: 1...2 * setup.maxDelay.microseconds))))
    }
    walk.soakRun.checkRecovery()
  }

  private mutating func startAtRandom() {
    for _ in 0..<random.integer(in: 1...4) { changeDelay() }
    for _ in 0..<random.integerBelow(3) { misbehave() }
    if random.chance(percent: 50) { reconfigure() }
    submitRequests()
  }

  /// Gives requests to some or all of the clients that have none queued.
  private mutating func submitRequests() {
    let share: Int = random.randomElement(of: [30, 100, 100])
    for client in walk.world.clients where client.queue.isEmpty && random.chance(percent: share) {
      for _ in 0..<random.integer(in: 1...1 + 16 / walk.clients.count) {
        submitRequest(of: client.id)
      }
    }
  }

  mutating func submitRequest(of client: ClientID) {
    // Checking linearizability is slow if many clients share a key.
    let key: String = "k\(client.index)"
    walk.attempt(
      .request(client, random.chance(percent: 15) ? .get(key: key) : .add(key: key, amount: 1)))
  }

  /// The most that a link fault may add to the latency, in microseconds.
  var longestDelay: Int {
    setup.maxDelay.microseconds - setup.configuration.mostLatency.microseconds
  }

  /// Changes the delay of one link, or of all links from or to one replica.
  private mutating func changeDelay() {
    let ends: [Principal?] = walk.replicas.map(Principal.replica) + [nil]
    let kind: Message.Kind = random.randomElement(of: [
      .request, .prePrepare, .commit, .checkpoint, .newView, .fetch, .data, .newKey,
    ])
    let link: LinkPattern = LinkPattern(
      from: random.chance(percent: 30) ? nil : random.randomElement(of: ends),
      to: random.chance(percent: 40) ? .replica(setup.slowReplica) : random.randomElement(of: ends),
      only: random.chance(percent: 30) ? MessageFilter(kind) : .everything)
    let delay: Int =
      random.chance(percent: 60) ? longestDelay : random.integer(in: 0...longestDelay)
    walk.attempt(.delay(link, by: Duration(microseconds: delay)))
  }

  private mutating func misbehave() {
    guard setup.faults.areSelective else { return }
    let attacker: ReplicaID = random.randomElement(of: setup.faultyReplicas)
    let victim: Principal = .replica(random.randomElement(of: walk.replicas))
    switch random.integerBelow(setup.faults == .omissions ? 5 : 12) {
    case 0..<2: withhold(.everything, from: victim)
    case 2: withhold(MessageFilter(random.randomElement(of: [.prePrepare, .data])), from: nil)
    case 3:
      withhold(
        MessageFilter(random.randomElement(of: [.prePrepare, .commit, .checkpoint])), from: victim)
    case 4: walk.attempt(walk.world.isCrashed(attacker) ? .restart(attacker) : .crash(attacker))
    case 5:
      // The victim cannot verify this VIEW-CHANGE, and so enters the next view late.
      walk.attempt(
        .misbehave(attacker, FaultSpecification(.badMAC, target: FaultTarget(to: [victim]))))
      walk.attempt(.fire(.replica(attacker), .viewChange))
    case 6: passOnRequest(by: attacker, to: victim)
    default: walk.performByzantineAction(by: attacker)
    }
  }

  /// Submits a request, and has the attacker pass it on if it receives it.
  ///
  /// A client that missed a view change still sends its request to the former primary.
  mutating func passOnRequest(by attacker: ReplicaID, to victim: Principal) {
    let client: ClientID = random.randomElement(of: walk.clients)
    submitRequest(of: client)
    walk.attempt(.run(setup.configuration.mostLatency))
    let request: RequestName = RequestName(client, walk.world.clients[client.index].lastTimestamp)
    walk.attempt(.forge(Forgery(from: attacker, to: victim, content: .request(request))))
  }

  /// Makes all faulty replicas withhold messages from `victim`, or from everyone if it is nil.
  mutating func withhold(_ messages: MessageFilter, from victim: Principal?) {
    for attacker in setup.faultyReplicas {
      walk.attempt(.cut(LinkPattern(from: .replica(attacker), to: victim, only: messages)))
    }
  }

  /// Requests the run's only reconfiguration, if the cluster has spare machines.
  mutating func reconfigure() {
    let world: World = walk.world
    guard let administrator = world.administrator, world.members.epoch == 0,
      let change = random.reconfiguration(
        of: world, around: setup.slowReplica)
    else { return }
    walk.attempt(.request(administrator, .members(change)))
  }

  /// Lets the running timers expire.
  mutating func waitForTimers() {
    let timeout: Int = setup.configuration.settings.viewChangeTimeout.microseconds
    // Occasional requests keep restarting the resend timers.
    if random.chance(percent: 40) {
      walk.attempt(.load(every: Duration(microseconds: timeout / 5)))
    }
    walk.attempt(.run(Duration(microseconds: timeout * 6 / 5)))
    walk.attempt(.load(every: nil))
  }
}
