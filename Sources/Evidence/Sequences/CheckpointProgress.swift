package import PBFT
package import Simulation

/// How far one replica has caught up with the cluster's latest stable checkpoint (§4.3).
package struct CheckpointProgress: Hashable, Sendable {
  package enum State: Hashable, Sendable {
    /// The checkpoint is stable at this replica too, so the replica has discarded its log up to the
    /// checkpoint.
    case discarded
    /// The replica has executed up to the checkpoint, but the checkpoint is not yet stable at this
    /// replica.
    case executed
    /// The replica's last executed sequence number is still below the checkpoint.
    case notExecuted
  }

  /// The sequence numbers that the replica has discarded, has executed or has yet to execute,
  /// depending on `state`.
  ///
  /// The range ends at the checkpoint.
  package let sequences: ClosedRange<SequenceNumber>
  package let state: State
}

extension World {
  /// The highest checkpoint that is stable at any replica; zero if there is none.
  package var latestStableCheckpoint: SequenceNumber {
    pbftReplicas.map(\.lowWatermark).max() ?? .zero
  }

  /// Returns a PBFT replica's progress towards the latest stable checkpoint; nil until some replica
  /// has a stable checkpoint.
  package func checkpointProgress(at id: ReplicaID) -> CheckpointProgress? {
    let checkpoint: SequenceNumber = latestStableCheckpoint
    guard checkpoint > .zero, let replica = pbftReplica(id) else { return nil }
    if replica.lastExecuted < checkpoint {
      return CheckpointProgress(
        sequences: replica.lastExecuted.next...checkpoint, state: .notExecuted)
    }
    return replica.lowWatermark < checkpoint
      ? CheckpointProgress(sequences: replica.lowWatermark.next...checkpoint, state: .executed)
      : CheckpointProgress(sequences: SequenceNumber(1)...checkpoint, state: .discarded)
  }

  /// The sequence numbers, up to the latest stable checkpoint, that some running replica has logged
  /// but not yet executed.
  package var unexecutedSequencesUpToCheckpoint: [SequenceNumber] {
    let checkpoint: SequenceNumber = latestStableCheckpoint
    return pbftReplicas.filter { $0.lastExecuted < checkpoint && !isCrashed($0.id) }.flatMap {
      replica in
      slotsInUse(at: replica).map(\.sequence).filter {
        $0 > replica.lastExecuted && $0 <= checkpoint
      }
    }.uniqued().sorted()
  }
}
