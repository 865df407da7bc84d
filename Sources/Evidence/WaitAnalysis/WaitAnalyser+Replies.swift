internal import PBFT
internal import Simulation

/// Explains why a client is still waiting for its result when optimisations (§5.1) are enabled.
///
/// The cases are tentative execution, larger reply quorums, digest replies and read-only requests.
extension WaitAnalyser {
  /// Returns the non-faulty replicas in the cluster that have executed `request` tentatively.
  func tentativeExecutors(of request: Request) -> [Replica] {
    members.filter { !world.isFaulty($0.id) && hasExecutedTentatively(request, $0) }
  }

  private func hasExecutedTentatively(_ request: Request, _ replica: Replica) -> Bool {
    replica.tentativeExecution?.outcomes.contains {
      $0.request.digest == request.digest && $0.result != nil
    }
      == true
  }

  func hasCommittedAndExecuted(_ request: Request, _ replica: Replica) -> Bool {
    replica.state.replies[request.client]?.hasExecuted(request.timestamp) == true
  }

  private func hasExecuted(_ request: Request, _ replica: Replica) -> Bool {
    hasCommittedAndExecuted(request, replica)
      || hasExecutedTentatively(request, replica)
  }

  /// Explains why a client has no result for a request that goes through the three-phase protocol.
  ///
  /// `finalExecutors` are the replicas that have both committed and executed the request: the
  /// correct ones, or the faulty ones if only they have.
  mutating func whyNoResult(_ request: Request, _ client: Client, finalExecutors: [ReplicaID])
    -> Reason
  {
    let leadingReplyGroup: Client.ReplyGroup? = replyGroupClosestToQuorum(of: client)
    if let leadingReplyGroup, leadingReplyGroup.isEnough { return whyNoFullResult(request, client) }
    let tentativelyExecutedBy: [Replica] = tentativeExecutors(of: request)
    let pendingReply: Envelope? = replyInFlight(to: request) {
      $0.kind != .read && !world.isFaulty($0.replica)
    }
    let viewMismatchCauses: [Reason] = replyViewMismatchReasons(at: client)
    // The client can get enough replies only after the replicas have ordered the request.
    let isOrdered: Bool =
      !finalExecutors.isEmpty || tentativelyExecutedBy.contains { $0.view == highestViewWithQuorum }
    guard isOrdered || pendingReply != nil || !viewMismatchCauses.isEmpty else {
      return whyNotOrdered(request)
    }
    let replyGroup: Client.ReplyGroup? =
      leadingReplyGroup ?? pendingReply.flatMap { makeReplyGroup(containing: $0, at: client) }
    let quorumRule: Rule =
      replyGroup?.rule
      ?? (finalExecutors.isEmpty
        ? .tentativeQuorum : client.settings.needsReplyQuorum ? .writeQuorum : .replyQuorum)
    let quorumSizes: Thresholds = client.settings.voteThresholds
    let requiredCount: Int =
      quorumRule == .replyQuorum || world.rulesOff.contains(quorumRule)
      ? quorumSizes.replies : quorumSizes.quorum
    let fact: Reason.Fact = .replies(
      client.id, have: leadingReplyGroup?.replies.count ?? 0, need: requiredCount)
    var causes: [Reason] = reasonsForLargerQuorum(quorumRule, need: requiredCount, of: client)
    if let reason = whyOutdatedClientWaits(client, request) {
      return Reason(fact, causes + [reason])
    }
    causes += viewMismatchCauses
    // The client depends on lagging replicas in two cases:
    // - Too few replicas have executed the request.
    // - The client needs more than f + 1 replies, and no reply from a non-faulty replica is in
    //   flight.
    let dependsOnLaggingReplicas: Bool =
      finalExecutors.count + tentativelyExecutedBy.count < requiredCount
      || (requiredCount > quorumSizes.replies && pendingReply?.due == nil)
    // If tentative replies come from several views, only those from the latest view can still form
    // a quorum.
    let latestView: View? = client.replies.filter { $0.kind == .tentative }.map(\.view).max()
    let replicasWithMatchingReply: [ReplicaID] = client.replies.filter { reply in
      leadingReplyGroup?.replies.first?.hasSameResult(as: reply) == true
        && (reply.kind != .tentative || reply.view == latestView || viewMismatchCauses.isEmpty)
    }.map(\.replica)
    for replica in members where !replicasWithMatchingReply.contains(replica.id) {
      if let mismatch = mismatchedReplyReason(of: replica.id, than: leadingReplyGroup, at: client) {
        causes.append(mismatch)
      } else if let reason = whyInEarlierEpoch(replica) {
        causes.append(reason)
      } else if hasExecuted(request, replica)
        || replyInFlight(to: request, where: { $0.replica == replica.id && $0.kind != .read })
          != nil
      {
        causes.append(whyReplyMissing(to: request, from: replica.id, isRead: false))
      } else if isOrdered, dependsOnLaggingReplicas {
        causes.append(whyNextSequenceIsNotExecuted(at: replica))
      }
    }
    if !isOrdered { causes.append(whyNotOrdered(request)) }
    // A replica sends no second reply when its tentative execution commits.
    if quorumRule == .tentativeQuorum, !client.settings.needsReplyQuorum,
      finalExecutors.count >= quorumSizes.replies,
      pendingReply == nil
    {
      causes.append(retryReason(of: client, .committedReplies(need: quorumSizes.replies)))
    }
    return Reason(fact, causes)
  }

  /// Explains why a request has not been ordered.
  ///
  /// If a correct, running replica has rolled back its tentative execution of the request, the
  /// explanation starts with that rollback.
  private mutating func whyNotOrdered(_ request: Request) -> Reason {
    let reason: Reason = whyNotExecuted(request)
    for replica in runningMembers where !world.isFaulty(replica.id) {
      guard let rollback = replica.rolledBack,
        rollback.batch.requests.contains(where: { $0.digest == request.digest })
      else { continue }
      if case .rolledBack = reason.fact { break }
      return Reason(.rolledBack(replica.id, rollback.sequence, rollback.view), [reason])
    }
    return reason
  }

  private mutating func whyNextSequenceIsNotExecuted(at replica: Replica) -> Reason {
    let n: SequenceNumber = replica.lastExecuted.next
    let reason: Reason? = whyNotReached(.executed, n, replica.id)
    if let reason, [.tentative, .rolledBack, .down].contains(reason.fact.topic) { return reason }
    return Reason(.notYet(replica.id, .executed, n), reason.map { [$0] } ?? [])
  }

  /// Explains what a client that missed a membership change is waiting for.
  ///
  /// Returns nil if the client knows the current members, or if the rule that checks a reply's
  /// epoch is disabled.
  func whyOutdatedClientWaits(_ client: Client, _ request: Request) -> Reason? {
    guard client.view.epoch < world.members.epoch, !world.rulesOff.contains(.repliesOfEpoch) else {
      return nil
    }
    // The client counts a reply only if it was sent under the membership (epoch) that the client
    // knows.
    let reply: Envelope? = replyInFlight(to: request) { $0.view.epoch == client.view.epoch }
    return reply.map(waitingForDelivery)
      ?? whyNoEpochProof(at: .client(client.id), in: client.settings.members)
  }

  // MARK: Counting

  /// Returns the client's group of matching replies that is closest to its quorum.
  private func replyGroupClosestToQuorum(of client: Client) -> Client.ReplyGroup? {
    func rank(_ group: Client.ReplyGroup) -> (Int, Int) {
      (group.replies.count - group.requirement.effectiveCount, group.replies.count)
    }
    return client.replies.map { client.replyGroup(of: $0, among: client.replies) }
      .max { rank($0) < rank($1) }
  }

  /// Returns a `ReplyGroup` that contains only this reply, or nil if the message is not a reply.
  ///
  /// The caller uses the group to find out which quorum size applies to the reply.
  private func makeReplyGroup(containing envelope: Envelope, at client: Client) -> Client
    .ReplyGroup?
  {
    guard case .reply(let reply) = envelope.message else { return nil }
    return client.replyGroup(of: reply, among: [reply])
  }

  private func reasonsForLargerQuorum(_ rule: Rule, need: Int, of client: Client) -> [Reason] {
    guard need > client.settings.voteThresholds.replies else { return [] }
    let cause: Reason.ReplyQuorumCause =
      switch rule {
      case .readQuorum: .read
      case .tentativeQuorum: .tentative
      default: client.settings.hasFastReads ? .fastReads : .setting
      }
    return [Reason(.replyQuorum(cause))]
  }

  private func replyViewMismatchReasons(at client: Client) -> [Reason] {
    let tentativeReplies: [Reply] = client.replies.filter { $0.kind == .tentative }
    let views: [View] = Set(tentativeReplies.map(\.view)).sorted()
    guard views.count > 1, !world.rulesOff.contains(.tentativeSameView) else { return [] }
    return [Reason(.mixedViews(client.id, views))]
  }

  /// Explains why a replica's reply does not count: it differs from the replies in
  /// `leadingReplyGroup`.
  ///
  /// Returns nil if there is no such group, if the replica has not replied, or if its reply is
  /// tentative and will be replaced.
  private func mismatchedReplyReason(
    of id: ReplicaID, than leadingReplyGroup: Client.ReplyGroup?, at client: Client
  )
    -> Reason?
  {
    guard let referenceReply = leadingReplyGroup?.replies.first,
      let reply = client.replies.first(where: { $0.replica == id })
    else { return nil }
    let hasSameResult: Bool = reply.hasSameResult(as: referenceReply)
    // A mismatch in a tentative reply is normally temporary, because the replica replies again when
    // it re-executes the request. The exception is a different result from a faulty replica.
    if reply.kind == .tentative, hasSameResult || !world.isFaulty(id) {
      return nil
    }
    return Reason(
      .otherResult(id, isOtherVersion: hasSameResult),
      byzantineFaultReasons(id, in: .reply, to: .client(client.id)))
  }

  private mutating func whyReplyMissing(to request: Request, from id: ReplicaID, isRead: Bool)
    -> Reason
  {
    whyMissing(
      .reply, from: .replica(id), to: .client(request.client), isSent: true,
      where: {
        guard case .reply(let reply) = $0 else { return false }
        return reply.timestamp == request.timestamp && (reply.kind == .read) == isRead
      }, unsent: { $0.blockedByCrash(id) })
  }

  private func retryReason(of client: Client, _ purpose: Reason.RetryPurpose) -> Reason {
    Reason(.retries(client.id, purpose), [whyNotFired(.client(client.id), .retry)])
  }

  // MARK: Digest replies

  /// Explains why a client with enough matching digest replies still lacks the full result.
  private mutating func whyNoFullResult(_ request: Request, _ client: Client) -> Reason {
    let clientNode: Principal = .client(client.id)
    let replier: ReplicaID = client.settings.replier(for: request.timestamp, of: client.id)
    let replierSentWrongResult: Bool = client.replies.contains { $0.replica == replier }
    let fact: Reason.Fact = .fullResult(client.id, from: replier, isWrong: replierSentWrongResult)
    let faultCauses: [Reason] =
      replierSentWrongResult ? byzantineFaultReasons(replier, in: .reply, to: clientNode) : []
    let fullReply: Envelope? = replyInFlight(to: request) {
      !$0.isDigest && ($0.kind == .read) == client.isReading
    }
    if let fullReply { return Reason(fact, faultCauses + [waitingForDelivery(fullReply)]) }
    if let reason = whyOutdatedClientWaits(client, request) {
      return Reason(fact, faultCauses + [reason])
    }
    guard !replierSentWrongResult, client.retryCount == 0 else {
      let resentRequest: Envelope? = inFlight.first { $0.from == clientNode && $0.due != nil }
      let linkFaultCauses: [Reason] = runningMembers.compactMap {
        blockedByLinkFault(.request, clientNode, .replica($0.id))
          ?? blockedByLinkFault(.reply, .replica($0.id), clientNode)
      }
      let retryPurpose: Reason.RetryPurpose =
        client.isReading && client.retryCount > 0 ? .orderedRead : .fullResult
      return Reason(
        fact,
        faultCauses + linkFaultCauses + [
          resentRequest.map(waitingForDelivery) ?? retryReason(of: client, retryPurpose)
        ])
    }
    let replica: Replica = pbftReplica(replier)
    let cause: Reason =
      client.isReading
      ? whyNoAnswer(to: request, from: replica)
      : hasExecuted(request, replica) || world.isCrashed(replier)
        ? whyReplyMissing(to: request, from: replier, isRead: false)
        : whyNextSequenceIsNotExecuted(at: replica)
    return Reason(fact, [cause, retryReason(of: client, .fullResult)])
  }

  // MARK: Reads

  /// Explains why a client has no result yet for its read-only request.
  mutating func whyReadWaits(_ request: Request, _ client: Client) -> Reason {
    let leadingReplyGroup: Client.ReplyGroup? = replyGroupClosestToQuorum(of: client)
    if let leadingReplyGroup, leadingReplyGroup.isEnough { return whyNoFullResult(request, client) }
    let quorumSizes: Thresholds = client.settings.voteThresholds
    let requiredCount: Int =
      world.rulesOff.contains(.readQuorum) ? quorumSizes.replies : quorumSizes.quorum
    let fact: Reason.Fact = .replies(
      client.id, have: leadingReplyGroup?.replies.count ?? 0, need: requiredCount)
    var causes: [Reason] = reasonsForLargerQuorum(.readQuorum, need: requiredCount, of: client)
    if let reason = whyOutdatedClientWaits(client, request) {
      causes.append(reason)
    } else {
      for replica in members
      where leadingReplyGroup?.replies.contains(where: { $0.replica == replica.id }) != true {
        causes.append(
          mismatchedReplyReason(of: replica.id, than: leadingReplyGroup, at: client)
            ?? whyNoAnswer(to: request, from: replica))
      }
    }
    return Reason(fact, causes + [retryReason(of: client, .orderedRead)])
  }

  /// Explains why the client has no answer to its READ from one replica.
  private mutating func whyNoAnswer(to request: Request, from replica: Replica) -> Reason {
    let (client, to): (Principal, Principal) = (.client(request.client), .replica(replica.id))
    if let answer = replyInFlight(to: request, where: { $0.replica == replica.id }) {
      return waitingForDelivery(answer)
    }
    if world.isCrashed(replica.id) { return blockedByCrash(replica.id) }
    if replica.pendingReads.contains(where: { $0.request.digest == request.digest }),
      let result = replica.reasonToDeferReads
    {
      let obstacle: Reason.ReadObstacle = Reason.ReadObstacle(result, in: replica.view)
      return Reason(.readWaits(replica.id, obstacle), causes(of: obstacle, at: replica))
    }
    let readInFlight: Envelope? = inFlight.first {
      guard case .read(let read) = $0.message else { return false }
      return $0.to == to && read.request.digest == request.digest
    }
    // Check the links in both directions. A lost READ looks the same as a lost reply, because
    // replicas do not record which READs they have answered.
    return readInFlight.map(waitingForDelivery) ?? invalidMACCauses(of: request, at: [replica.id])
      .first
      ?? blockedByFault(of: replica.id, .reply, to: client) ?? blockedByLinkFault(
        .read, client, to)
      ?? blockedByLinkFault(
        .reply, to, client)
      ?? whyInEarlierEpoch(replica) ?? Reason(.readLost(replica.id))
  }

  private mutating func causes(of obstacle: Reason.ReadObstacle, at replica: Replica) -> [Reason] {
    switch obstacle {
    case .uncommitted(let n): return whyNotReached(.committed, n, replica.id).map { [$0] } ?? []
    case .rolledBack:
      return whyPBFTPhaseNotReached(.executed, replica.lastExecuted.next, replica.id).map { [$0] }
        ?? []
    case .changingView: return [whyInOtherView(replica, from: highestViewWithQuorum)]
    case .missingState: return [whyStateTransferIncomplete(replica)]
    case .endOfEpoch(let n): return [whyEpochHasNotEnded(at: n, seenFrom: replica.id)]
    }
  }
}
