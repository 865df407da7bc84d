package import PBFT
package import Simulation

extension World {
  /// Returns the state of the replica in a column of the quorum table.
  ///
  /// If a Byzantine replica runs as two copies, the second copy (its twin) has its own column.
  package func replicaState(of column: QuorumColumn) -> Replica? {
    let original: Replica? = pbftReplica(column.replica)
    return column.isTwin ? twin(of: column.replica) ?? original : original
  }

  /// Returns whether the column's replica has prepared a request in a view, be it still in that view or not.
  package func hasPrepared(
    _ digest: Digest, in view: View, _ column: QuorumColumn, _ n: SequenceNumber
  ) -> Bool {
    if column.certificate?.digest == digest, column.certificate?.view == view { return true }
    guard let replica = replicaState(of: column), let proposal = replica.log[n]?.prePrepare else {
      return false
    }
    return proposal.digest == digest && proposal.view == view && replica.phase(of: n) >= .prepared
  }

  /// Returns two views of the column's replica: its current view, and the last view that it
  /// entered.
  ///
  /// The two differ during a view change. The result is empty if the column has no PBFT replica.
  package func views(of column: QuorumColumn) -> [View] {
    if column.isTwin, twin(of: column.replica) == nil { return [] }
    return replicaState(of: column).map { [$0.view, $0.enteredView] } ?? []
  }
}

extension QuorumColumn {
  /// Returns whether the vote is for a view that this replica has not reached.
  ///
  /// The result is false if the replica has buffered the vote, or if the vote is a CHECKPOINT.
  package func isInEarlierView(than voteStatus: VoteStatus) -> Bool {
    guard let view = voteStatus.view, view > self.view else { return false }
    return voteStatus.state != .later && voteStatus.kind != .checkpoint
  }
}
