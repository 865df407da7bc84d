/// Any message that replicas and clients exchange.
///
/// The enum is `indirect`, so a message takes one machine word and all receivers of a broadcast
/// share its content.
public indirect enum Message: Hashable, Sendable {
  case request(Request)
  /// A PRE-PREPARE with its piggybacked batch of requests; the batch is nil when only the digest is
  /// sent.
  case prePrepare(PrePrepare, Batch?)
  case prepare(Prepare)
  case commit(Commit)
  case reply(Reply)
  case checkpoint(Checkpoint)
  case viewChange(ViewChange)
  case newView(NewView)
  case status(Status)
  case fetch(Fetch)
  case data(DataMessage)
  /// Announces the sender's membership epoch, with the proofs of the reconfigurations that led to
  /// it.
  case epoch(Epoch)
  /// A message of VR or Multi-Paxos, which tolerate only benign (crash) faults.
  case benign(CrashTolerantMessage)
  /// A read-only request (§5.1).
  case read(ReadRequest)
  case viewChangeAck(ViewChangeAck)
  case newKey(NewKey)
  /// Forwards a committed batch to a lagging replica (not in the paper).
  case decided(Decided)

  /// The kind of message; the raw value is the name shown to the user.
  public enum Kind: String, Hashable, Sendable, CaseIterable {
    case request = "REQUEST"
    case prePrepare = "PRE-PREPARE"
    case prepare = "PREPARE"
    case commit = "COMMIT"
    case reply = "REPLY"
    case checkpoint = "CHECKPOINT"
    case viewChange = "VIEW-CHANGE"
    case newView = "NEW-VIEW"
    case status = "STATUS"
    case fetch = "FETCH"
    case data = "DATA"
    case epoch = "EPOCH"
    // PBFT with MACs and the optimisations of section 5
    case read = "READ"
    case viewChangeAck = "VIEW-CHANGE-ACK"
    case newKey = "NEW-KEY"
    case decided = "DECIDED"
    // Viewstamped Replication
    case prepareOk = "PREPARE-OK"
    case startViewChange = "START-VIEW-CHANGE"
    case doViewChange = "DO-VIEW-CHANGE"
    case startView = "START-VIEW"
    case getState = "GET-STATE"
    case newState = "NEW-STATE"
    case recovery = "RECOVERY"
    case recoveryResponse = "RECOVERY-RESPONSE"
    // Multi-Paxos
    case promise = "PROMISE"
    case accept = "ACCEPT"
    case accepted = "ACCEPTED"
    case nack = "NACK"
    case catchUp = "CATCH-UP"
    case learn = "LEARN"

    /// A one- or two-letter abbreviation for narrow displays.
    public var abbreviation: String {
      switch self {
      case .request: "RQ"
      case .prePrepare: "PP"
      case .prepare: "P"
      case .commit: "C"
      case .reply: "RE"
      case .checkpoint: "CK"
      case .viewChange: "VC"
      case .newView: "NV"
      case .status: "ST"
      case .fetch: "FE"
      case .data: "DA"
      case .epoch: "EP"
      case .read: "RD"
      case .viewChangeAck: "VA"
      case .newKey: "NK"
      case .decided: "DE"
      case .prepareOk: "OK"
      case .startViewChange: "SC"
      case .doViewChange: "DC"
      case .startView: "SV"
      case .getState: "GS"
      case .newState: "NS"
      case .recovery: "RC"
      case .recoveryResponse: "RR"
      case .promise: "PR"
      case .accept: "A"
      case .accepted: "AD"
      case .nack: "NA"
      case .catchUp: "CU"
      case .learn: "LE"
      }
    }
  }

  public var kind: Kind {
    switch self {
    case .request: .request
    case .prePrepare: .prePrepare
    case .prepare: .prepare
    case .commit: .commit
    case .reply: .reply
    case .checkpoint: .checkpoint
    case .viewChange: .viewChange
    case .newView: .newView
    case .status: .status
    case .fetch: .fetch
    case .data: .data
    case .epoch: .epoch
    case .benign(let message): message.content.kind
    case .read: .read
    case .viewChangeAck: .viewChangeAck
    case .newKey: .newKey
    case .decided: .decided
    }
  }

  /// The claimed sender; an authentic message is signed with this sender's key.
  public var author: Principal {
    switch self {
    case .request(let message): .client(message.client)
    case .prePrepare(let message, _): .replica(message.replica)
    case .prepare(let message): .replica(message.replica)
    case .commit(let message): .replica(message.replica)
    case .reply(let message): .replica(message.replica)
    case .checkpoint(let message): .replica(message.replica)
    case .viewChange(let message): .replica(message.replica)
    case .newView(let message): .replica(message.replica)
    case .status(let message): .replica(message.replica)
    case .fetch(let message): .replica(message.replica)
    case .data(let message): .replica(message.replica)
    case .epoch(let message): message.sender
    case .benign(let message): .replica(message.replica)
    case .read(let message): .client(message.request.client)
    case .viewChangeAck(let message): .replica(message.replica)
    case .newKey(let message): .replica(message.replica)
    case .decided(let message): .replica(message.replica)
    }
  }

  /// The owner of the key that actually signed the message, or nil if the signature is invalid.
  public var signedBy: Principal? { signature.signedBy }

  package var signature: Signature {
    switch self {
    case .request(let message): message.signature
    case .prePrepare(let message, _): message.signature
    case .prepare(let message): message.signature
    case .commit(let message): message.signature
    case .reply(let message): message.signature
    case .checkpoint(let message): message.signature
    case .viewChange(let message): message.signature
    case .newView(let message): message.signature
    case .status(let message): message.signature
    case .fetch(let message): message.signature
    case .data(let message): message.signature
    case .epoch(let message): message.signature
    case .benign(let message): message.signature
    case .read(let message): message.request.signature
    case .viewChangeAck(let message): message.signature
    case .newKey(let message): message.signature
    case .decided(let message): message.signature
    }
  }

  /// Whether the message was signed by its claimed sender.
  public var isFromClaimedSender: Bool { signedBy == author }

  /// Returns whether `receiver` can verify that the message comes from its claimed sender (§4).
  public func isAuthentic(for receiver: ReplicaID) -> Bool {
    switch self {
    case .epoch: isFromClaimedSender
    case .benign(let message): message.signature.isSignedBy(message.replica)
    default: isFromClaimedSender && signature.isVerifiable(by: receiver)
    }
  }

  public var view: View? {
    switch self {
    case .prePrepare(let message, _): message.view
    case .prepare(let message): message.view
    case .commit(let message): message.view
    case .reply(let message): message.view
    case .viewChange(let message): message.view
    case .newView(let message): message.view
    case .status(let message): message.view
    case .benign(let message): message.view
    case .viewChangeAck(let message): message.view
    case .request, .checkpoint, .fetch, .data, .epoch, .read, .newKey, .decided: nil
    }
  }

  public var sequence: SequenceNumber? {
    switch self {
    case .prePrepare(let message, _): message.sequence
    case .prepare(let message): message.sequence
    case .commit(let message): message.sequence
    case .checkpoint(let message): message.sequence
    case .fetch(let message): message.item.sequence
    case .data(let message): message.item.sequence
    case .viewChange(let message): message.lowWatermark
    case .benign(let message): message.sequence
    case .decided(let message): message.sequence
    case .request, .reply, .newView, .status, .epoch, .read, .viewChangeAck, .newKey: nil
    }
  }

  public var digest: Digest? {
    switch self {
    case .request(let message): message.digest
    case .prePrepare(let message, _): message.digest
    case .prepare(let message): message.digest
    case .commit(let message): message.digest
    case .checkpoint(let message): message.digest
    case .fetch(let message): message.item.digest
    case .data(let message): message.item.digest
    case .viewChange(let message): message.digest
    case .benign(let message): message.digest
    case .read(let message): message.request.digest
    case .viewChangeAck(let message): message.digest
    case .decided(let message): message.digest
    case .reply, .newView, .status, .epoch, .newKey: nil
    }
  }
}
