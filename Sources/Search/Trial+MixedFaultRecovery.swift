internal import PBFT
internal import Simulation

/// The checks that `soak --mixed` runs after the network has healed.
extension Trial {
  /// Checks that the cluster recovers from the faults of `soak --mixed`.
  ///
  /// Requests must complete even under attack, and replicas must catch up even after missing a
  /// reconfiguration. Keys erased at the end of an epoch must not let a replica mislead a client.
  mutating func recoverFromMixedFaults(until isOver: () -> Bool) {
    var attackedTrial: Trial = self
    attackedTrial.checkProgressUnderAttack(until: isOver)
    guard attackedTrial.world.violations.isEmpty, attackedTrial.livenessFailure == nil else {
      return self = attackedTrial
    }
    checkConvergence(until: isOver)
    // A client learns the epoch from its first reply, so this is checked before the load starts.
    var probe: Trial = self
    probe.replyWithErasedKeys()
    guard probe.world.violations.isEmpty else { return self = probe }
    checkLiveness(until: isOver)
    if livenessFailure == nil, !isAbandoned, world.violations.isEmpty {
      missReconfiguration(until: isOver)
    }
  }

  /// Makes replicas that have left epoch 0 forge replies to a client that is still in epoch 0.
  private mutating func replyWithErasedKeys() {
    guard
      let client = world.clients.first(where: {
        $0.view.epoch == 0 && $0.outstanding == nil && !world.isFaulty($0.id)
      })
    else { return }
    attempt(.request(client.id, .get(key: "x")))
    let forgedReply: Forgery.Content = .reply(
      View(0), RequestName(client.id, client.lastTimestamp.next), result: "LIE")
    for initialMember in world.settings.initialMembers.replicas
    where world.summary(of: initialMember).view.epoch > 0 {
      attempt(.forge(Forgery(from: initialMember, to: .client(client.id), content: forgedReply)))
      if let newest = world.inFlight.map(\.id).max() { attempt(.deliver(.number(newest))) }
    }
  }

  /// Crashes one replica during a reconfiguration and a request, and checks that it catches up
  /// after restarting.
  private mutating func missReconfiguration(until isOver: () -> Bool) {
    var randomSource: RandomSource = RandomSource(world.configuration.seed)
    let crashedReplica: ReplicaID = randomSource.element(
      of: world.machines.filter { !world.isFaulty($0) })
    guard let administrator = world.administrator else { return }
    attempt(.crash(crashedReplica))
    let change: MembershipChange? = randomSource.reconfiguration(of: world, around: crashedReplica)
    if let change { attempt(.request(administrator, .members(change))) }
    attempt(.request(administrator, .append(key: "x", value: "1")))
    attempt(.run(.seconds(6)))
    messageLossMask = 0
    let retired: [ReplicaID] = (change?.leaving ?? []).filter {
      !world.takesPart($0) && world.summary(of: $0).view.epoch == world.members.epoch
    }
    if retired.isEmpty || randomSource.chance(50) {
      attempt(.restart(crashedReplica))
      checkConvergence(until: isOver)
    } else {
      // All members known to the restarted replica may be gone, in which case it can learn of the
      // new epoch only from new traffic.
      for machine in retired { attempt(.crash(machine)) }
      attempt(.restart(crashedReplica))
    }
    checkLiveness(until: isOver)
  }
}
