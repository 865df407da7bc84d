/// A message of Viewstamped Replication (VRR) or Multi-Paxos, whose replicas trust one another.
///
/// Neither paper signs messages. The signature only records whose key the sender held. Only the
/// rule `authentic` reads it, and that rule is off under these protocols unless the user turns it
/// on.
public struct CrashTolerantMessage: Hashable, Sendable {
  /// *i*, the sender that it names.
  public let replica: ReplicaID
  /// *v*; in Multi-Paxos the ballot *b*, whose round stands where a view has its epoch: `1.2` is the second round of R2.
  public let view: View
  public let content: Content
  public let signature: Signature

  public init(_ content: Content, in view: View, from replica: ReplicaID, by signer: Signer) {
    self.content = content
    self.view = view
    self.replica = replica
    signature = signer.mark
  }

  public enum Content: Hashable, Sendable {
    // Viewstamped Replication (VRR 4.1 to 4.3, 5.2)
    /// ⟨PREPARE, v, m, n, k⟩: the primary has put m at n, and has executed up to k.
    case prepare(Batch, SequenceNumber, committed: SequenceNumber)
    /// ⟨PREPARE-OK, v, n, i⟩: its log holds everything up to n.
    case prepareOk(SequenceNumber)
    /// ⟨START-VIEW-CHANGE, v, i⟩
    case startViewChange
    /// ⟨DO-VIEW-CHANGE, v, l, v', n, k, i⟩: its whole log, and the last view in which its status was normal.
    case doViewChange(ViewLog, lastNormal: View)
    /// ⟨START-VIEW, v, l, n, k⟩
    case startView(ViewLog)
    /// ⟨GET-STATE, v, n', i⟩: what comes after n'?
    case getState(after: SequenceNumber)
    /// ⟨NEW-STATE, v, l, n, k⟩
    case newState(ViewLog)
    /// ⟨RECOVERY, i, x⟩, with the view that has survived the loss of everything else (added here).
    case recovery(nonce: Int)
    /// ⟨RECOVERY-RESPONSE, v, x, l, n, k, j⟩: only the primary of v sends its log.
    case recoveryResponse(nonce: Int, ViewLog?)

    // Multi-Paxos (Paxos Made Simple 2.2, 3)
    /// PREPARE(b), phase 1a: for all numbers from this one on.
    case ask(from: SequenceNumber)
    /// PROMISE(b), phase 1b: what it has accepted, each with its ballot.
    case promise([AcceptedEntry])
    /// ACCEPT(b, n, m), phase 2a; the leader has executed up to k.
    case accept(Batch, SequenceNumber, committed: SequenceNumber)
    /// ACCEPTED(b, n), phase 2b.
    case accepted(SequenceNumber)
    /// NACK(b): this ballot stands in the way.
    case nack
    /// CATCH-UP(n): what is chosen from n on?
    case catchUp(from: SequenceNumber)
    /// LEARN: these are chosen.
    case learn([AcceptedEntry])

    // Both
    /// COMMIT(v, k): the leader has executed up to k.
    case commit(SequenceNumber)
  }
}

/// A log as it travels: what follows a number, and how far its sender has executed.
public struct ViewLog: Hashable, Sendable {
  /// It begins behind this number.
  public let start: SequenceNumber
  public let batches: [Batch]
  /// *k*: all up to here is committed.
  public let committed: SequenceNumber

  public init(after start: SequenceNumber, _ batches: [Batch], committed: SequenceNumber) {
    self.start = start
    self.batches = batches
    self.committed = committed
  }

  /// *n*, its last number.
  public var end: SequenceNumber { start + batches.count }
}

/// The log entry that an acceptor holds at one sequence number: a batch and the ballot in which it
/// was accepted.
public struct AcceptedEntry: Hashable, Sendable {
  public let sequence: SequenceNumber
  /// The ballot in which it was accepted.
  public let ballot: View
  public let batch: Batch
  /// It is decided, whatever ballot it has.
  public var isChosen: Bool

  public init(_ sequence: SequenceNumber, _ ballot: View, _ batch: Batch, isChosen: Bool) {
    self.sequence = sequence
    self.ballot = ballot
    self.batch = batch
    self.isChosen = isChosen
  }
}

extension CrashTolerantMessage {
  /// The number that it is about, where it is about one.
  public var sequence: SequenceNumber? {
    switch content {
    case .prepare(_, let n, _), .prepareOk(let n), .accept(_, let n, _), .accepted(let n),
      .commit(let n):
      n
    case .getState(let n): n.next
    case .ask(let n), .catchUp(let n): n
    case .startViewChange, .doViewChange, .startView, .newState, .recovery, .recoveryResponse,
      .promise, .nack, .learn:
      nil
    }
  }

  /// The digest of what it proposes.
  public var digest: Digest? {
    switch content {
    case .prepare(let batch, _, _), .accept(let batch, _, _): batch.digest
    default: nil
    }
  }
}
