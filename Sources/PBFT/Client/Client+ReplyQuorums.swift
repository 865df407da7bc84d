/// Reply counting with the optimisations of §5.1: tentative execution, read-only requests and
/// digest replies.
extension Client {
  /// Returns a group of replies that have the same result as `reply` and count together towards a
  /// quorum.
  ///
  /// The quorum size depends on whether the replies are committed, tentative or for a read-only
  /// request.
  func matchingReplyGroup(of reply: Reply, among receivedReplies: [Reply]) -> ReplyGroup {
    let matchingReplies: [Reply] = receivedReplies.filter { $0.hasSameResult(as: reply) }
    func makeGroup(_ rule: Rule, _ replies: [Reply]) -> ReplyGroup {
      let requiredCount: Int =
        isOff(rule) ? settings.voteThresholds.replies : settings.voteThresholds.quorum
      return ReplyGroup(
        rule: rule, replies: replies,
        requirement: rule == .replyQuorum
          ? settings.voteRequirement(for: .replies)
          : VoteRequirement(.quorum, in: settings.members.cluster, now: requiredCount))
    }
    // A read-only request needs 2f + 1 matching replies (§5.1), so that at least one comes from a
    // correct replica that has executed the latest completed write.
    if reply.kind == .read {
      return makeGroup(
        .readQuorum, matchingReplies.filter { $0.kind == .read && $0.version == reply.version })
    }
    let committedGroup: ReplyGroup = makeGroup(
      settings.needsReplyQuorum ? .writeQuorum : .replyQuorum,
      matchingReplies.filter { $0.kind == .committed })
    let tentativeReplies: [Reply] = matchingReplies.filter { $0.kind == .tentative }
    guard !committedGroup.isEnough, !tentativeReplies.isEmpty else { return committedGroup }
    // 2f + 1 tentative replies show that the request has prepared at f + 1 correct replicas, so it
    // survives a view change (§5.1). The replies must share a view, because different views may
    // have given the request different sequence numbers.
    let largestSameViewGroup: [Reply] =
      tentativeReplies.map { candidate in tentativeReplies.filter { $0.view == candidate.view } }
      .max {
        $0.count < $1.count
      }
      ?? []
    return makeGroup(
      .tentativeQuorum,
      committedGroup.replies + (isOff(.tentativeSameView) ? tentativeReplies : largestSameViewGroup)
    )
  }

  mutating func handleReplyWithOptimisations(
    _ reply: Reply, to request: Request, _ effects: inout [Effect]
  ) -> RuleResult {
    // A read-only request keeps its timestamp when it is retried as an ordinary request. Accept
    // only the kind of reply that matches the current attempt.
    guard (reply.kind == .read) == isReading else {
      return .replyToOtherAttempt(reply.timestamp)
    }
    let hasRequestedFullReplies: Bool = needsFullReplies(for: request, self[repliesTo: request])
    self[repliesTo: request].removeAll { $0.replica == reply.replica && reply.supersedes($0) }
    if let rejection = store(reply, to: request) { return rejection }
    let receivedReplies: [Reply] = self[repliesTo: request]
    let replyGroup: ReplyGroup = replyGroup(of: reply, among: receivedReplies)
    if reply.kind == .tentative, !isOff(.tentativeSameView) {
      let hasMixedViews: Bool = receivedReplies.contains {
        $0.kind == .tentative && $0.view != reply.view && $0.hasSameResult(as: reply)
      }
      if hasMixedViews || replyGroup.isEnough {
        effects.report(.tentativeRepliesCounted(in: reply.view, isEnough: replyGroup.isEnough))
      }
    }
    guard let quorumGroup = replyGroup.isEnough ? replyGroup : digestQuorum(among: receivedReplies)
    else {
      return .matchingRepliesCounted(replyGroup)
    }
    if let acceptedReplies = repliesToAccept(quorumGroup, to: request, &effects) {
      accept(acceptedReplies, to: request, &effects)
    } else if !hasRequestedFullReplies, needsFullReplies(for: request, receivedReplies) {
      effects.append(.broadcast(retransmission(of: request)))
    }
    return .matchingRepliesCounted(replyGroup)
  }

  /// Returns the replies to accept, or nil if the full result is missing or does not match the
  /// quorum's digest.
  ///
  /// The first reply in the array carries the full result. The others may carry only its digest.
  private func repliesToAccept(
    _ quorumGroup: ReplyGroup, to request: Request, _ effects: inout [Effect]
  )
    -> [Reply]?
  {
    let receivedReplies: [Reply] = self[repliesTo: request]
    let designatedReplier: ReplicaID = settings.replier(for: request.timestamp, of: id)
    // The client checks the single full result against the other replicas' digests (§5.1).
    if let fullReply = receivedReplies.first(where: {
      !$0.isDigest && ($0.hasSameResult(as: quorumGroup.replies[0]) || isOff(.digestReply))
    }) {
      guard quorumGroup.replies.contains(where: \.isDigest) else { return quorumGroup.replies }
      if !isOff(.digestReply) {
        effects.report(.fullResultMatches(request.timestamp, replier: designatedReplier))
      }
      return [fullReply] + quorumGroup.replies.filter { $0 != fullReply }
    }
    let replierSentWrongResult: Bool = receivedReplies.contains { $0.replica == designatedReplier }
    effects.report(
      .fullResultMissing(
        request.timestamp, replier: designatedReplier, sentWrongResult: replierSentWrongResult))
    return nil
  }

  /// Returns a quorum of replies that match one of the digest replies (§5.1), or nil if there is no
  /// such quorum.
  private func digestQuorum(among receivedReplies: [Reply]) -> ReplyGroup? {
    receivedReplies.filter(\.isDigest).map { replyGroup(of: $0, among: receivedReplies) }.first(
      where: \.isEnough)
  }

  /// Returns whether enough replies agree on the result's digest, but the reply with the full
  /// result is wrong or overdue.
  private func needsFullReplies(for request: Request, _ receivedReplies: [Reply]) -> Bool {
    guard settings.usesDigestReplies, digestQuorum(among: receivedReplies) != nil else {
      return false
    }
    let designatedReplier: ReplicaID = settings.replier(for: request.timestamp, of: id)
    return retryCount > 0 || receivedReplies.contains { $0.replica == designatedReplier }
  }

  /// Returns the message that retransmits a request and asks all replicas for full replies (§5.1).
  func retransmission(of request: Request) -> Message {
    isReading ? .read(ReadRequest(request, wantsFullReplies: true)) : .request(request)
  }

  /// Turns a timed-out read-only request into an ordinary request (§5.1), and returns whether it
  /// did so.
  ///
  /// The request stays read-only if this is its first timeout and a quorum already agrees on the
  /// result's digest. In that case, the client asks all replicas for the full result.
  mutating func fallBackToOrderedRequest(_ request: Request, _ effects: inout [Effect]) -> Bool {
    if retryCount == 1, digestQuorum(among: replies) != nil {
      effects.append(.broadcast(retransmission(of: request)))
      return false
    }
    let largestGroupSize: Int =
      replies.map { replyGroup(of: $0, among: replies).replies.count }.max() ?? 0
    effects.report(
      .readTimedOut(request.timestamp, have: largestGroupSize, need: settings.voteThresholds.quorum)
    )
    isReading = false
    replies.removeAll()
    return true
  }
}

extension Reply {
  /// Returns whether this reply replaces an earlier reply from the same replica.
  ///
  /// For example, a committed reply replaces a tentative one.
  fileprivate func supersedes(_ earlier: Reply) -> Bool {
    if earlier.kind == .tentative, kind == .committed || view > earlier.view { return true }
    // A reply with the full result replaces a digest reply of the same kind. If both are tentative,
    // they must be from the same view.
    return earlier.isDigest && !isDigest && kind == earlier.kind
      && (kind != .tentative || view == earlier.view)
  }
}
