internal import PBFT
internal import Simulation

/// Computes the status of each replica's reply to a request.
extension QuorumTableBuilder {
  func replies(_ name: RequestName) -> ReplyRow {
    let need = world.settings.needs.replies
    guard name.client.index < world.clients.count else {
      return ReplyRow(
        request: name, statuses: [], results: [], tally: QuorumTally(have: 0, need: need),
        isAccepted: false)
    }
    let client = world.clients[name.client.index]
    let isRead: Bool = client.latestRead == name
    func fits(_ message: Message, _ replica: ReplicaID) -> Bool {
      guard case .reply(let reply) = message else { return false }
      return reply.client == name.client && reply.timestamp == name.timestamp
        && reply.replica == replica && (reply.kind == .read) == isRead
    }
    var sent: [Reply?] = []
    var lamps: [VoteStatus] = []
    for replica in world.pbftReplicas {
      var voteStatus = VoteStatus(.reply, from: replica.id, isOwn: false, .absent(isSent: false))
      let known = replies.filter { $0.to == .client(client.id) && fits($0.message, replica.id) }
      let copy = inFlight.first { $0.to == .client(client.id) && fits($0.message, replica.id) }
      let best = known.last { $0.state.isCounted } ?? (copy == nil ? known.last : nil)
      if let best {
        voteStatus.state = best.state
        if !best.state.isCounted { voteStatus.time = best.time }
        voteStatus.view = best.message.view
      } else if let copy {
        voteStatus.take(copy)
      } else if !isRead, let entry = replica.state.replies[client.id],
        entry.timestamp >= name.timestamp
      {
        voteStatus.state = .absent(isSent: true)
      }
      if case .reply(let reply)? = best?.message ?? copy?.message {
        sent.append(reply)
      } else {
        sent.append(nil)
      }
      lamps.append(voteStatus)
    }
    let taken = lamps.indices.filter { lamps[$0].state.isCounted }
    let isAccepted = client.accepted.map { $0.timestamp >= name.timestamp } ?? false
    let full: [Reply] = sent.compactMap { $0 }.filter { !$0.isDigest }
    let results: [String?] = sent.map { reply in
      reply.flatMap { full.first(where: $0.hasSameResult)?.result }
    }
    if world.settings.hasOptimisations {
      let count: ReplyCount = ReplyCount(taken.compactMap { sent[$0] }, at: client, isRead: isRead)
      for index in taken where !count.replies.contains(where: { $0 == sent[index] }) {
        lamps[index].state = .otherDigest
      }
      return ReplyRow(
        request: name, statuses: lamps, results: results,
        tally: QuorumTally(have: count.replies.count, need: count.need), isAccepted: isAccepted,
        isRead: isRead, replies: sent, count: count)
    }
    // Only the replies with the most common result count.
    func count(_ result: String?) -> Int { taken.count { results[$0] == result } }
    let best = taken.map { count(results[$0]) }.max() ?? 0
    let winner = taken.first { count(results[$0]) == best }.flatMap { results[$0] }
    for index in taken where results[index] != winner { lamps[index].state = .otherDigest }
    return ReplyRow(
      request: name, statuses: lamps, results: results, tally: QuorumTally(have: best, need: need),
      isAccepted: isAccepted, replies: sent)
  }
}

extension Client {
  /// The client's latest request, if it was sent as a READ and has not been resent as an ordered
  /// request (§5.1).
  var latestRead: RequestName? {
    isReading || replies.contains { $0.kind == .read } ? RequestName(id, lastTimestamp) : nil
  }
}
