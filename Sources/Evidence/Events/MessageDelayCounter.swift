internal import PBFT

/// Counts the one-way message delays (network hops) that a request takes.
///
/// A message's hop count is one more than that of the messages that its sender had to wait for: 1
/// for the REQUEST, 2 for the PRE-PREPARE, and so on. Other messages that happened to arrive
/// earlier are ignored.
struct MessageDelayCounter {
  /// For each message ID, the number of hops from the client's request up to and including that
  /// message.
  private var hopCountsByMessage: [Int32: Int] = [:]
  /// The hop counts of accepted messages, by recipient and message kind.
  ///
  /// An entry keeps the count of the first message to arrive, except that a REPLY entry keeps the
  /// highest count.
  private var receivedHopCounts: [Principal: [Message.Kind: Int]] = [:]
  /// The highest hop count of any reply sent so far, whether or not the reply arrived.
  private var maxReplyHopCount: Int = 0
  /// The step at which the latest accepted REQUEST or READ arrived, and that message's hop count.
  private var lastRequest: (step: Int32, depth: Int)?

  /// Returns the number of message delays from the request to the replies that `client` has
  /// received.
  func messageDelayCount(at client: Principal) -> Int? { receivedHopCounts[client]?[.reply] }

  mutating func add(_ entry: CostLedger.Entry) {
    switch entry.action {
    case .send(let messageHash, _, let replyKind):
      let hopCount: Int = 1 + hopCountBeforeSending(entry, isRelayed: messageHash == nil, replyKind)
      hopCountsByMessage[entry.id] = hopCount
      if entry.kind == .reply { maxReplyHopCount = max(maxReplyHopCount, hopCount) }
    case .duplicate(let original): hopCountsByMessage[entry.id] = hopCountsByMessage[original]
    case .receive(_, isRejected: false):
      guard let hopCount = hopCountsByMessage[entry.id] else { return }
      let previousHopCount: Int? = receivedHopCounts[entry.node]?[entry.kind]
      receivedHopCounts[entry.node, default: [:]][entry.kind] =
        entry.kind == .reply ? max(previousHopCount ?? 0, hopCount) : previousHopCount ?? hopCount
      if entry.kind == .request || entry.kind == .read { lastRequest = (entry.step, hopCount) }
    default: break
    }
  }

  /// Returns the length of the message chain that led to the message in `entry` (§4.1, §4.2, §5.1).
  ///
  /// For example, the result for a PREPARE is normally 2: the REQUEST and the PRE-PREPARE.
  private func hopCountBeforeSending(
    _ entry: CostLedger.Entry, isRelayed: Bool, _ reply: Reply.Kind?
  )
    -> Int
  {
    let hopCountsAtSender: [Message.Kind: Int] = receivedHopCounts[entry.node] ?? [:]
    // A client's retry counts as the next hop after the replies to its previous attempt, even if
    // those replies were lost.
    if case .client = entry.node { return hopCountsAtSender[.reply] ?? maxReplyHopCount }
    let requestHopCount: Int? = lastRequest.flatMap { $0.step == entry.step ? $0.depth : nil }
    // A forwarded request counts as the next hop after the REQUEST that the replica has just
    // received.
    if entry.kind == .request, let requestHopCount { return requestHopCount }
    let prerequisiteKinds: [Message.Kind] =
      switch (entry.kind, reply) {
      case _ where isRelayed: [entry.kind]
      case (.prepare, _): [.prePrepare, .request]
      case (.commit, _), (.reply, .tentative): [.prepare, .prePrepare, .request]
      case (.reply, .committed): [.commit, .prepare, .prePrepare, .request]
      case (.reply, .read): [.read]
      default: [.request]
      }
    let prerequisiteHopCount: Int =
      prerequisiteKinds.compactMap { hopCountsAtSender[$0] }.first ?? 0
    // A replica resends a reply only after it has both executed the request and received the
    // client's retry. Count the longer of those two message chains.
    return entry.kind == .reply
      ? max(prerequisiteHopCount, requestHopCount ?? 0) : prerequisiteHopCount
  }
}
