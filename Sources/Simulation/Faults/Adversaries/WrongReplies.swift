internal import PBFT

/// The fault `lie-to-clients`: replies to every client with a result that no execution produced.
struct WrongReplies: Adversary {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    guard case .reply(let reply) = message else { return [Outgoing(message)] }
    // A tentative reply, an answer to a READ and a digest reply each keep their form.
    let lie: Reply = Reply(
      reply.kind, view: reply.view, timestamp: reply.timestamp, client: reply.client,
      replica: replica.id, result: reply.isDigest ? Reply.digest(of: "LIE") : "LIE",
      isDigest: reply.isDigest, version: reply.version, by: replica.signer)
    return [Outgoing(.reply(lie))]
  }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    guard case .reply = message else { return [Outgoing(message)] }
    return [Outgoing(message.altered(.result("LIE"), by: nodeContext.signer))]
  }
}
