/// Sending of optimised replies (§5.1): tentative replies, replies to read-only requests, and
/// digest-only replies.
extension Replica {
  /// Sends a reply to the client.
  ///
  /// If `mayDigest` is set and digest replies are enabled, one designated replica sends the full
  /// result and the others send its digest.
  func reply(
    _ kind: Reply.Kind, to request: Request, _ result: String, mayDigest: Bool,
    version: SequenceNumber = .zero, _ effects: inout [Effect]
  ) {
    let sendsDigestOnly: Bool =
      mayDigest && settings.usesDigestReplies
      && settings.replier(for: request.timestamp, of: request.client) != id
    let reply: Reply = Reply(
      kind, view: view, timestamp: request.timestamp, client: request.client, replica: id,
      result: sendsDigestOnly ? Reply.digest(of: result) : result, isDigest: sendsDigestOnly,
      version: version,
      by: signer)
    effects.append(.send(.reply(reply), to: .client(request.client)))
  }
}
