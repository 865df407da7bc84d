internal import PBFT
internal import Simulation

/// Checks that the correct replicas converge after the faults stop, even without new requests.
extension SoakRun {
  /// A legitimate reason why two correct replicas can end in different states.
  enum DivergenceCause: Hashable, Sendable {
    /// A replica lags because an incoming or outgoing message was dropped.
    ///
    /// With no request pending, the replica does not notice the loss.
    case messageLoss
    /// A replica started a view change that no other replica joins.
    ///
    /// It cannot return to its previous view (§4.4).
    case loneViewChange
  }

  /// Returns whether a Byzantine proposal or vote in the log may keep `replica` from executing its
  /// next sequence number.
  ///
  /// A replica keeps only the first proposal or vote from each sender (§4.2). If that message
  /// conflicts with what the correct replicas executed, the replica may be stuck until new requests
  /// cause a checkpoint or a view change.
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
  /// With MACs, a replica needs either the primary's PRE-PREPARE or f + 1 reports that the batch
  /// was executed (DECIDED messages). If the primary is faulty, the replica may get neither. The
  /// next client request then causes a view change, which re-proposes the batch.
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
  /// The check submits no requests: healing a link should be enough to make the replicas catch up.
  /// Differences that the protocol allows are not failures. If a correct client is still waiting,
  /// the verdict is left to the liveness check.
  mutating func checkConvergence(until isOver: () -> Bool = { false }) {
    // Convergence is not expected if resending is disabled, because replicas rely on the resend
    // timer to request missing messages.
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
    // A primary that keeps proposing null requests never lets the cluster become idle. Allow time
    // for the messages in flight to arrive before deciding that a replica is behind.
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
