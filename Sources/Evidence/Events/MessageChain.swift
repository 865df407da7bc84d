internal import PBFT

/// Counts the one-way message delays that a request takes.
///
/// The depth of a message is one more than the depth of the messages that its sender had to wait
/// for. Other messages that happened to arrive earlier are ignored, so the count does not depend on
/// latencies.
struct MessageChain {
  /// The depth of each message, keyed by ID: the number of message delays from the client's request
  /// up to and including this message.
  private var depths: [Int32: Int] = [:]
  /// For each node and message kind, the number of message delays from the request to the first
  /// such message received.
  ///
  /// For replies, the greatest number is stored instead.
  private var receivedDepths: [Principal: [Message.Kind: Int]] = [:]
  /// The greatest number of message delays from the request to any reply sent so far, whether or
  /// not the reply arrived.
  private var maxReplyDepth: Int = 0
  /// The arrival step of the most recently received REQUEST or READ, and its depth in message
  /// delays.
  private var lastRequest: (step: Int32, depth: Int)?

  /// Returns the number of message delays from the request to the replies that `client` has
  /// received.
  func messageDelayCount(at client: Principal) -> Int? { receivedDepths[client]?[.reply] }

  mutating func add(_ entry: CostLedger.Entry) {
    switch entry.action {
    case .send(let identity, _, let reply):
      let depth: Int = 1 + awaitedDepth(by: entry, isRelayed: identity == nil, reply)
      depths[entry.id] = depth
      if entry.kind == .reply { maxReplyDepth = max(maxReplyDepth, depth) }
    case .duplicate(let original): depths[entry.id] = depths[original]
    case .receive(_, isRejected: false):
      guard let depth = depths[entry.id] else { return }
      let previousDepth: Int? = receivedDepths[entry.node]?[entry.kind]
      receivedDepths[entry.node, default: [:]][entry.kind] =
        entry.kind == .reply ? max(previousDepth ?? 0, depth) : previousDepth ?? depth
      if entry.kind == .request || entry.kind == .read { lastRequest = (entry.step, depth) }
    default: break
    }
  }

  /// Returns the number of message delays that the sender had to wait through before it could send
  /// the message in `entry` (§4.1, §4.2, §5.1).
  private func awaitedDepth(by entry: CostLedger.Entry, isRelayed: Bool, _ reply: Reply.Kind?)
    -> Int
  {
    let depthsAtSender: [Message.Kind: Int] = receivedDepths[entry.node] ?? [:]
    // A client that retries has first waited for replies, even if they were all lost.
    if case .client = entry.node { return depthsAtSender[.reply] ?? maxReplyDepth }
    let requestDepth: Int? = lastRequest.flatMap { $0.step == entry.step ? $0.depth : nil }
    // A replica that relays a request has waited only for the request that it received in this
    // step.
    if entry.kind == .request, let requestDepth { return requestDepth }
    let prerequisiteKinds: [Message.Kind] =
      switch (entry.kind, reply) {
      case _ where isRelayed: [entry.kind]
      case (.prepare, _): [.prePrepare, .request]
      case (.commit, _), (.reply, .tentative): [.prepare, .prePrepare, .request]
      case (.reply, .committed): [.commit, .prepare, .prePrepare, .request]
      case (.reply, .read): [.read]
      default: [.request]
      }
    let prerequisiteDepth: Int = prerequisiteKinds.compactMap { depthsAtSender[$0] }.first ?? 0
    // A replica resends a cached reply only after it has both executed the request and received the
    // client's retry, so count the longer chain of messages.
    return entry.kind == .reply ? max(prerequisiteDepth, requestDepth ?? 0) : prerequisiteDepth
  }
}
