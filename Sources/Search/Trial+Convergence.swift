internal import PBFT
internal import Simulation

/// Checks that the correct replicas converge after the faults stop, even without new requests.
extension Trial {
  /// A legitimate reason why two correct replicas can end in different states.
  enum DivergenceCause: Hashable, Sendable {
    /// A replica lags because a message from or to it was dropped.
    ///
    /// It is not waiting for any request, so it does not notice the loss.
    case messageLoss
    /// A replica started a view change that no other replica joins.
    ///
    /// It cannot return to its previous view (§4.4).
    case loneViewChange
  }

  /// Returns whether a Byzantine message may keep `replica` from executing its next sequence
  /// number.
  ///
  /// Such a message is a logged proposal or vote that conflicts with the batch that a correct
  /// replica executed. A replica keeps only the first proposal or vote from each sender (§4.2). It
  /// may therefore be stuck until new requests cause a checkpoint or a view change.
  private func hasConflictingByzantineMessage(_ replica: Replica) -> Bool {
    let n: SequenceNumber = replica.lastExecuted.next
    guard let slot = replica.log[n] else { return false }
    var loggedVotes: [(sender: ReplicaID, digest: Digest)] = slot.prepares.map {
      ($0.replica, $0.digest)
    }
    loggedVotes += slot.commits.map { ($0.replica, $0.digest) }
    if let proposal = slot.prePrepare { loggedVotes.append((proposal.replica, proposal.digest)) }
    return loggedVotes.contains { sender, digest in
      world.isFaulty(sender)
        && world.correctReplicas.contains {
          world.executedDigest(insteadOf: digest, at: n, by: $0) != nil
        }
    }
  }

  /// Whether `replica` has no way to authenticate the next batch that it must execute.
  ///
  /// With MACs, a replica trusts a batch from the primary, or from f + 1 replicas that forward it
  /// in DECIDED messages. It is stuck if the primary is faulty and too few correct replicas have
  /// executed the batch. The next client request then causes a view change, which re-proposes the
  /// batch.
  private func cannotVerifyNextBatch(_ replica: Replica) -> Bool {
    let replicasAheadCount: Int = correctReplicas.count { $0.lastExecuted > replica.lastExecuted }
    return world.settings.usesMACs && world.isFaulty(replica.primary)
      && replica.log[replica.lastExecuted.next]?.prePrepare == nil
      && (1..<world.cluster.weakQuorum).contains(replicasAheadCount)
  }

  /// Whether a replica that missed the NEW-VIEW for `view` might never receive it.
  ///
  /// With MACs, only the view's primary can resend a NEW-VIEW, and a faulty primary might refuse.
  /// The replica then gets committed batches from the other replicas until the next view change.
  private func cannotObtainNewView(_ view: View) -> Bool {
    world.settings.usesMACs && view.numberInEpoch > 0
      && world.isFaulty(world.settings.primary(of: view))
  }

  /// Cuts one correct replica off while a few requests are submitted, then heals all links.
  ///
  /// Does nothing if the run has failed or stopped early, or has no correct replica or no correct
  /// client.
  mutating func isolateOneReplica() {
    var randomSource = RandomSource(world.configuration.seed)
    let correctIDs = world.correctReplicas
    let client = world.clients.first { !world.isFaulty($0.id) }?.id
    guard livenessFailure == nil, !wasStoppedEarly, world.violations.isEmpty, !correctIDs.isEmpty,
      let client
    else {
      return
    }
    attempt(
      .cut(
        LinkPattern(
          from: .replica(randomSource.randomElement(of: correctIDs)), to: nil, bothWays: true)))
    for _ in 0..<randomSource.integer(in: 1...4) {
      attempt(.request(client, .append(key: "x", value: "1")))
      attempt(.run(.seconds(randomSource.integer(in: 1...6))))
    }
    messageLossMask = 0
    attempt(.heal(nil))
  }

  /// Checks that the correct replicas reach the same view and sequence number within about a
  /// simulated minute after all links are healed.
  ///
  /// No new request is sent, because healing a link prompts the replicas at both ends to catch up.
  /// Differences that the protocol allows are not failures. The check is skipped if a correct
  /// client is still waiting, because the liveness check covers that case.
  mutating func checkConvergence(until isOver: () -> Bool = { false }) {
    // Replicas request missing messages when the resend timer fires, so they need not converge if
    // resending is disabled.
    guard livenessFailure == nil, !wasStoppedEarly, !world.rulesOff.contains(.resend) else {
      return
    }
    let deadline = world.now + .seconds(60)
    while world.now < deadline, !world.holds(.idle) {
      if world.step >= stepLimit || isOver() || !world.violations.isEmpty { return }
      attempt(.run(.milliseconds(500)))
    }
    let hasPendingRequest = world.clients.contains {
      $0.outstandingRequest != nil && !world.isFaulty($0.id)
    }
    guard !hasPendingRequest, world.violations.isEmpty else { return }
    guard let highestExecuted = correctReplicas.map(\.lastExecuted).max(),
      let highestActiveView = correctReplicas.filter(\.isActive).map(\.view).max()
    else { return }
    // A primary that keeps proposing null requests never lets the cluster become idle. A replica
    // may then lag only because messages are still in flight, so give it time to catch up.
    if !world.holds(.idle) { attempt(.run(.seconds(10))) }
    for replica in correctReplicas
    where replica.lastExecuted < highestExecuted || replica.view < highestActiveView
      || !replica.isActive
    {
      if !replica.isActive, replica.view > highestActiveView {
        divergenceCauses.insert(.loneViewChange)
      } else if hasLostMessage(replica.id) {
        divergenceCauses.insert(.messageLoss)
      } else if replica.lastExecuted >= highestExecuted, cannotObtainNewView(highestActiveView) {
        continue
      } else if !combinesOptionalFeatures
        || !(hasConflictingByzantineMessage(replica) || cannotVerifyNextBatch(replica))
      {
        livenessFailure = LivenessFailure(
          condition: .and(
            .executed(highestExecuted, nil, .allCorrect), .view(highestActiveView, .allCorrect)),
          message: "\(replica.id) is still behind although every link has recovered (\(world))")
        return
      }
    }
  }
}
