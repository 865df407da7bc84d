public import PBFT
public import Simulation

/// The status of one vote at one recipient: a cell of a ``QuorumTable``.
public struct VoteStatus: Hashable, Sendable {
  /// The message kind: PRE-PREPARE, PREPARE, COMMIT, CHECKPOINT or REPLY.
  public let kind: Message.Kind
  /// The replica that sent the vote, or that would send it.
  public let sender: ReplicaID
  /// Whether the recipient is also the sender.
  public let isOwn: Bool
  public internal(set) var state: State
  /// The digest that the vote is for, if known.
  public internal(set) var digest: Digest?
  public internal(set) var view: View?
  /// A second vote from the same sender for another digest, with the reason for its rejection.
  public internal(set) var conflictingVote: ConflictingVote?
  /// Whether the vote counts but arrived after the quorum was complete (§4.2).
  package internal(set) var arrivedAfterQuorum = false
  /// The ID of the in-flight message that carries the vote, if any.
  public internal(set) var messageID: Int?
  /// The time at which the vote was rejected, was lost or arrived too late.
  public internal(set) var time: Instant?

  /// A second vote from the same sender, for another digest.
  public struct ConflictingVote: Hashable, Sendable {
    public let digest: Digest
    public let result: RuleResult
  }

  /// The state of a vote at its recipient.
  public enum State: Hashable, Sendable {
    /// The vote is logged and counts towards the quorum.
    ///
    /// The value is how often it counts, which exceeds 1 only if the one-vote-per-replica rule is
    /// disabled.
    case counts(Int)
    /// The vote does not count, because it is for a different digest than the recipient's accepted
    /// PRE-PREPARE or own CHECKPOINT.
    ///
    /// For a REPLY, this means that it differs from the replies that count towards the client's
    /// quorum.
    case otherDigest
    /// The vote is stored, but cannot count until the recipient has the matching PRE-PREPARE or
    /// checkpoint.
    ///
    /// A PRE-PREPARE is in this state while the recipient waits for other backups to confirm that
    /// the proposed requests are authentic.
    case early
    /// The vote is for a later view, and is buffered until the recipient enters that view.
    case later
    /// The recipient has the proposal, but not its requests.
    case withoutRequests
    /// The recipient has not stored the vote.
    ///
    /// The value says what happened to the recipient's copy of the message: for example, it is in
    /// flight, lost or rejected.
    case copy(DeliveryStatus)
    /// The vote has not arrived; `isSent` says whether its sender has sent it.
    case absent(isSent: Bool)
    /// The vote was discarded, because its sequence number is at or below the low watermark h
    /// (§4.3).
    case discarded
    /// The sender does not cast this kind of vote: a primary sends no PREPARE, and a backup no
    /// PRE-PREPARE (§4.2).
    case unexpected

    /// Whether the vote counts towards a quorum.
    public var isCounted: Bool { if case .counts = self { true } else { false } }

    /// The delivery status of a vote that the recipient has not stored, if known.
    public var deliveryStatus: DeliveryStatus? {
      if case .copy(let deliveryStatus) = self { deliveryStatus } else { nil }
    }
  }

  init(_ kind: Message.Kind, from sender: ReplicaID, isOwn: Bool, _ state: State) {
    self.kind = kind
    self.sender = sender
    self.isOwn = isOwn
    self.state = state
  }
}

/// The number of votes counted (`have`), and the number that a quorum needs (`need`).
public struct QuorumTally: Hashable, Sendable {
  public let have: Int
  public let need: Int

  public var isReached: Bool { have >= need }
}

/// A column of the quorum table: one replica's view, vote totals and progress for one sequence
/// number.
public struct QuorumColumn: Hashable, Sendable {
  public let replica: ReplicaID
  /// Whether the replica is a member of the cluster at this sequence number; a reconfiguration can
  /// change the members.
  package let isMember: Bool
  /// Whether this column shows a twin: a second instance of a Byzantine replica, with the same
  /// identity.
  package let isTwin: Bool
  /// The view that the replica last entered, to which its logged votes belong.
  public let view: View
  /// Whether the replica is in normal operation; false during a view change.
  public let isActive: Bool
  /// Whether the replica has discarded the messages for this sequence number, which is at or below
  /// its low watermark h.
  public let isDiscarded: Bool
  public let isExecuted: Bool
  /// The digest of the PRE-PREPARE that the replica has accepted in its view.
  public let acceptedDigest: Digest?
  /// Whether the replica has the requests for the accepted digest.
  public let hasRequests: Bool
  public let prepares: QuorumTally
  public let commits: QuorumTally
  /// The CHECKPOINT votes for the nearest checkpoint at or above this sequence number.
  public let checkpoints: QuorumTally
  public let isStable: Bool
  /// The prepared certificate that the replica has kept from an earlier view, if any.
  public let certificate: PreparedProof?
}

extension QuorumColumn {
  /// The column heading, such as `R3`, or `R3'` for the second copy of a replica that runs twice.
  package var name: String { "\(replica)\(isTwin ? "'" : "")" }

  /// Returns how many votes of a kind count at this replica, and how many are needed.
  public func tally(_ kind: VoteKind) -> QuorumTally {
    switch kind {
    // Only one PRE-PREPARE is needed, the primary's (§4.2).
    case .prePrepare: QuorumTally(have: acceptedDigest == nil ? 0 : 1, need: 1)
    case .prepare: prepares
    case .commit: commits
    case .checkpoint: checkpoints
    }
  }
}

/// A section of the quorum table that holds one kind of vote, such as the PREPAREs.
///
/// It has a row for each sender, with a ``VoteStatus`` for each recipient.
public struct QuorumBlock: Hashable, Sendable {
  public let voteKind: VoteKind
  public let rows: [Row]

  public struct Row: Hashable, Sendable {
    public let sender: ReplicaID
    /// The vote's status at each recipient, in the order of ``QuorumTable/columns``.
    public let statuses: [VoteStatus]
  }
}

/// The replies to one request, with a ``VoteStatus`` for each replica, whether or not it has
/// replied.
public struct ReplyRow: Hashable, Sendable {
  public let request: RequestName
  /// The status of each replica's reply.
  public let statuses: [VoteStatus]
  /// The result that each replica returned; nil if unknown, or if the replica sent only a digest
  /// that matches no known result.
  public let results: [String?]
  public let tally: QuorumTally
  public let isAccepted: Bool
  /// Whether the replies answer a read-only request, which has no sequence number (§5.1).
  package var isReadOnlyRequest: Bool = false
  /// Each replica's reply; an element is nil if the reply is unknown.
  package var replies: [Reply?] = []
  /// The replies that count towards the client's quorum.
  ///
  /// The value is set only if the cluster uses an optimisation, such as tentative execution (§5).
  package var countedReplies: ReplyQuorumProgress?
}
