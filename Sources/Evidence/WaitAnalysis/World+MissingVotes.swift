package import PBFT
package import Simulation

/// The reasons behind the cells of the Quorums and View change tabs.
extension World {
  /// Explains why the replica of a column has not executed `n`; nil if it has.
  package func whyNotExecuted(_ n: SequenceNumber, in column: QuorumColumn) -> Reason? {
    var analyser: WaitAnalyser = analyser(for: column)
    return analyser.whyPBFTPhaseNotReached(.executed, n, column.replica)
  }

  /// Explains why a vote for `n` has not reached the replica of a column.
  package func whyMissing(_ vote: VoteStatus, for n: SequenceNumber, in column: QuorumColumn)
    -> Reason
  {
    var analyser: WaitAnalyser = analyser(for: column)
    let (sender, recipient): (Replica, Replica) = (
      analyser.pbftReplica(vote.sender), analyser.pbftReplica(column.replica)
    )
    if !vote.isOwn,
      let reason = analyser.whyDisconnected(.replica(sender.id), .replica(recipient.id))
    {
      return reason
    }
    return switch vote.kind {
    case _ where isCrashed(sender.id): analyser.blockedByCrash(sender.id)
    case .checkpoint: analyser.whyNoCheckpoint(n, of: sender, at: recipient)
    case .prePrepare where !recipient.isActive: analyser.whyInOtherView(recipient)
    case .prePrepare: analyser.whyNoPrePrepare(n, at: recipient)
    default: analyser.whyNoVote(vote.kind, n, column.acceptedDigest, of: sender, at: recipient)
    }
  }

  /// Returns the other replicas whose VIEW-CHANGE a PBFT replica lacks, each with the reason.
  package func missingViewChanges(for view: View, at id: ReplicaID) -> [(
    sender: ReplicaID, reason: Reason
  )] {
    var analyser: WaitAnalyser = WaitAnalyser(self)
    analyser.answeredInquiries = Set(machines.map { .whyTooFewViewChanges($0) })
    return analyser.missingViewChanges(view, at: analyser.pbftReplica(id)).filter {
      $0.sender != id
    }
  }

  /// Of a replica that runs as two copies, the analyser examines the one that the column hears.
  private func analyser(for column: QuorumColumn) -> WaitAnalyser {
    let secondCopies: [ReplicaID] = machines.filter {
      hasTwin($0)
        && ($0 == column.replica
          ? column.isTwin : !isConnected(.replica(column.replica), to: $0, isTwin: false))
    }
    var analyser: WaitAnalyser = WaitAnalyser(self, secondCopies: secondCopies)
    analyser.explainsMissingVotes = false
    return analyser
  }
}
