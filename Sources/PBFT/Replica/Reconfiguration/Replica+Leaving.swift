/// The behaviour of a non-member, which after its removal serves the state until the new members
/// hold it (not in the paper).
extension Replica {
  mutating func stopServingState() {
    successorsWithState = nil
    ownCheckpoints.removeAll()
  }

  /// Records that a member of the new epoch holds the state; once a quorum does, a replica that has
  /// left is no longer needed.
  mutating func recordSuccessor(_ sender: Principal, _ effects: inout [Effect]) {
    guard case .replica(let replica) = sender, var holders = successorsWithState else { return }
    if settings.members.contains(replica) { holders.insert(replica) }
    successorsWithState = holders
    let values = Values(.have, holders.count, .need, needs.quorum)
    guard settings.members.isQuorum(holders) else {
      return reportDetail(.notYet(.stayUntilTakenOver, values), &effects)
    }
    effects.report(.accepted(.stayUntilTakenOver, values))
    stopServingState()
  }

  /// Makes a removed replica notify again the new members that have not confirmed that they hold
  /// the state.
  func notifySuccessors(_ effects: inout [Effect]) {
    guard let successorsWithState else { return }
    for member in settings.members.replicas where !successorsWithState.contains(member) {
      effects.append(.send(epochMessage, to: .replica(member)))
      // A member whose announcement was lost repeats it in answer to STATUS.
      if !settings.usesLegacy(.noRecoveryAcrossEpochs) {
        effects.append(.send(.status(status), to: .replica(member)))
      }
    }
  }

  /// After a restart, a former member finds out again whether its successors hold the state.
  mutating func resumeServing() {
    if !settings.usesLegacy(.noRecoveryAcrossEpochs), successorsWithState.isNil, view.epoch > 0,
      !ownCheckpoints.isEmpty
    {
      successorsWithState = ReplicaSet()
    }
  }

  /// Rejects a message that a non-member must not process, or returns nil if the normal handler
  /// applies.
  mutating func receiveAsNonMember(_ message: Message, _ effects: inout [Effect]) -> RuleResult? {
    switch message {
    case .epoch, .status, .fetch, .data, .newKey: return nil
    case .checkpoint(let checkpoint) where checkpoint.sequence <= low: return nil
    case .request, .read:
      // The client's membership is out of date, so send it the epoch proofs.
      if view.epoch > 0 { _ = reconcileEpoch(0, of: message.author, &effects) }
    default: break
    }
    return .refused(.sameEpoch, Values(.replica, id.index, .view, view.number))
  }
}
