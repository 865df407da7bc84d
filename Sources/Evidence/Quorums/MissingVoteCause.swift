package import PBFT
package import Simulation

/// The reason why a vote has not arrived, inferred from the state of its sender.
package enum MissingVoteCause: Hashable, Sendable {
  case crashed, misbehaves
  /// The recipient is a Byzantine replica that runs as two copies, and the sender is connected only
  /// to the other copy.
  case connectedToOtherReplicaCopy
  /// The sender accepted this digest, which differs from the recipient's.
  case acceptedOtherDigest(Digest)
  /// The vote was sent, but is neither in flight nor in the recipient's log.
  case lost
  case notExecuted
  case changingView(View)
  case inOtherView(View)
  case proposedNothing
  case lacksPrePrepare, lacksRequests
  case notPrepared, notSent
}

extension QuorumTable {
  /// Returns why a vote has not reached the replica that `column` describes.
  ///
  /// `isSent` says whether the sender has already sent the vote.
  package func missingVoteCause(
    of voteStatus: VoteStatus, isSent: Bool, in column: QuorumColumn, _ world: World
  ) -> MissingVoteCause {
    // If the sender runs as two copies (twins), use the copy that is connected to this recipient.
    let isFromSecondReplicaCopy =
      voteStatus.isOwn
      ? column.isTwin
      : !world.isConnected(.replica(column.replica), to: voteStatus.sender, isTwin: false)
    let senderColumn =
      columns.first { $0.replica == voteStatus.sender && $0.isTwin == isFromSecondReplicaCopy }
      ?? columns[voteStatus.sender.index]
    guard let sender = world.replicaState(of: senderColumn), !world.isCrashed(sender.id) else {
      return .crashed
    }
    if world.firstActiveFault(of: sender.id) != nil { return .misbehaves }
    if !world.isConnected(.replica(sender.id), to: column.replica, isTwin: column.isTwin) {
      return .connectedToOtherReplicaCopy
    }
    let isPrepareOrCommit = voteStatus.kind == .prepare || voteStatus.kind == .commit
    if isPrepareOrCommit, sender.enteredView == column.view,
      let senderDigest = senderColumn.acceptedDigest,
      senderDigest != column.acceptedDigest
    {
      return .acceptedOtherDigest(senderDigest)
    }
    if isSent { return .lost }
    if voteStatus.kind == .checkpoint { return .notExecuted }
    if !sender.isActive { return .changingView(sender.view) }
    if sender.enteredView != column.view { return .inOtherView(sender.enteredView) }
    if voteStatus.kind == .prePrepare { return .proposedNothing }
    if senderColumn.acceptedDigest == nil { return .lacksPrePrepare }
    if !senderColumn.hasRequests { return .lacksRequests }
    return voteStatus.kind == .commit && !senderColumn.prepares.isReached ? .notPrepared : .notSent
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
