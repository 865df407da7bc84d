/// The behaviour of a replica outside the membership (not in the paper).
///
/// A removed replica answers state transfer requests until a quorum of the new members holds the
/// state.
extension Replica {
  mutating func endStateHandover() {
    newMembersWithState = nil
    ownCheckpoints.removeAll()
  }

  /// Handles a new member's confirmation that it holds the service state.
  ///
  /// Only a replica that was removed from the cluster counts confirmations. It discards its
  /// checkpoints once a quorum of new members has confirmed.
  mutating func recordHandoverConfirmation(_ sender: Principal, _ effects: inout [Effect]) {
    guard case .replica(let replica) = sender, var confirmedMembers = newMembersWithState else {
      return
    }
    if settings.members.contains(replica) { confirmedMembers.insert(replica) }
    newMembersWithState = confirmedMembers
    let isComplete: Bool = settings.members.isQuorum(confirmedMembers)
    let result: RuleResult = .handoverConfirmed(
      have: confirmedMembers.count, need: voteThresholds.quorum, isComplete: isComplete)
    guard isComplete else { return reportDetail(result, &effects) }
    effects.report(result)
    endStateHandover()
  }

  /// Announces the reconfiguration again to each new member that has not confirmed that it holds
  /// the service state.
  ///
  /// Only a removed replica does this.
  func notifyNewMembers(_ effects: inout [Effect]) {
    guard let newMembersWithState else { return }
    for member in settings.members.replicas where !newMembersWithState.contains(member) {
      effects.append(.send(epochMessage, to: .replica(member)))
      // The member's confirmation may have been lost. A STATUS message prompts the member to repeat
      // it.
      if !settings.emulates(.noRecoveryAcrossEpochs) {
        effects.append(.send(.status(statusMessage), to: .replica(member)))
      }
    }
  }

  /// Resumes the handover of the service state to the new members after a removed replica restarts.
  ///
  /// The replica collects their confirmations afresh. Nothing happens if it has already discarded
  /// its checkpoints.
  mutating func resumeStateHandover() {
    if !settings.emulates(.noRecoveryAcrossEpochs), newMembersWithState.isNil, view.epoch > 0,
      !ownCheckpoints.isEmpty
    {
      newMembersWithState = ReplicaSet()
    }
  }

  /// Filters the messages that reach this replica while it is not a member of the cluster.
  ///
  /// Returns a rejection, or nil if the message should be handled as usual.
  mutating func receiveAsNonMember(_ message: Message, _ effects: inout [Effect]) -> RuleResult? {
    switch message {
    case .epoch, .status, .fetch, .data, .newKey: return nil
    case .checkpoint(let checkpoint) where checkpoint.sequence <= lowWatermark: return nil
    case .request, .read:
      // If the membership has changed, the client's list of replicas is outdated. Send the client
      // proof of the current membership.
      if view.epoch > 0 { _ = sendEpochMessage(peerEpoch: 0, to: message.author, &effects) }
    default: break
    }
    return .receiverNotMember(id, in: view)
  }
}
