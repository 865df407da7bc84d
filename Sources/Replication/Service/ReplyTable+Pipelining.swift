/// Stored replies for a client that may have several requests outstanding (not in the paper).
extension ReplyTable {
  /// The reply to one request.
  public struct StoredReply: Hashable, Sendable {
    public let timestamp: Timestamp
    public let result: String
  }
}

extension ReplyTable.Entry {
  /// Returns whether the request with this timestamp has been executed or permanently skipped.
  public func hasExecuted(_ timestamp: Timestamp) -> Bool {
    timestamp <= self.timestamp || otherReplies.contains { $0.timestamp == timestamp }
  }

  /// All the replies that are kept, oldest first.
  package var storedReplies: [ReplyTable.StoredReply] {
    // The timestamp is zero while only later requests than the client's first have executed.
    let own: [ReplyTable.StoredReply] =
      timestamp.number > 0 ? [.init(timestamp: timestamp, result: result)] : []
    return (own + otherReplies).sorted { $0.timestamp < $1.timestamp }
  }

  /// The stored reply to a request, if it is still kept.
  public func result(of timestamp: Timestamp) -> String? {
    timestamp == self.timestamp
      ? result : otherReplies.first { $0.timestamp == timestamp }?.result
  }

  /// Returns a copy of this client's stored replies with one more reply added.
  ///
  /// Old replies are discarded. For example, if requests 1 to 5 have executed and `count` is 2,
  /// only replies 4 and 5 are kept.
  ///
  /// If `inOrder` is true, all requests before `timestamp` count as executed or skipped.
  package func adding(
    _ timestamp: Timestamp, _ result: String, keeping count: Int, inOrder: Bool
  ) -> Self {
    var replies = otherReplies + [.init(timestamp: timestamp, result: result)]
    if self.timestamp.number > 0 {
      replies.append(.init(timestamp: self.timestamp, result: self.result))
    }
    var lastConsecutiveTimestamp = inOrder ? timestamp : self.timestamp
    while replies.contains(where: { $0.timestamp == lastConsecutiveTimestamp.next }) {
      lastConsecutiveTimestamp = lastConsecutiveTimestamp.next
    }
    var entry = Self(
      timestamp: lastConsecutiveTimestamp,
      result: replies.first { $0.timestamp == lastConsecutiveTimestamp }?.result ?? "")
    entry.otherReplies = replies.filter {
      $0.timestamp != lastConsecutiveTimestamp
        && $0.timestamp.number > lastConsecutiveTimestamp.number - count
    }.sorted { $0.timestamp < $1.timestamp }
    return entry
  }
}
