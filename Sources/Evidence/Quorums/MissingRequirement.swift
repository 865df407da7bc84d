package import PBFT
package import Simulation

/// What a replica needs next to make progress on one sequence number, such as a quorum of COMMITs.
package enum MissingRequirement: Hashable, Sendable {
  /// The replica is not among the given members of the cluster at this sequence number.
  case notMember(Membership)
  /// The replica is fetching the state of this checkpoint.
  case checkpointState(SequenceNumber)
  /// Nothing is missing, because a stable checkpoint covers the sequence number (§4.3).
  ///
  /// The value is the proof of that checkpoint.
  case coveredByCheckpoint(StableProof)
  /// Nothing is missing, but the batch that the replica executed differs from the one in its
  /// current PRE-PREPARE.
  ///
  /// The value is the digest of the executed batch.
  case executedDifferentBatch(Digest)
  case nothing
  /// The replica has executed the sequence number, but needs more CHECKPOINT messages to make the
  /// next checkpoint stable.
  case checkpointVotes
  /// The replica lacks the PRE-PREPARE.
  case proposal
  /// The replica has accepted a digest, but lacks the corresponding requests.
  case requests
  /// The replica lacks a quorum of PREPAREs or of COMMITs.
  case votes(VoteKind)
  /// The replica is changing to this view and lacks its NEW-VIEW.
  case newView(View)
  /// The replica must first execute this lower sequence number (§4.2).
  case earlierExecution(SequenceNumber)
}

extension World {
  /// Returns the state of the replica in a column of the quorum table.
  ///
  /// If a Byzantine replica runs as two copies, the second copy (its twin) has its own column.
  package func replicaState(of column: QuorumColumn) -> Replica? {
    let original: Replica? = pbftReplica(column.replica)
    return column.isTwin ? twin(of: column.replica) ?? original : original
  }

  /// Returns two views of the column's replica: its current view, and the last view that it
  /// entered.
  ///
  /// The two differ during a view change. The result is empty if the column has no PBFT replica.
  package func views(of column: QuorumColumn) -> [View] {
    if column.isTwin, twin(of: column.replica) == nil { return [] }
    return replicaState(of: column).map { [$0.view, $0.enteredView] } ?? []
  }

  /// Returns what the column's replica still needs for sequence number `n`.
  package func missingRequirement(of n: SequenceNumber, in column: QuorumColumn)
    -> MissingRequirement
  {
    guard let replica = replicaState(of: column) else { return .notMember(members) }
    if let transfer = replica.transfer, n <= transfer.sequence, !column.isExecuted {
      return .checkpointState(transfer.sequence)
    }
    if !column.isMember, !column.isExecuted { return .notMember(settings(at: n).members) }
    if n <= replica.lowWatermark { return .coveredByCheckpoint(replica.stableProof) }
    if column.isExecuted {
      if !column.isTwin,
        let executedDigest = executedDigest(
          insteadOf: column.acceptedDigest, at: n, by: column.replica)
      {
        return .executedDifferentBatch(executedDigest)
      }
      return column.isStable || column.checkpoints.have == 0 ? .nothing : .checkpointVotes
    }
    if column.acceptedDigest == nil { return .proposal }
    if !column.hasRequests { return .requests }
    if !column.prepares.isReached { return .votes(.prepare) }
    if !column.commits.isReached { return .votes(.commit) }
    return column.isActive ? .earlierExecution(replica.lastExecuted.next) : .newView(replica.view)
  }
}
