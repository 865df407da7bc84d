internal import PBFT
internal import Simulation

/// Explains why a replica or client has not caught up with a membership change.
///
/// Each membership change starts a new epoch.
extension WaitAnalyser {
  /// Explains why a replica has not entered the current membership epoch; nil if it has.
  func whyInEarlierEpoch(_ replica: Replica) -> Reason? {
    guard replica.view.epoch < world.members.epoch else { return nil }
    if world.isCrashed(replica.id) { return blockedByCrash(replica.id) }
    if let nextMembers = replica.provenNextMembers {
      return Reason(
        .epochEnds(replica.id, epoch: replica.view.epoch, at: nextMembers.since),
        [whyNotRetried(by: replica)])
    }
    return whyNoEpochProof(at: .replica(replica.id), in: replica.settings.members)
  }

  /// Explains why a membership change has not yet taken effect at any replica.
  ///
  /// The explanation is about replica `id` if it is a running member. Otherwise it is about the
  /// running correct member that has executed the most.
  mutating func whyEpochHasNotEnded(at lastSequence: SequenceNumber, seenFrom id: ReplicaID? = nil)
    -> Reason
  {
    let correctReplicas: [Replica] = runningMembers.filter { !world.isFaulty($0.id) }
    guard
      let replica = runningMembers.first(where: { $0.id == id })
        ?? correctReplicas.max(by: { $0.lastExecuted < $1.lastExecuted })
    else {
      return whyNoActiveView()
    }
    if let reason = whyInEarlierEpoch(replica) { return reason }
    if replica.transfer != nil { return whyStateTransferIncomplete(replica) }
    let causes: [Reason] =
      replica.lastExecuted < lastSequence
      ? whyNotReached(.executed, replica.lastExecuted.next, replica.id).map { [$0] } ?? []
      : whyNotStable(replica)
    return Reason(.epochEnds(replica.id, epoch: world.members.epoch, at: lastSequence), causes)
  }

  /// Explains why a replica or client still lacks proof of a membership change.
  ///
  /// The proof arrives in an EPOCH message. `knownMembers` is the old membership that the node
  /// still uses.
  func whyNoEpochProof(at laggingNode: Principal, in knownMembers: Membership) -> Reason {
    let unknownEpochFact: Reason.Fact = .epochUnknown(laggingNode, epoch: knownMembers.epoch + 1)
    let replicasWithProof: [ReplicaID] = world.summaries.filter {
      $0.view.epoch > knownMembers.epoch
        && blockedByFault(of: $0.id, .epoch, to: laggingNode) == nil
    }.map(\.id)
    let runningReplicasWithProof: [Principal] = replicasWithProof.filter { !world.isCrashed($0) }
      .map { .replica($0) }
    let inFlightProof: Envelope? = inFlight.first {
      if case .epoch(let epoch) = $0.message {
        $0.to == laggingNode && epoch.number > knownMembers.epoch
      } else {
        false
      }
    }
    if let inFlightProof { return Reason(unknownEpochFact, [waitingForDelivery(inFlightProof)]) }
    guard !runningReplicasWithProof.isEmpty else {
      return Reason(unknownEpochFact, replicasWithProof.map(blockedByCrash))
    }
    let linkFaultReasons: [Reason?] = runningReplicasWithProof.map {
      blockedByLinkFault(.epoch, $0, laggingNode) ?? blockedByLinkFault(.epoch, laggingNode, $0)
    }
    let reachableReplicasWithProof: [Principal] = zip(runningReplicasWithProof, linkFaultReasons)
      .filter { $1 == nil }.map(\.0)
    guard !reachableReplicasWithProof.isEmpty else {
      return Reason(unknownEpochFact, linkFaultReasons.prefix(1).compactMap(\.self))
    }
    let inFlightProofRequest: Envelope? = inFlight.first {
      $0.from == laggingNode && reachableReplicasWithProof.contains($0.to)
        && $0.message.kind == .epoch
    }
    return Reason(
      unknownEpochFact,
      [
        inFlightProofRequest.map(waitingForDelivery)
          ?? whyNoMessageExchange(
            between: laggingNode, in: knownMembers, and: reachableReplicasWithProof)
      ])
  }

  /// Explains why a lagging replica or client has not heard from any replica that knows the new
  /// membership.
  ///
  /// A client gets an answer by retrying its request. A replica gets one by reporting its progress
  /// in a STATUS message, which goes only to the members that it knows.
  private func whyNoMessageExchange(
    between laggingNode: Principal, in knownMembers: Membership, and replicasWithProof: [Principal]
  )
    -> Reason
  {
    guard case .replica(let id) = laggingNode else {
      return blockedByLinkFault(.reply, replicasWithProof[0], laggingNode)
        ?? whyNotResent(laggingNode, replicasWithProof[0])
    }
    if blockedByFault(of: id, .status) != nil {
      return whyNotRetried(by: pbftReplica(id))
    }
    if let knownMemberWithProof = knownMembers.replicas.map(Principal.replica).first(
      where: replicasWithProof.contains)
    {
      return whyNotResent(laggingNode, knownMemberWithProof)
    }
    if world.members.contains(id) { return whyNotResent(replicasWithProof[0], laggingNode) }
    return knownMembers.replicas.first(where: world.isCrashed).map(blockedByCrash)
      ?? whyNotRetried(by: pbftReplica(id))
  }
}
