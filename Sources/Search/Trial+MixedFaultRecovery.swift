internal import PBFT
internal import Simulation

/// The recovery checks that the randomised stress test (`soak --mixed`) runs after the network has
/// healed.
extension Trial {
  /// Checks that the cluster recovers from the faults of the randomised stress test (`soak
  /// --mixed`).
  ///
  /// - Requests must complete while Byzantine replicas attack.
  /// - A replica that missed a reconfiguration must catch up.
  /// - Clients must reject replies forged in the name of an earlier membership, whose keys the
  ///   replicas have erased.
  mutating func checkRecoveryFromMixedFaults(until isOver: () -> Bool) {
    var trialUnderAttack: Trial = self
    trialUnderAttack.checkProgressUnderAttack(until: isOver)
    guard trialUnderAttack.world.violations.isEmpty, trialUnderAttack.livenessFailure == nil else {
      return self = trialUnderAttack
    }
    checkConvergence(until: isOver)
    // The next check needs a client that still believes in the initial membership. Run it before
    // submitting more requests, because a reply tells a client the current membership.
    var forgedReplyTrial: Trial = self
    forgedReplyTrial.forgeRepliesFromInitialMembers()
    guard forgedReplyTrial.world.violations.isEmpty else { return self = forgedReplyTrial }
    checkLiveness(until: isOver)
    if livenessFailure == nil, !wasStoppedEarly, world.violations.isEmpty {
      checkCatchUpAfterMissedReconfiguration(until: isOver)
    }
  }

  /// Sends forged replies to an idle client that knows only the initial membership, if there is
  /// such a client.
  ///
  /// The senders are the initial members that have since gone through a reconfiguration.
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
    let crashedReplica: ReplicaID = randomSource.element(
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
    if removedReplicas.isEmpty || randomSource.chance(50) {
      attempt(.restart(crashedReplica))
      checkConvergence(until: isOver)
    } else {
      // Shut down the removed replicas, which may be the only peers known to the restarted replica.
      // It can then learn of the new membership only from the messages of later requests.
      for machine in removedReplicas { attempt(.crash(machine)) }
      attempt(.restart(crashedReplica))
    }
    checkLiveness(until: isOver)
  }
}
