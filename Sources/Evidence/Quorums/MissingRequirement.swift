package import PBFT
package import Simulation

/// What a replica still needs to execute a sequence number and make its checkpoint stable.
package enum MissingRequirement: Hashable, Sendable {
  /// Nothing: it is none of the members who decide on the number, and these are.
  case noMember(Membership)
  /// The state of this checkpoint, which it fetches.
  case state(SequenceNumber)
  /// Nothing; its messages are discarded, since this proves a checkpoint at or above the number (§4.3).
  case discarded(StableProof)
  /// Nothing; it has executed this, though it accepts something else now.
  case executedOther(Digest)
  case nothing
  /// It has executed the number, and the next checkpoint is not stable yet.
  case checkpoints
  /// The PRE-PREPARE.
  case proposal
  /// The requests of what it has accepted.
  case requests
  /// Votes of this kind: PREPAREs or COMMITs.
  case votes(VoteKind)
  /// The NEW-VIEW of the view that it changes to.
  case newView(View)
  /// The execution of this lower number (§4.2).
  case lower(SequenceNumber)
}

extension World {
  /// The copy of a replica that a column is of.
  package func holder(of column: QuorumColumn) -> Replica? {
    let first: Replica? = pbft(column.replica)
    return column.isTwin ? twin(of: column.replica) ?? first : first
  }

  /// The view that the replica of a column entered last, and the one that it is in or changes to.
  package func views(of column: QuorumColumn) -> [View] {
    if column.isTwin, twin(of: column.replica) == nil { return [] }
    return holder(of: column).map { [$0.view, $0.enteredView] } ?? []
  }

  /// What the replica of a column still needs for a sequence number.
  package func missingRequirement(of n: SequenceNumber, in column: QuorumColumn)
    -> MissingRequirement
  {
    guard let own = holder(of: column) else { return .noMember(members) }
    if let transfer = own.transfer, n <= transfer.sequence, !column.isExecuted {
      return .state(transfer.sequence)
    }
    if !column.isMember, !column.isExecuted { return .noMember(settings(at: n).members) }
    if n <= own.low { return .discarded(own.stable) }
    if column.isExecuted {
      if !column.isTwin,
        let other = executed(insteadOf: column.accepted, at: n, by: column.replica)
      {
        return .executedOther(other)
      }
      return column.isStable || column.checkpoints.have == 0 ? .nothing : .checkpoints
    }
    if column.accepted == nil { return .proposal }
    if !column.hasRequests { return .requests }
    if !column.prepares.isReached { return .votes(.prepare) }
    if !column.commits.isReached { return .votes(.commit) }
    return column.isActive ? .lower(own.lastExecuted.next) : .newView(own.view)
  }
}
