public import PBFT

/// The details of the reasons that arise with MACs and the optimisations of section 5.
extension Reason {
  /// Why a client needs 2f + 1 replies rather than f + 1.
  public enum ReplyQuorumCause: Hashable, Sendable {
    /// Some of the replies are tentative.
    case tentative
    /// The request is a READ, which is not ordered.
    case read
    /// The cluster has fast reads, which must see every accepted write.
    case fastReads
    /// The cluster is set to wait for a quorum of replies.
    case setting
  }

  /// What a client will ask all replicas for when its timer expires.
  public enum RetryPurpose: Hashable, Sendable {
    case orderedRead
    case fullResult
    /// This many replies are enough once they are marked as committed.
    case committedReplies(need: Int)
  }

  /// Why a replica does not answer a READ yet (section 5.1).
  public enum ReadObstacle: Hashable, Sendable {
    /// It has executed this sequence number tentatively.
    case uncommitted(SequenceNumber)
    /// It may have replied for this sequence number before a rollback or a restart.
    case rolledBack(SequenceNumber)
    case changingView(View)
    /// It lacks the state of this checkpoint.
    case missingState(SequenceNumber)
    /// It has executed the last sequence number of its epoch.
    case endOfEpoch(SequenceNumber)
  }

  /// Why the MAC of a message does not convince its receiver.
  public enum MACProblem: Hashable, Sendable {
    case invalid
    case oldKey
    /// This node sends the message, but is not its author.
    case forwarded(by: Principal)
  }
}

extension Reason.ReadObstacle {
  /// Interprets the result of `Replica.readObstacle`.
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
