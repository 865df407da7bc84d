internal import PBFT

/// The fault `lie-to-clients`: replaces the result in a reply with the text `LIE`.
struct WrongReplies: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard case .reply(let reply) = message else { return nil }
    // Falsify only the result. Keep the reply's kind, such as tentative or read-only. If the reply
    // holds a digest of the result, send a digest of the false result.
    let falseReply: Reply = Reply(
      reply.kind, view: reply.view, timestamp: reply.timestamp, client: reply.client,
      replica: replica.id, result: reply.isDigest ? Reply.digest(of: "LIE") : "LIE",
      isDigest: reply.isDigest, version: reply.version, by: replica.signer)
    return .reply(falseReply)
  }

  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? {
    guard case .reply = message else { return nil }
    return message.altered(.result("LIE"), by: nodeContext.signer)
  }
}
