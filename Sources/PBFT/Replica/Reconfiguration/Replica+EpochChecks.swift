/// The extra checks on incoming messages that are needed when the cluster's membership can change.
///
/// Each check returns nil if the message passes.
extension Replica {
  func checkMembership(ofSenderOf message: Message) -> RuleResult? {
    guard case .replica(let sender) = message.author, !isAllowed(message, by: sender) else {
      return nil
    }
    return sender.index < settings.machineCount
      ? .senderNotMember(sender) : .unknownSender(sender)
  }

  /// Returns whether `sender` may send this message.
  ///
  /// Most messages are allowed only from members of the cluster.
  private func isAllowed(_ message: Message, by sender: ReplicaID) -> Bool {
    // A replica may vote on a sequence number only if it is a member in the epoch that contains
    // that sequence number.
    switch message {
    case .prePrepare(let prePrepare, _): return members(at: prePrepare.sequence).contains(sender)
    case .prepare(let prepare): return members(at: prepare.sequence).contains(sender)
    case .commit(let commit): return members(at: commit.sequence).contains(sender)
    case .checkpoint(let checkpoint): return members(at: checkpoint.sequence).contains(sender)
    default:
      if settings.members.contains(sender) { return true }
      // A non-member may send only catch-up messages and new keys.
      let isCatchUpMessage: Bool = [.status, .fetch, .data, .epoch, .newKey].contains(message.kind)
      return isCatchUpMessage && sender.index < settings.machineCount
    }
  }

  /// Intercepts a message that cannot be handled normally because of a change of membership.
  ///
  /// For example, a VIEW-CHANGE from a later epoch is buffered. Returns nil if the normal handler
  /// should run. A `rejection` from an earlier check is returned unchanged.
  mutating func checkEpoch(
    of message: Message, rejectedWith rejection: RuleResult?, _ effects: inout [Effect]
  ) -> RuleResult? {
    if !rejection.isNil || !isMember {
      // Even a rejected message may show that a later epoch has begun.
      requestProofsIfLaterEpoch(message, &effects)
      if let result = rejection ?? receiveAsNonMember(message, &effects) { return result }
    }
    let (v, sender): (View, ReplicaID)
    switch message {
    case .checkpoint(let checkpoint) where checkpoint.epoch > view.epoch:
      isBehind = true
      return .checkpointOfLaterEpoch(checkpoint.epoch, ownView: view)
    case .viewChange(let viewChange): (v, sender) = (viewChange.view, viewChange.replica)
    case .newView(let newView): (v, sender) = (newView.view, newView.replica)
    default: return nil
    }
    guard v.epoch != view.epoch else { return nil }
    return v > view ? buffer(message, for: v, from: sender) : .epochMismatch(v, ownView: view)
  }

  /// Rejects a CHECKPOINT that names the wrong membership epoch for its sequence number.
  ///
  /// The check is skipped if the rule `old-votes-void` is disabled.
  @inline(__always)
  func checkEpoch(of checkpoint: Checkpoint) -> RuleResult? {
    satisfies(.oldVotesVoid, checkpoint.epoch == members(at: checkpoint.sequence).epoch)
      ? nil : .epochMismatch(View(0, in: checkpoint.epoch), ownView: view)
  }

  /// Rejects a sequence number beyond the end of the current membership epoch.
  ///
  /// Only the next epoch's members may order requests from that point on.
  @inline(__always)
  func checkEndOfEpoch(_ n: SequenceNumber) -> RuleResult? {
    n <= epochEnd ? nil : .beyondEndOfEpoch(n, end: epochEnd)
  }
}
