public import PBFT
public import Simulation

/// The status of one vote at one recipient: a cell of a ``QuorumTable``.
public struct VoteStatus: Hashable, Sendable {
  /// PRE-PREPARE, PREPARE, COMMIT, CHECKPOINT or REPLY.
  public let kind: Message.Kind
  /// Whose vote it is, or would be.
  public let sender: ReplicaID
  /// The recipient is the sender itself.
  public let isOwn: Bool
  public internal(set) var state: State
  /// What it is for, where that is known.
  public internal(set) var digest: Digest?
  public internal(set) var view: View?
  /// A second vote from the same sender for another digest, and the rule result that rejected it.
  public internal(set) var second: ConflictingVote?
  /// It counts, and as many as it takes had come before it (§4.2).
  package internal(set) var isSpare = false
  /// The number of its copy on its way.
  public internal(set) var copy: Int?
  /// When it was refused or lost, or came too late.
  public internal(set) var time: Instant?

  /// A second vote from the same sender, for another digest.
  public struct ConflictingVote: Hashable, Sendable {
    public let digest: Digest
    public let finding: RuleResult
  }

  /// What became of it.
  public enum State: Hashable, Sendable {
    /// It is held and counts; several times only where one vote of each is not the rule.
    case counts(Int)
    /// It is held and does not count: it is for another digest than that of the accepted PRE-PREPARE, or than that of
    /// the recipient's own state.
    case otherDigest
    /// It is held, and what it could count for is not there yet; or it is a PRE-PREPARE that waits for vouchers.
    case early
    /// It is held until its view is entered.
    case later
    /// A proposal is held whose requests are not known.
    case withoutRequests
    /// It is not held; this has become of the copy that says most.
    case copy(DeliveryStatus)
    /// It has not come; its sender has sent it, or has not.
    case absent(isSent: Bool)
    /// The number is at or below h: what was held has been discarded (§4.3).
    case discarded
    /// Nobody sends such a vote: the primary no PREPARE, a backup no PRE-PREPARE (§4.2).
    case unexpected

    /// Whether it counts.
    public var isCounted: Bool { if case .counts = self { true } else { false } }

    /// What has become of its copy, where it is not held.
    public var fate: DeliveryStatus? { if case .copy(let fate) = self { fate } else { nil } }
  }

  init(_ kind: Message.Kind, from sender: ReplicaID, isOwn: Bool, _ state: State) {
    self.kind = kind
    self.sender = sender
    self.isOwn = isOwn
    self.state = state
  }
}

/// How many votes of how many that are needed.
public struct QuorumTally: Hashable, Sendable {
  public let have: Int
  public let need: Int

  public var isReached: Bool { have >= need }
}

/// One recipient's state for a sequence number, apart from its individual votes.
public struct QuorumColumn: Hashable, Sendable {
  public let replica: ReplicaID
  /// Whether it is one of those who decide on the number.
  package let isMember: Bool
  /// It is of the second of two copies of the replica.
  package let isTwin: Bool
  /// The view that its votes are of: the one that it entered last.
  public let view: View
  /// False while it changes its view.
  public let isActive: Bool
  /// The number is at or below its h: its messages are discarded.
  public let isDiscarded: Bool
  public let isExecuted: Bool
  /// The digest of the PRE-PREPARE that it has accepted in its view.
  public let accepted: Digest?
  /// Whether the requests of that are known.
  public let hasRequests: Bool
  public let prepares: QuorumTally
  public let commits: QuorumTally
  /// Of the CHECKPOINTs at the first checkpoint from the number on.
  public let checkpoints: QuorumTally
  public let isStable: Bool
  /// That something prepared there in an earlier view.
  public let certificate: PreparedProof?
}

extension QuorumColumn {
  /// `R3`; of its second copy `R3'`.
  package var name: String { "\(replica)\(isTwin ? "'" : "")" }

  /// How many votes of a kind it holds that count, of how many that it takes.
  public func tally(_ kind: VoteKind) -> QuorumTally {
    switch kind {
    // One proposal is enough: that of the primary (§4.2).
    case .prePrepare: QuorumTally(have: accepted == nil ? 0 : 1, need: 1)
    case .prepare: prepares
    case .commit: commits
    case .checkpoint: checkpoints
    }
  }
}

/// The votes of one kind: a row for each sender, with a ``VoteStatus`` for each recipient.
public struct QuorumBlock: Hashable, Sendable {
  public let voteKind: VoteKind
  public let rows: [Row]

  public struct Row: Hashable, Sendable {
    public let sender: ReplicaID
    /// The vote's status at each recipient, in the order of the columns: the replicas, then any
    /// twins.
    public let statuses: [VoteStatus]
  }
}

/// The replies to one request, with a ``VoteStatus`` for each replica that replies.
public struct ReplyRow: Hashable, Sendable {
  public let request: RequestName
  /// The status of each replica's reply.
  public let statuses: [VoteStatus]
  /// What each has answered, where that is known; nil for a digest that matches no full result.
  public let results: [String?]
  public let tally: QuorumTally
  public let isAccepted: Bool
  /// Whether these are the answers to a READ, which has no sequence number (§5.1).
  package var isRead: Bool = false
  /// The reply of each replica, where that is known.
  package var replies: [Reply?] = []
  /// Which replies count, and by which rule; nil unless the cluster uses an optimisation of section 5.
  package var count: ReplyCount?
}
