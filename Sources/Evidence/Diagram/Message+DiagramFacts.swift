package import PBFT

extension Message {
  /// The digest of the request that the message proposes, votes for or reports as decided.
  package var requestDigest: Digest? {
    switch self {
    case .prePrepare, .prepare, .commit, .benign, .decided: digest
    default: nil
    }
  }

  /// Whether the message brings a replica a checkpoint's state, or the log that it has missed.
  package var carriesState: Bool {
    if case .data(let data) = self, case .state = data.content { return true }
    return kind == .newState || kind == .learn
  }

  /// The kind of a REPLY; nil for any other message.
  package var replyKind: Reply.Kind? {
    if case .reply(let reply) = self { reply.kind } else { nil }
  }

  /// Whether the message is for sequence number `n`, or carries a prepared request, proposal or log
  /// entry for it.
  package func refers(to n: SequenceNumber) -> Bool {
    switch self {
    case .viewChange(let message): message.preparedDigests.contains { $0.sequence == n }
    case .newView(let message): message.prePrepares.contains { $0.sequence == n }
    case .benign(let message):
      switch message.content {
      case .doViewChange(let log, _), .startView(let log), .newState(let log),
        .recoveryResponse(_, let log?):
        log.start < n && n <= log.end
      case .promise(let entries), .learn(let entries): entries.contains { $0.sequence == n }

      default: sequence == n
      }
    default: sequence == n
    }
  }
}

extension Message.Kind {
  /// Whether a replica that is behind uses this message to get a state or a part of the log.
  package var transfersState: Bool {
    [.fetch, .data, .getState, .newState, .catchUp, .learn].contains(self)
  }
}

extension ViewChange {
  /// The sequence numbers and digests in the VIEW-CHANGE's set *P* of prepared requests.
  ///
  /// With signatures, they come from prepared certificates. With MACs, the sender lists them
  /// without proof.
  package var preparedDigests: [(sequence: SequenceNumber, digest: Digest)] {
    claims?.prepared.map { ($0.sequence, $0.digest) } ?? prepared.map { ($0.sequence, $0.digest) }
  }
}
