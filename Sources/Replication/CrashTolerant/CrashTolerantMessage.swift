/// A message of Viewstamped Replication (VR) or Multi-Paxos, whose replicas trust one another.
///
/// Neither protocol signs messages. The `signature` property only records who really sent the
/// message, and replicas ignore it unless the user enables the rule `authentic`.
public struct CrashTolerantMessage: Hashable, Sendable {
  /// *i*, the claimed sender.
  public let replica: ReplicaID
  /// The view *v*, or in Multi-Paxos the ballot *b*.
  ///
  /// A ballot is written as `round.proposer`, so `1.2` is round 1 of replica R2. Rounds count from
  /// zero and are stored in `View.epoch`.
  public let view: View
  public let content: Content
  public let signature: Signature

  public init(_ content: Content, in view: View, from replica: ReplicaID, by signer: Signer) {
    self.content = content
    self.view = view
    self.replica = replica
    signature = signer.placeholderSignature
  }

  public enum Content: Hashable, Sendable {
    // Viewstamped Replication (VR Revisited §4.1 to §4.3, §5.2)
    /// ⟨PREPARE, v, m, n, k⟩: the primary has assigned sequence number n to batch m, and has
    /// executed up to sequence number k.
    case prepare(Batch, SequenceNumber, committed: SequenceNumber)
    /// ⟨PREPARE-OK, v, n, i⟩: the sender's log holds every entry up to n.
    case prepareOk(SequenceNumber)
    /// ⟨START-VIEW-CHANGE, v, i⟩: the sender has begun the change to view v.
    case startViewChange
    /// ⟨DO-VIEW-CHANGE, v, l, v', n, k, i⟩: the sender's whole log, and the last view in which its
    /// status was normal.
    case doViewChange(ViewLog, lastNormal: View)
    /// ⟨START-VIEW, v, l, n, k⟩: the new primary announces view v and its log.
    case startView(ViewLog)
    /// ⟨GET-STATE, v, n', i⟩: requests the log entries after n'.
    case getState(after: SequenceNumber)
    /// ⟨NEW-STATE, v, l, n, k⟩: answers GET-STATE with the requested log entries.
    case newState(ViewLog)
    /// ⟨RECOVERY, i, x⟩: replica i has lost its state and asks the others for theirs; x is a nonce.
    ///
    /// Unlike in the VR paper, the message also carries the sender's last view, which it reads from
    /// disk.
    case recovery(nonce: Int)
    /// ⟨RECOVERY-RESPONSE, v, x, l, n, k, j⟩: answers a RECOVERY.
    ///
    /// The log is nil unless the sender is the primary of v.
    case recoveryResponse(nonce: Int, ViewLog?)

    // Multi-Paxos (Paxos Made Simple §2.2, §3)
    /// PREPARE(b), phase 1a: requests a promise for all sequence numbers starting at `from`.
    case ask(from: SequenceNumber)
    /// PROMISE(b), phase 1b: the entries that the sender has accepted, each with its ballot.
    case promise([AcceptedEntry])
    /// ACCEPT(b, n, m), phase 2a: the leader proposes batch m for sequence number n, and has
    /// executed up to `committed`.
    case accept(Batch, SequenceNumber, committed: SequenceNumber)
    /// ACCEPTED(b, n), phase 2b: the sender has accepted the proposal for sequence number n in
    /// ballot b.
    case accepted(SequenceNumber)
    /// NACK(b): a replica rejects a message because the replica has already promised ballot b.
    case nack
    /// CATCH-UP(n): requests the chosen entries from sequence number n on.
    case catchUp(from: SequenceNumber)
    /// LEARN: carries entries that have been chosen.
    case learn([AcceptedEntry])

    // Used by both protocols
    /// COMMIT(v, k): the leader has executed up to k.
    case commit(SequenceNumber)
  }
}

/// A log suffix sent in a VR message, with the sender's commit number.
public struct ViewLog: Hashable, Sendable {
  /// The sequence number just before the first batch.
  public let start: SequenceNumber
  public let batches: [Batch]
  /// *k*, the sequence number up to which all entries are committed.
  public let committed: SequenceNumber

  public init(after start: SequenceNumber, _ batches: [Batch], committed: SequenceNumber) {
    self.start = start
    self.batches = batches
    self.committed = committed
  }

  /// *n*, the sequence number of the last batch; equal to `start` if there are no batches.
  public var end: SequenceNumber { start + batches.count }
}

/// The log entry at one sequence number: a batch and the ballot (in VR, the view) in which it was
/// accepted.
public struct AcceptedEntry: Hashable, Sendable {
  public let sequence: SequenceNumber
  /// The ballot in which the batch was accepted.
  public let ballot: View
  public let batch: Batch
  /// Whether the batch is known to be chosen (decided), regardless of its ballot.
  public var isChosen: Bool

  public init(_ sequence: SequenceNumber, _ ballot: View, _ batch: Batch, isChosen: Bool) {
    self.sequence = sequence
    self.ballot = ballot
    self.batch = batch
    self.isChosen = isChosen
  }
}

extension CrashTolerantMessage {
  /// The sequence number that the message is about, or nil if there is no single one.
  ///
  /// For a message that requests a range of log entries, it is the start of that range.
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

  /// The digest of the batch that a VR PREPARE or a Multi-Paxos ACCEPT proposes, or nil for other
  /// messages.
  public var digest: Digest? {
    switch content {
    case .prepare(let batch, _, _), .accept(let batch, _, _): batch.digest
    default: nil
    }
  }
}
