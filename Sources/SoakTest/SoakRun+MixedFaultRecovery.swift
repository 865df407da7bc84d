internal import PBFT
internal import Search
internal import Simulation

/// The recovery checks that the randomised stress test (`soak --mixed`) runs after the network has
/// healed.
extension SoakRun {
  /// Checks that the cluster recovers from the faults of the randomised stress test.
  ///
  /// - Requests must complete while Byzantine replicas attack.
  /// - A replica that missed a reconfiguration must catch up.
  /// - Clients must reject replies that are forged for an old membership. The replicas have erased
  ///   the keys needed to sign those.
  mutating func checkRecoveryFromMixedFaults(until isOver: () -> Bool) {
    var runUnderAttack: SoakRun = self
    runUnderAttack.checkProgressUnderAttack(until: isOver)
    guard runUnderAttack.world.violations.isEmpty, runUnderAttack.livenessFailure == nil else {
      return self = runUnderAttack
    }
    checkConvergence(until: isOver)
    // Forge replies before submitting more requests. The forgery needs a client that knows only the
    // original membership, and a real reply would tell the client about the new one.
    var forgedReplyRun: SoakRun = self
    forgedReplyRun.forgeRepliesFromInitialMembers()
    guard forgedReplyRun.world.violations.isEmpty else { return self = forgedReplyRun }
    checkLiveness(until: isOver)
    if livenessFailure == nil, !wasStoppedEarly, world.violations.isEmpty {
      checkCatchUpAfterMissedReconfiguration(until: isOver)
    }
  }

  /// Tries to deceive an idle, correct client that knows only the original membership.
  ///
  /// The client sends a request. Each original member that has moved on to a later epoch answers
  /// with a false result. Does nothing if there is no such client.
  private mutating func forgeRepliesFromInitialMembers() {
    guard
      let client = world.clients.first(where: {
        $0.view.epoch == 0 && $0.outstandingRequest == nil && !world.isFaulty($0.id)
      })
    else { return }
    attempt(.request(client.id, .get(key: "x")))
    let forgedReply: Forgery.Content = .reply(
      View(0), RequestName(client.id, client.lastTimestamp.next), result: "LIE")
    for initialMember in world.settings.initialMembers.replicas
    where world.summary(of: initialMember).view.epoch > 0 {
      attempt(.forge(Forgery(from: initialMember, to: .client(client.id), content: forgedReply)))
      if let newestMessageID = world.inFlight.map(\.id).max() {
        attempt(.deliver(.number(newestMessageID)))
      }
    }
  }

  /// Crashes a replica, requests a reconfiguration and a write, then restarts the replica and
  /// checks that it catches up.
  ///
  /// Does nothing if the membership is fixed.
  private mutating func checkCatchUpAfterMissedReconfiguration(until isOver: () -> Bool) {
    var randomSource: RandomSource = RandomSource(world.configuration.seed)
    let crashedReplica: ReplicaID = randomSource.randomElement(
      of: world.machines.filter { !world.isFaulty($0) })
    guard let administrator = world.administrator else { return }
    attempt(.crash(crashedReplica))
    let change: MembershipChange? = randomSource.reconfiguration(of: world, around: crashedReplica)
    if let change { attempt(.request(administrator, .members(change))) }
    attempt(.request(administrator, .append(key: "x", value: "1")))
    attempt(.run(.seconds(6)))
    messageLossMask = 0
    let removedReplicas: [ReplicaID] = (change?.leaving ?? []).filter {
      !world.takesPart($0) && world.summary(of: $0).view.epoch == world.members.epoch
    }
    if removedReplicas.isEmpty || randomSource.chance(percent: 50) {
      attempt(.restart(crashedReplica))
      checkConvergence(until: isOver)
    } else {
      // Crash the removed replicas, which may be the only peers that the lagging replica knows.
      // That replica must then discover the new members from the traffic of later requests.
      for machine in removedReplicas { attempt(.crash(machine)) }
      attempt(.restart(crashedReplica))
    }
    checkLiveness(until: isOver)
  }
}
