package import PBFT
package import Simulation

/// Why a vote has not arrived, as far as the state of its sender shows.
package enum MissingVoteCause: Hashable, Sendable {
  case crashed, misbehaves
  /// It talks to the other of two copies only.
  case talksToOtherCopy
  /// It has accepted this, and not what the recipient has.
  case accepted(Digest)
  /// It was sent, and is nowhere any more.
  case gone
  case notExecuted
  case changesView(View)
  case inView(View)
  case proposedNothing
  case withoutProposal, withoutRequests
  case notPrepared, notSent
}

extension QuorumTable {
  /// Why the replica of a column has no vote from a sender; `isSent` comes from the vote's
  /// ``VoteStatus``.
  package func missingVoteCause(
    of voteStatus: VoteStatus, isSent: Bool, in column: QuorumColumn, _ world: World
  ) -> MissingVoteCause {
    // Of two copies of the sender that one which is heard here.
    let isTwin =
      voteStatus.isOwn
      ? column.isTwin
      : !world.talks(.replica(column.replica), to: voteStatus.sender, isTwin: false)
    let there =
      columns.first { $0.replica == voteStatus.sender && $0.isTwin == isTwin }
      ?? columns[voteStatus.sender.index]
    guard let sender = world.holder(of: there), !world.isCrashed(sender.id) else { return .crashed }
    if world.misbehaviour(of: sender.id) != nil { return .misbehaves }
    if !world.talks(.replica(sender.id), to: column.replica, isTwin: column.isTwin) {
      return .talksToOtherCopy
    }
    let isVote = voteStatus.kind == .prepare || voteStatus.kind == .commit
    if isVote, sender.enteredView == column.view, let theirs = there.accepted,
      theirs != column.accepted
    {
      return .accepted(theirs)
    }
    if isSent { return .gone }
    if voteStatus.kind == .checkpoint { return .notExecuted }
    if !sender.isActive { return .changesView(sender.view) }
    if sender.enteredView != column.view { return .inView(sender.enteredView) }
    if voteStatus.kind == .prePrepare { return .proposedNothing }
    if there.accepted == nil { return .withoutProposal }
    if !there.hasRequests { return .withoutRequests }
    return voteStatus.kind == .commit && !there.prepares.isReached ? .notPrepared : .notSent
  }
}

extension QuorumColumn {
  /// Whether all that is known of a sender's votes is of a later view than those that are counted here.
  package func isLeftBehind(by voteStatus: VoteStatus) -> Bool {
    guard let view = voteStatus.view, view > self.view else { return false }
    return voteStatus.state != .later && voteStatus.kind != .checkpoint
  }
}
