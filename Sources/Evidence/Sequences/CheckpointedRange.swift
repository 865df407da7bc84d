package import PBFT
package import Simulation

/// One replica's progress with the sequence numbers up to the cluster's latest stable checkpoint (§4.3).
package struct CheckpointedRange: Hashable, Sendable {
  package enum State: Hashable, Sendable {
    /// The checkpoint is stable at this replica too, so the replica has discarded the messages.
    case discarded
    /// The replica has executed the range, but does not have the stable checkpoint yet.
    case executed
    /// The replica has yet to execute the range or fetch the state.
    case notExecuted
  }

  package let sequences: ClosedRange<SequenceNumber>
  package let state: State
}

extension World {
  /// The highest checkpoint that is stable at any replica; zero if there is none.
  package var latestStableCheckpoint: SequenceNumber { pbftReplicas.map(\.low).max() ?? .zero }

  /// Returns a replica's progress towards the latest stable checkpoint; nil until some replica has
  /// a stable checkpoint.
  package func checkpointedRange(at id: ReplicaID) -> CheckpointedRange? {
    let last: SequenceNumber = latestStableCheckpoint
    guard last > .zero, let own = pbft(id) else { return nil }
    if own.lastExecuted < last {
      return CheckpointedRange(sequences: own.lastExecuted.next...last, state: .notExecuted)
    }
    return own.low < last
      ? CheckpointedRange(sequences: own.low.next...last, state: .executed)
      : CheckpointedRange(sequences: SequenceNumber(1)...last, state: .discarded)
  }

  /// The sequence numbers up to the latest stable checkpoint that a running replica has logged but
  /// not executed.
  package var unfinishedCheckpointedSequences: [SequenceNumber] {
    let last: SequenceNumber = latestStableCheckpoint
    return pbftReplicas.filter { $0.lastExecuted < last && !isCrashed($0.id) }.flatMap { own in
      slotsInUse(at: own).map(\.sequence).filter { $0 > own.lastExecuted && $0 <= last }
    }.uniqued().sorted()
  }
}
