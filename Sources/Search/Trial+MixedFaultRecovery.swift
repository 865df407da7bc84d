internal import PBFT
internal import Simulation

/// The checks that `soak --mixed` runs after the network has healed.
extension Trial {
  /// Checks that the cluster recovers from the faults of `soak --mixed`.
  ///
  /// Requests must complete even under attack, and replicas must catch up even after missing a
  /// reconfiguration. Keys erased at the end of an epoch must not let a replica mislead a client.
  mutating func recoverFromMixedFaults(until isOver: () -> Bool) {
    var attacked: Trial = self
    attacked.checkProgressUnderAttack(until: isOver)
    guard attacked.world.violations.isEmpty, attacked.unsettled == nil else {
      return self = attacked
    }
    checkConvergence(until: isOver)
    // A client learns the epoch from its first reply, so this is checked before the load starts.
    var probe: Trial = self
    probe.replyWithErasedKeys()
    guard probe.world.violations.isEmpty else { return self = probe }
    checkLiveness(until: isOver)
    if unsettled == nil, !isGivenUp, world.violations.isEmpty { missReconfiguration(until: isOver) }
  }

  /// Makes replicas that have left epoch 0 forge replies to a client that is still in epoch 0.
  private mutating func replyWithErasedKeys() {
    guard
      let client = world.clients.first(where: {
        $0.view.epoch == 0 && $0.outstanding == nil && !world.isFaulty($0.id)
      })
    else { return }
    attempt(.request(client.id, .get(key: "x")))
    let lie: Forgery.Content = .reply(
      View(0), RequestName(client.id, client.lastTimestamp.next), result: "LIE")
    for founder in world.settings.founders.replicas where world.summary(of: founder).view.epoch > 0
    {
      attempt(.forge(Forgery(from: founder, to: .client(client.id), content: lie)))
      if let newest = world.inFlight.map(\.id).max() { attempt(.deliver(.number(newest))) }
    }
  }

  /// Crashes one replica during a reconfiguration and a request, and checks that it catches up
  /// after restarting.
  private mutating func missReconfiguration(until isOver: () -> Bool) {
    var randomSource: RandomSource = RandomSource(world.configuration.seed)
    let absent: ReplicaID = randomSource.one(of: world.machines.filter { !world.isFaulty($0) })
    guard let administrator = world.administrator else { return }
    attempt(.crash(absent))
    let change: MembershipChange? = randomSource.reconfiguration(of: world, around: absent)
    if let change { attempt(.request(administrator, .members(change))) }
    attempt(.request(administrator, .append(key: "x", value: "1")))
    attempt(.run(.seconds(6)))
    messageLossMask = 0
    let retired: [ReplicaID] = (change?.leaving ?? []).filter {
      !world.takesPart($0) && world.summary(of: $0).view.epoch == world.members.epoch
    }
    if retired.isEmpty || randomSource.chance(50) {
      attempt(.restart(absent))
      checkConvergence(until: isOver)
    } else {
      // All members known to the restarted replica may be gone, in which case it can learn of the
      // new epoch only from new traffic.
      for machine in retired { attempt(.crash(machine)) }
      attempt(.restart(absent))
    }
    checkLiveness(until: isOver)
  }
}
