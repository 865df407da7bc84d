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
    of lamp: VoteStatus, isSent: Bool, in column: QuorumColumn, _ world: World
  ) -> MissingVoteCause {
    // Of two copies of the sender that one which is heard here.
    let isTwin =
      lamp.isOwn
      ? column.isTwin
      : !world.talks(.replica(column.replica), to: lamp.sender, isTwin: false)
    let there =
      columns.first { $0.replica == lamp.sender && $0.isTwin == isTwin }
      ?? columns[lamp.sender.index]
    guard let sender = world.holder(of: there), !world.isCrashed(sender.id) else { return .crashed }
    if world.misbehaviour(of: sender.id) != nil { return .misbehaves }
    if !world.talks(.replica(sender.id), to: column.replica, isTwin: column.isTwin) {
      return .talksToOtherCopy
    }
    let isVote = lamp.kind == .prepare || lamp.kind == .commit
    if isVote, sender.enteredView == column.view, let theirs = there.accepted,
      theirs != column.accepted
    {
      return .accepted(theirs)
    }
    if isSent { return .gone }
    if lamp.kind == .checkpoint { return .notExecuted }
    if !sender.isActive { return .changesView(sender.view) }
    if sender.enteredView != column.view { return .inView(sender.enteredView) }
    if lamp.kind == .prePrepare { return .proposedNothing }
    if there.accepted == nil { return .withoutProposal }
    if !there.hasRequests { return .withoutRequests }
    return lamp.kind == .commit && !there.prepares.isReached ? .notPrepared : .notSent
  }
}

extension QuorumColumn {
  /// Whether all that is known of a sender's votes is of a later view than those that are counted here.
  package func isLeftBehind(by lamp: VoteStatus) -> Bool {
    guard let view = lamp.view, view > self.view else { return false }
    return lamp.state != .later && lamp.kind != .checkpoint
  }
}
