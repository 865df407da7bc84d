internal import PBFT
internal import Simulation

/// Explains why a client's request has not completed.
extension WaitAnalyser {
  /// Returns a client's outstanding request, if it has one, with the reason why it waits.
  func waitingRequest(of client: Client) -> WaitingRequest? {
    guard let request = client.outstandingRequest else { return nil }
    if let earlier = unproposedPredecessor(of: request),
      let reason = waitingRequest(of: earlier)?.reason
    {
      return WaitingRequest(request: request, reason: reason)
    }
    var analyser: WaitAnalyser = self
    analyser.request = request
    return WaitingRequest(
      request: request,
      reason: whyTimestampDiffers(request, client)
        ?? (world.supports(.certificates)
          ? analyser.whyRequestIsPending(request, client) : analyser.whyUnanswered(request)))
  }

  /// Finds the client as it waits for an earlier request, which the primary must propose first.
  private func unproposedPredecessor(of request: Request) -> Client? {
    guard world.settings.executesInTimestampOrder else { return nil }
    let client: Client = world.clients[request.client.index]
    let earlier: Request? = client.unansweredRequests.first {
      $0.timestamp < request.timestamp && world.proposedDigest(of: $0) == nil
    }
    return earlier.flatMap { client.waiting(for: $0.timestamp) }
  }

  private mutating func whyRequestIsPending(_ request: Request, _ client: Client) -> Reason {
    // A request sent with the read-only optimisation skips the agreement protocol, so it is
    // explained separately.
    if client.isReading { return whyReadWaits(request, client) }
    let replicasThatExecuted = members.filter {
      !world.isFaulty($0.id)
        && hasCommittedAndExecuted(request, $0)
    }
    let reason: Reason =
      world.settings.hasOptimisations
      ? whyNoResult(request, client, finalExecutors: replicasThatExecuted.map(\.id))
      : replicasThatExecuted.isEmpty
        ? whyNotExecuted(request) : whyNotAnswered(request, client, replicasThatExecuted.map(\.id))
    let quorumSizes: Thresholds = world.settings.voteThresholds
    let haveEnoughExecuted: Bool =
      replicasThatExecuted.count
      >= (world.settings.needsReplyQuorum ? quorumSizes.quorum : quorumSizes.weakQuorum)
      || replicasThatExecuted.count + tentativeExecutors(of: request).count >= quorumSizes.quorum
    // Once enough replicas have executed the request, a partition between them no longer matters:
    // each replies directly to the client.
    if !haveEnoughExecuted, let partitionReason = addingPartitionCause(reason) {
      return partitionReason
    }
    // If link faults are blocking a reconfiguration, a view change would not help, so leave the
    // view-change timer out of the explanation.
    if reason.hasLinkFault, case .epochEnds = reason.fact { return reason }
    var extraCauses: [Reason] = []
    // No request can commit without 2f + 1 running replicas, so list the crashed ones.
    if !haveEnoughExecuted, runningMembers.count < quorumSizes.quorum {
      extraCauses = members.map(\.id).filter(world.isCrashed).map(blockedByCrash)
    }
    // If none of the missing messages is in flight, mention the view-change timer, whose expiry may
    // restore progress.
    if !awaitsMessageOrTimer(reason), let viewChangeTimerCause = earliestViewChangeTimerReason {
      extraCauses.append(viewChangeTimerCause)
    }
    extraCauses = extraCauses.filter { !contains($0, in: reason) }
    return withDefaultSuggestion(
      Reason(reason.fact, remedy: reason.remedy, reason.causes + extraCauses))
  }

  func awaitsMessageOrTimer(_ reason: Reason) -> Bool {
    if case .timer(.replica, .viewChange, _) = reason.fact { return true }
    return hasMessageInFlight(reason) || reason.causes.contains(where: awaitsMessageOrTimer)
  }

  /// Whether `reason` or any of its causes refers to a message in flight.
  func hasMessageInFlight(_ reason: Reason) -> Bool {
    if case .message(_, _, _, .copy(.onItsWay, _)) = reason.fact { return true }
    return reason.causes.contains(where: hasMessageInFlight)
  }

  private func contains(_ other: Reason, in reason: Reason) -> Bool {
    reason.fact == other.fact || reason.causes.contains { contains(other, in: $0) }
  }

  /// A `Reason` that names the next view-change timer to fire, or says that timeouts are disabled;
  /// nil if neither applies.
  var earliestViewChangeTimerReason: Reason? {
    // With the timeout rule disabled, an expiring timer starts no view change (§4.4).
    if world.rulesOff.contains(.timeout) { return blockedByDisabledRule(.timeout) }
    return pendingTimers.first { $0.name == .viewChange && !$0.isTwin }.flatMap {
      waitingForTimer($0.owner, .viewChange)
    }
  }

  // MARK: Requests that a correct replica has executed

  /// Explains why the client lacks f + 1 matching replies to an executed request (§4.1).
  private mutating func whyNotAnswered(
    _ request: Request, _ client: Client, _ executors: [ReplicaID]
  ) -> Reason {
    let maxMatchingReplyCount = client.replies.map { reply in
      client.replies.count { $0.result == reply.result }
    }.max()
    let fact: Reason.Fact = .replies(
      client.id, have: maxMatchingReplyCount ?? 0, need: client.settings.voteThresholds.replies)
    if let reason = whyOutdatedClientWaits(client, request) { return Reason(fact, [reason]) }
    var causes: [Reason] = client.replies.compactMap {
      blockedByFault(of: $0.replica, .reply, to: .client(client.id))
    }
    for id in world.members.replicas where !client.replies.contains(where: { $0.replica == id }) {
      if let reason = whyInEarlierEpoch(pbftReplica(id)) {
        causes.append(reason)
      } else if hasCommittedAndExecuted(request, pbftReplica(id)) {
        causes.append(
          whyMissing(
            .reply, from: .replica(id), to: .client(client.id), isSent: true,
            where: {
              if case .reply(let reply) = $0 { reply.timestamp == request.timestamp } else { false }
            }, unsent: { $0.blockedByCrash(id) }))
      } else if executors.count < world.settings.voteThresholds.weakQuorum,
        let reason = whyNotReached(.executed, pbftReplica(id).lastExecuted.next, id)
      {
        causes.append(
          Reason(.notYet(id, .executed, pbftReplica(id).lastExecuted.next), [reason]))
      }
    }
    return Reason(fact, causes)
  }

  /// Returns the first in-flight REPLY to `request` that satisfies the predicate.
  func replyInFlight(to request: Request, where predicate: (Reply) -> Bool = { _ in true })
    -> Envelope?
  {
    inFlight.first {
      guard case .reply(let reply) = $0.message else { return false }
      return $0.to == .client(request.client) && reply.timestamp == request.timestamp
        && predicate(reply)
    }
  }
}
