internal import PBFT

/// Counts the message delays of a request: each message is one delay deeper than the messages that
/// its sender waited for.
///
/// A message that merely arrived earlier adds nothing, so the count does not depend on latencies.
struct MessageChain {
  /// The depth of each message copy in message delays, from 1, keyed by ID.
  private var depths: [Int32: Int] = [:]
  /// For each node and message kind, the depth of the first message received; for replies, the
  /// greatest depth.
  private var receivedDepths: [Principal: [Message.Kind: Int]] = [:]
  /// The greatest depth of a reply that has been sent, whether or not it arrived.
  private var deepestReply: Int = 0
  /// The step and depth of the most recently received REQUEST or READ.
  private var lastRequest: (step: Int32, depth: Int)?

  /// Returns the number of message delays from the request to the replies that `client` has
  /// received.
  func length(at client: Principal) -> Int? { receivedDepths[client]?[.reply] }

  mutating func add(_ entry: CostLedger.Entry) {
    switch entry.action {
    case .send(let identity, _, let reply):
      let depth: Int = 1 + awaitedDepth(by: entry, isRelayed: identity == nil, reply)
      depths[entry.id] = depth
      if entry.kind == .reply { deepestReply = max(deepestReply, depth) }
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

  /// Returns the depth of the messages that the sender had to receive before sending `entry` (§4.1,
  /// §4.2, §5.1).
  private func awaitedDepth(by entry: CostLedger.Entry, isRelayed: Bool, _ reply: Reply.Kind?)
    -> Int
  {
    let depthsAtSender: [Message.Kind: Int] = receivedDepths[entry.node] ?? [:]
    // A client that retries has first waited for replies, even if they were all lost.
    if case .client = entry.node { return depthsAtSender[.reply] ?? deepestReply }
    let requestDepth: Int? = lastRequest.flatMap { $0.step == entry.step ? $0.depth : nil }
    // A relayed request follows the message that has just arrived.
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
    // A reply from the last-reply table needs both the repeated request and the execution.
    return entry.kind == .reply ? max(prerequisiteDepth, requestDepth ?? 0) : prerequisiteDepth
  }
}
