/// Access to a message's signing key, signature and MACs.
extension Message {
  /// The membership epoch that determines which of the sender's keys signs this message.
  ///
  /// The value is nil for messages that use the sender's long-term key, such as REQUEST, STATUS and
  /// FETCH.
  package var keyEpoch: Int? {
    switch self {
    case .prePrepare, .prepare, .commit, .reply, .viewChange, .newView, .viewChangeAck: view?.epoch
    case .checkpoint(let checkpoint): checkpoint.epoch
    case .decided(let decided): decided.epoch
    case .request, .status, .fetch, .data, .epoch, .benign, .read, .newKey: nil
    }
  }

  /// Returns the message's Ed25519 signature, the claimed sender's public key and whether the
  /// signature is valid.
  ///
  /// Returns nil for messages with MACs and for VR and Multi-Paxos messages, which have no
  /// signature bytes.
  package func signatureCheck(in directory: KeyDirectory) -> SignatureCheck? {
    guard authenticator.isEmpty else { return nil }
    return signedContent.map {
      directory.reverifySignature(of: signature, over: $0, claiming: KeyID(author, epoch: keyEpoch))
    }
  }

  /// The MACs on the message; empty if it is signed.
  public var authenticator: Authenticator { signature.authenticator }

  /// The number of MACs on the message.
  public var macCount: Int { authenticator.count }

  /// Returns each MAC on the message with the result of verifying it.
  ///
  /// The check ignores whether the receiver has since switched to a newer key.
  package func macChecks(in directory: KeyDirectory) -> [MACCheck] {
    guard let content = signedContent else { return [] }
    let client: ClientID? = if case .reply(let reply) = self { reply.client } else { nil }
    return directory.reverifyMACs(
      of: signature, over: content, claiming: KeyID(author, epoch: keyEpoch), client: client)
  }

  private var signedContent: Encoder? {
    switch self {
    case .request(let message):
      Request.signedContent(message.operation, message.timestamp, message.client)
    case .prePrepare(let message, _):
      .vote("PRE-PREPARE", message.view, message.sequence, message.digest, message.replica)
    case .prepare(let message):
      .vote("PREPARE", message.view, message.sequence, message.digest, message.replica)
    case .commit(let message):
      .vote("COMMIT", message.view, message.sequence, message.digest, message.replica)
    case .checkpoint(let message):
      .vote(
        "CHECKPOINT", View(0, in: message.epoch), message.sequence, message.digest, message.replica)
    case .reply(let message):
      .reply(
        message.view, message.timestamp, message.client, message.replica, message.result,
        message.kind, message.isDigest, message.version)
    case .viewChange(let message):
      ViewChange.signedContent(message.view, message.evidence, message.replica)
    case .newView(let message):
      .newView(message.view, message.viewChanges, message.prePrepares, message.replica)
    case .status(let message):
      .status(
        message.view, message.isActive, message.lowWatermark, message.lastExecuted, message.missing,
        message.timeoutsWithoutProgress, message.skippedUpTo, message.replica)
    case .fetch(let message): .fetchOrDataMessage("FETCH", message.item, message.replica)
    case .data(let message): .fetchOrDataMessage("DATA", message.item, message.replica)
    case .epoch(let message): .epoch(message.number, message.proofs, message.sender)
    case .read(let message): Message.request(message.request).signedContent
    case .viewChangeAck(let message):
      .viewChangeAck(message.view, message.subject, message.digest, message.replica)
    case .newKey(let message): .newKey(message.counter, message.replica)
    case .decided(let message):
      .vote(
        "DECIDED", View(0, in: message.epoch), message.sequence, message.digest, message.replica)
    case .benign: nil
    }
  }
}
