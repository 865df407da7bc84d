package import PBFT
package import Simulation

/// What one replica's log holds at one sequence number.
package struct LogCell: Hashable, Sendable {
  package enum State: Hashable, Sendable {
    case aboveHighWatermark
    case unused
    /// The replica has no proposal, although it holds a later one or the cluster has gone past it.
    case gap
    /// A faulty primary has logged its proposal without sending it.
    case withheld
    /// The replica has the proposal, but lacks its requests or cannot authenticate them.
    case incomplete
    case reached(Milestone)
    /// The phase was reached in a view that the replica has left.
    case reachedInEarlierView(Milestone)
    /// The request was executed before it committed (§5.1).
    case tentative
    case rolledBack
    /// The replica's stable checkpoint has replaced the entry (§4.3).
    case checkpointed
    /// The replica did not execute the entry, but got its effect by state transfer (§4.3).
    case fetched
  }

  package var state: State
  /// What the replica executed or, until then, the proposal that it holds.
  package var digest: Digest?
  /// What the replica accepted after executing `digest`, or proposed as well as `digest`.
  package var otherDigests: [Digest] = []
  /// The number of requests, if the entry holds several.
  package var batchSize: Int?
  package var votes: VoteCount?
  /// Whether the user keeps the messages for this entry from the replica.
  package var isHeldBack: Bool = false

  package init(state: State, digest: Digest? = nil, otherDigests: [Digest] = []) {
    self.state = state
    self.digest = digest
    self.otherDigests = otherDigests
  }

  /// Whether the replica holds a proposal that it has yet to execute.
  package var isInProgress: Bool { digest != nil && state != .reached(.executed) }

  /// The digest, unless it is left over from an earlier view.
  var currentDigest: Digest? {
    switch state {
    case .reachedInEarlierView, .rolledBack: nil
    default: digest
    }
  }
}

/// Consecutive sequence numbers at which one replica's log has the same state.
package struct LogStretch: Hashable, Sendable {
  package let sequences: ClosedRange<SequenceNumber>
  package let lastCell: LogCell
}

extension LogCell {
  /// Creates the cell for an entry that is not executed yet; fails if there is no proposal.
  init?(unexecuted progress: SequenceProgress) {
    let state: State
    switch (progress.detail, progress.phase) {
    case (.withheld, _): state = .withheld
    case (.fetching, _), (.unverified, _): state = .incomplete
    case (.tentative, _): state = .tentative
    case (.rolledBack, _): state = .rolledBack
    case (.preparedIn, _): state = .reachedInEarlierView(.prepared)
    case (_, let phase?):
      state = progress.earlierView == nil ? .reached(phase) : .reachedInEarlierView(phase)
    case (_, nil): return nil
    }
    self.init(state: state, digest: state == .withheld ? nil : progress.digest)
    votes = progress.votes
  }
}
