internal import PBFT

/// The tentative executions (§5.1) and rollbacks at one sequence number.
///
/// A scenario queries them with the conditions `tentative` and `rolled-back`.
struct TentativeExecutionRecord: SequenceRecord {
  /// One tentative execution or rollback of a batch at a replica.
  struct Entry: Equatable, Sendable {
    let replica: ReplicaID
    let digest: Digest
    let isRollback: Bool
  }

  var entries: [Entry] = []

  mutating func clear() { entries.removeAll(keepingCapacity: true) }
}

extension World {
  /// Records a tentative execution or its rollback, if the simulation keeps such records.
  ///
  /// Events at the second copy (the twin) of a Byzantine replica are not recorded.
  @inline(never)
  mutating func recordTentativeExecution(
    _ execution: TentativeExecution, isRollback: Bool, at owner: Principal
  ) {
    guard case .replica(let replica) = owner, recordingOptions.contains(.fullHistory),
      !isApplyingTwinEffects,
      let index = runRecord.tentativeExecutions.position(of: execution.sequence.number)
    else { return }
    runRecord.tentativeExecutions[index].entries.append(
      TentativeExecutionRecord.Entry(
        replica: replica, digest: execution.batch.digest, isRollback: isRollback))
  }

  /// Returns whether the replica is recorded as having tentatively executed sequence number `n`.
  ///
  /// If `isRollback` is true, looks for a rollback of `n` instead. If `digestName` is not nil, only
  /// a batch with that digest counts.
  func hasRecordedTentativeExecution(
    _ n: SequenceNumber, _ digestName: DigestName?, isRollback: Bool, at replica: ReplicaID
  ) -> Bool {
    let expectedDigest: Digest?? = digestName.map { digest(of: $0) }
    return runRecord.tentativeExecutions.record(of: n.number)?.entries.contains {
      $0.replica == replica && $0.isRollback == isRollback
        && (expectedDigest == nil || expectedDigest == $0.digest)
    } ?? false
  }
}
