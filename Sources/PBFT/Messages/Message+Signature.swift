/// Access to a message's signing key, signature and MACs.
extension Message {
  /// The membership epoch whose key must sign the message.
  ///
  /// The value is nil for messages that use the sender's long-term key, such as requests and
  /// catch-up messages.
  package var keyEpoch: Int? {
    switch self {
    case .prePrepare, .prepare, .commit, .reply, .viewChange, .newView, .viewChangeAck: view?.epoch
    case .checkpoint(let checkpoint): checkpoint.epoch
    case .decided(let decided): decided.epoch
    case .request, .status, .fetch, .data, .epoch, .benign, .read, .newKey: nil
    }
  }

  /// Returns the message's Ed25519 signature, the claimed sender's public key and the verification
  /// result.
  ///
  /// The result is nil for messages with MACs and for VR and Multi-Paxos messages, which have no
  /// signature bytes.
  package func signatureCheck(in directory: KeyDirectory) -> SignatureCheck? {
    guard authenticator.isEmpty else { return nil }
    return signedContent.map {
      directory.repeatCheck(of: signature, over: $0, claiming: KeyName(author, epoch: keyEpoch))
    }
  }

  /// The MACs on the message; empty if it is signed.
  public var authenticator: Authenticator { signature.authenticator }

  /// The number of MACs on the message.
  public var macCount: Int { authenticator.count }

  /// Returns each MAC on the message with the result of verifying it.
  ///
  /// A MAC is verified even if its receiver has since switched to a newer key.
  package func macChecks(in directory: KeyDirectory) -> [MACCheck] {
    guard let content = signedContent else { return [] }
    let client: ClientID? = if case .reply(let reply) = self { reply.client } else { nil }
    return directory.repeatMACChecks(
      of: signature, over: content, claiming: KeyName(author, epoch: keyEpoch), client: client)
  }

  private var signedContent: Encoder? {
    switch self {
    case .request(let m): Request.signedContent(m.operation, m.timestamp, m.client)
    case .prePrepare(let m, _): .vote("PRE-PREPARE", m.view, m.sequence, m.digest, m.replica)
    case .prepare(let m): .vote("PREPARE", m.view, m.sequence, m.digest, m.replica)
    case .commit(let m): .vote("COMMIT", m.view, m.sequence, m.digest, m.replica)
    case .checkpoint(let m):
      .vote("CHECKPOINT", View(0, in: m.epoch), m.sequence, m.digest, m.replica)
    case .reply(let m):
      .reply(m.view, m.timestamp, m.client, m.replica, m.result, m.kind, m.isDigest, m.version)
    case .viewChange(let m): ViewChange.signedContent(m.view, m.evidence, m.replica)
    case .newView(let m): .newView(m.view, m.viewChanges, m.prePrepares, m.replica)
    case .status(let m):
      .status(
        m.view, m.isActive, m.lowWatermark, m.lastExecuted, m.missing, m.periodsWithoutProgress,
        m.replica)
    case .fetch(let m): .fetchOrData("FETCH", m.item, m.replica)
    case .data(let m): .fetchOrData("DATA", m.item, m.replica)
    case .epoch(let m): .epoch(m.number, m.proofs, m.sender)
    case .read(let m): Message.request(m.request).signedContent
    case .viewChangeAck(let m): .viewChangeAck(m.view, m.subject, m.digest, m.replica)
    case .newKey(let m): .newKey(m.counter, m.replica)
    case .decided(let m): .vote("DECIDED", View(0, in: m.epoch), m.sequence, m.digest, m.replica)
    case .benign: nil
    }
  }
}
