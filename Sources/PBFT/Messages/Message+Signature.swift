/// Which key signs a message, and over which bytes.
extension Message {
  /// The epoch whose key must sign it; nil for requests and for catching up, which use the long-term key.
  package var keyEpoch: Int? {
    switch self {
    case .prePrepare, .prepare, .commit, .reply, .viewChange, .newView: view?.epoch
    case .checkpoint(let checkpoint): checkpoint.epoch
    case .request, .status, .fetch, .data, .epoch, .benign: nil
    }
  }

  /// Its Ed25519 signature, the public key of the sender that it names, and the result of verifying them.
  ///
  /// Nil for messages between VR or Multi-Paxos replicas, which have no signature bytes.
  package func signatureCheck(in directory: KeyDirectory) -> SignatureCheck? {
    signedContent.map {
      directory.repeatCheck(of: signature, over: $0, claiming: KeyName(author, epoch: keyEpoch))
    }
  }

  private var signedContent: Encoder? {
    switch self {
    case .request(let m): Request.content(m.operation, m.timestamp, m.client)
    case .prePrepare(let m, _): .vote("PRE-PREPARE", m.view, m.sequence, m.digest, m.replica)
    case .prepare(let m): .vote("PREPARE", m.view, m.sequence, m.digest, m.replica)
    case .commit(let m): .vote("COMMIT", m.view, m.sequence, m.digest, m.replica)
    case .checkpoint(let m):
      .vote("CHECKPOINT", View(0, in: m.epoch), m.sequence, m.digest, m.replica)
    case .reply(let m): .reply(m.view, m.timestamp, m.client, m.replica, m.result)
    case .viewChange(let m): ViewChange.content(m.view, m.evidence, m.replica)
    case .newView(let m): .newView(m.view, m.viewChanges, m.prePrepares, m.replica)
    case .status(let m):
      .status(m.view, m.isActive, m.lowWatermark, m.lastExecuted, m.lacks, m.periods, m.replica)
    case .fetch(let m): .item("FETCH", m.item, m.replica)
    case .data(let m): .item("DATA", m.item, m.replica)
    case .epoch(let m): .epoch(m.number, m.proofs, m.sender)
    case .benign: nil
    }
  }
}
