public import PBFT

/// Types that describe why a node is waiting when MACs or the optimisations of §5 are enabled.
extension Reason {
  /// Why a client needs 2f + 1 replies rather than f + 1.
  public enum ReplyQuorumCause: Hashable, Sendable {
    /// Some of the replies are tentative.
    case tentative
    /// The request is read-only, so the replicas answer it without ordering it.
    case read
    /// The read-only optimisation is enabled.
    ///
    /// A write then needs 2f + 1 replies too, so that later reads are sure to see it.
    case fastReads
    /// The setting `replies=quorum` makes clients wait for 2f + 1 replies.
    case setting
  }

  /// What a client will ask all replicas for when its timer expires.
  public enum RetryPurpose: Hashable, Sendable {
    case orderedRead
    case fullResult
    /// The client asks for committed (not tentative) replies; `need` is the number required.
    case committedReplies(need: Int)
  }

  /// Why a replica does not answer a read-only request yet (§5.1).
  public enum ReadObstacle: Hashable, Sendable {
    /// The replica has executed this sequence number only tentatively.
    case uncommitted(SequenceNumber)
    /// A rollback or restart undid the execution of this sequence number.
    ///
    /// A client may already have the result, so the replica must repeat the execution before
    /// answering reads.
    case rolledBack(SequenceNumber)
    case changingView(View)
    /// The replica lacks the state of this checkpoint.
    case missingState(SequenceNumber)
    /// The cluster's membership changes after this sequence number, so the new members may have
    /// accepted writes that this replica has not seen.
    case endOfEpoch(SequenceNumber)
  }

  /// The reason why a receiver rejects the MAC of a message.
  public enum MACProblem: Hashable, Sendable {
    case invalid
    case oldKey
    /// The message was relayed by the given node rather than sent directly by its author.
    case forwarded(by: Principal)
  }
}

extension Reason.ReadObstacle {
  /// Converts a result of `Replica.reasonToDeferReads` to a `ReadObstacle`.
  init(_ result: RuleResult, in view: View) {
    guard let n = result.values[.n].map({ SequenceNumber($0) }) else {
      self = .changingView(view)
      return
    }
    switch result.rule {
    case .readCommitted: self = .uncommitted(n)
    case .stateTransfer: self = .missingState(n)
    case .noReadsAtChange: self = .endOfEpoch(n)
    default: self = .rolledBack(n)
    }
  }
}
