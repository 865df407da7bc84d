internal import PBFT
internal import Simulation

/// Computes the status of each replica's reply to a request.
extension QuorumTableBuilder {
  func replyRow(_ name: RequestName) -> ReplyRow {
    let requiredCount = world.settings.voteThresholds.replies
    guard name.client.index < world.clients.count else {
      return ReplyRow(
        request: name, statuses: [], results: [], tally: QuorumTally(have: 0, need: requiredCount),
        isAccepted: false)
    }
    let client = world.clients[name.client.index]
    let isReadOnlyRequest: Bool = client.latestReadOnlyRequest == name
    func isMatchingReply(_ message: Message, _ replica: ReplicaID) -> Bool {
      guard case .reply(let reply) = message else { return false }
      return reply.client == name.client && reply.timestamp == name.timestamp
        && reply.replica == replica && (reply.kind == .read) == isReadOnlyRequest
    }
    var sentReplies: [Reply?] = []
    var statuses: [VoteStatus] = []
    for replica in world.pbftReplicas {
      var voteStatus = VoteStatus(.reply, from: replica.id, isOwn: false, .absent(isSent: false))
      let pastReplies = replies.filter {
        $0.to == .client(client.id) && isMatchingReply($0.message, replica.id)
      }
      let inFlightReply = inFlight.first {
        $0.to == .client(client.id) && isMatchingReply($0.message, replica.id)
      }
      let shownReply =
        pastReplies.last { $0.state.isCounted } ?? (inFlightReply == nil ? pastReplies.last : nil)
      if let shownReply {
        voteStatus.state = shownReply.state
        if !shownReply.state.isCounted { voteStatus.time = shownReply.time }
        voteStatus.view = shownReply.message.view
      } else if let inFlightReply {
        voteStatus.markInFlight(inFlightReply)
      } else if !isReadOnlyRequest, let cachedReply = replica.state.replies[client.id],
        cachedReply.hasExecuted(name.timestamp)
      {
        voteStatus.state = .absent(isSent: true)
      }
      if case .reply(let reply)? = shownReply?.message ?? inFlightReply?.message {
        sentReplies.append(reply)
      } else {
        sentReplies.append(nil)
      }
      statuses.append(voteStatus)
    }
    // Correct replicas come first, so that in a tie no wrong result looks like the one that counts.
    let countedReplyIndices: [Int] = [false, true].flatMap { isFaulty in
      statuses.indices.filter {
        statuses[$0].state.isCounted && world.isFaulty(statuses[$0].sender) == isFaulty
      }
    }
    let isAccepted: Bool = client.hasResult(for: name.timestamp)
    let fullReplies: [Reply] = sentReplies.compactMap { $0 }.filter { !$0.isDigest }
    let results: [String?] = sentReplies.map { reply in
      reply.flatMap { fullReplies.first(where: $0.hasSameResult)?.result }
    }
    if world.settings.hasOptimisations {
      let replyTally: ReplyQuorumProgress = ReplyQuorumProgress(
        countedReplyIndices.compactMap { sentReplies[$0] }, at: client, isRead: isReadOnlyRequest)
      for index in countedReplyIndices
      where !replyTally.replies.contains(where: { $0 == sentReplies[index] }) {
        statuses[index].state = .otherDigest
      }
      return ReplyRow(
        request: name, statuses: statuses, results: results,
        tally: QuorumTally(have: replyTally.replies.count, need: replyTally.requiredCount),
        isAccepted: isAccepted,
        isReadOnlyRequest: isReadOnlyRequest, replies: sentReplies, countedReplies: replyTally)
    }
    // Count only the replies that have the most common result.
    func replyCount(withResult result: String?) -> Int {
      countedReplyIndices.count { results[$0] == result }
    }
    let highestCount = countedReplyIndices.map { replyCount(withResult: results[$0]) }.max() ?? 0
    let mostCommonResult = countedReplyIndices.first {
      replyCount(withResult: results[$0]) == highestCount
    }.flatMap {
      results[$0]
    }
    for index in countedReplyIndices where results[index] != mostCommonResult {
      statuses[index].state = .otherDigest
    }
    return ReplyRow(
      request: name, statuses: statuses, results: results,
      tally: QuorumTally(have: highestCount, need: requiredCount),
      isAccepted: isAccepted, replies: sentReplies)
  }
}

extension Client {
  /// The client's latest request, if it was sent as a READ and has not been resent as an ordered
  /// request (§5.1).
  var latestReadOnlyRequest: RequestName? {
    isReading || replies.contains { $0.kind == .read } ? RequestName(id, lastTimestamp) : nil
  }
}
