/// Counting replies (§4.1).
extension Client {
  /// A set of matching replies, together with the number of replies that the client needs and the
  /// protocol rule that sets that number.
  public struct ReplyGroup: Hashable, Sendable {
    public let rule: Rule
    public let replies: [Reply]
    public let requirement: VoteRequirement

    public var isEnough: Bool { replies.count >= requirement.effectiveCount }
  }

  /// Handles ⟨REPLY, v, t, c, i, r⟩, in which replica i reports the result of the request with
  /// timestamp t (§4.1).
  mutating func receive(_ reply: Reply, _ effects: inout [Effect]) -> RuleResult {
    // The reply must come from a known replica, and must be authentic unless that rule is disabled.
    guard reply.replica.index < settings.machineCount else { return .unknownSender(reply.replica) }
    guard reply.isFromClaimedSender || isOff(.authentic) else { return .refused(.authentic) }
    if let result = checkEpoch(of: reply, &effects) { return result }
    guard let request = request(answeredBy: reply) else { return resultOfUnexpectedReply(reply) }
    if settings.hasOptimisations {
      return handleReplyWithOptimisations(reply, to: request, &effects)
    }
    // In PBFT, the client waits for f + 1 replies from different replicas, with the same timestamp
    // and result.
    if let result = store(reply, to: request) { return result }
    let matchingGroup: ReplyGroup = replyGroup(of: reply, among: self[repliesTo: request])
    if matchingGroup.isEnough { accept(matchingGroup.replies, to: request, &effects) }
    return settings.protocol == .pbft
      ? .matchingRepliesCounted(matchingGroup) : .replyFromLeader(reply.timestamp, isFirst: true)
  }

  @inline(__always)
  private func request(answeredBy reply: Reply) -> Request? {
    guard reply.client == id else { return nil }
    if let index = pipelinedRequestIndex(reply.timestamp) {
      return pipelinedRequests[index].request
    }
    return reply.timestamp == outstandingRequest?.timestamp || isOff(.replyCurrent)
      ? outstandingRequest : nil
  }

  @inline(__always)
  private func resultOfUnexpectedReply(_ reply: Reply) -> RuleResult {
    let t: Timestamp = reply.timestamp
    let isLate: Bool = reply.client == id && t <= lastTimestamp
    if isLate, settings.protocol.toleratesOnlyCrashes { return .replyFromLeader(t, isFirst: false) }
    return .unexpectedReply(
      t, awaited: outstandingRequest?.timestamp ?? Timestamp(0), isRedundant: isLate)
  }

  /// Stores a reply and returns nil, or returns the reason for not storing it.
  ///
  /// Only one reply per replica is stored, unless the user has disabled that check.
  mutating func store(_ reply: Reply, to request: Request) -> RuleResult? {
    if !isOff(.oneReply),
      let earlierReply = self[repliesTo: request].first(where: { $0.replica == reply.replica })
    {
      return .secondReply(from: reply.replica, isRedundant: earlierReply.result == reply.result)
    }
    self[repliesTo: request].append(reply)
    return nil
  }

  /// Returns the received replies that count towards the same quorum as `reply`.
  @inline(__always)
  public func replyGroup(of reply: Reply, among receivedReplies: [Reply]) -> ReplyGroup {
    if settings.hasOptimisations {
      return matchingReplyGroup(of: reply, among: receivedReplies)
    }
    let hasSameResult: (Reply) -> Bool = { $0.result == reply.result }
    // Nearly always all replies agree, and the array need not be copied.
    let matchingReplies: [Reply] =
      receivedReplies.allSatisfy(hasSameResult)
      ? receivedReplies : receivedReplies.filter(hasSameResult)
    return ReplyGroup(
      rule: .replyQuorum, replies: matchingReplies,
      requirement: settings.voteRequirement(for: .replies))
  }

  /// Accepts the result of `request`, taken from the first matching reply, and sends the next
  /// queued request.
  mutating func accept(_ matchingReplies: [Reply], to request: Request, _ effects: inout [Effect]) {
    let (t, r) = (request.timestamp, matchingReplies[0].result)
    if let index = pipelinedRequestIndex(t) {
      pipelinedRequests.remove(at: index)
    } else {
      assert(request == outstandingRequest)
      (outstandingRequest, isReading) = (nil, false)
      lastAcceptedReply = ReplyTable.Entry(timestamp: t, result: r)
      // Trust only the lowest view in the replies. In PBFT, at least one of the f + 1 replies is
      // from a correct replica, so the cluster has reached that view.
      view = max(view, matchingReplies.indices.lazy.map { matchingReplies[$0].view }.min() ?? view)
      effects.append(.stopTimer(.retry))
    }
    effects.appendObservation(.accepted(t, result: r, from: matchingReplies.map(\.replica)))
    if outstandingRequest.isNil, !pipelinedRequests.isEmpty {
      promoteNextPipelinedRequest(&effects)
    }
    sendNextRequest(&effects)
  }
}
