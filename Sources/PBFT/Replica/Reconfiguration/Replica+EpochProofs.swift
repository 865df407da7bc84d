/// Lets a replica learn of reconfigurations that it missed, and send proofs of reconfigurations to
/// others (not in the paper).
extension Replica {
  /// The EPOCH message that announces this replica's membership epoch, with the reconfiguration
  /// proofs that the replica holds.
  var epochMessage: Message {
    .epoch(Epoch(view.epoch, proofs: epochProofs, sender: .replica(id), by: signer))
  }

  /// Tells all replicas which membership epoch this replica is in.
  ///
  /// Nothing is sent unless this replica has the proofs and state that others need to join the
  /// epoch.
  func announceEpoch(_ effects: inout [Effect]) {
    if hasEpochProofsAndState { effects.append(.broadcast(epochMessage)) }
  }

  /// The next membership, if the replica has proof of a reconfiguration but has not finished the
  /// current epoch yet.
  package var provenNextMembers: Membership? {
    epochState.pendingMembershipProofs.first { $0.members.epoch == view.epoch + 1 }?.members
  }

  /// Whether the replica holds a proof of each reconfiguration so far, and the service state with
  /// which the current membership started.
  var hasEpochProofsAndState: Bool {
    epochProofs.count == view.epoch && holdsState(at: settings.members.since)
  }

  /// Asks the sender of a message from a later membership epoch for reconfiguration proofs.
  ///
  /// This lets a replica catch up even if all the members that it knows have left the cluster. It
  /// applies only if the sender or this replica is outside the membership that this replica knows.
  mutating func requestProofsIfLaterEpoch(_ message: Message, _ effects: inout [Effect]) {
    guard settings.isReconfigurable, !settings.emulates(.noRecoveryAcrossEpochs),
      let messageEpoch = message.keyEpoch, messageEpoch > view.epoch, message.isAuthentic(for: id),
      case .replica(let sender) = message.author, sender != id,
      !isMember || !settings.members.contains(sender)
    else { return }
    // Wait for the resend timer before asking the same sender again. Otherwise a Byzantine sender
    // could trigger an unlimited number of requests for proofs.
    guard !epochState.replicasAskedForProofs.contains(sender) else { return }
    epochState.replicasAskedForProofs.insert(sender)
    _ = sendEpochMessage(peerEpoch: messageEpoch, to: message.author, &effects)
  }

  /// Records that the replica has asked for missed messages.
  ///
  /// The replica must ask again when it enters a new membership epoch, because a request from an
  /// old epoch is answered only with reconfiguration proofs.
  mutating func recordCatchUpRequest() {
    if settings.isReconfigurable, !settings.emulates(.noRecoveryAcrossEpochs) {
      hasRequestedCatchUp = true
    }
  }

  /// Sends an EPOCH message to a peer in another membership epoch, so that whichever of the two is
  /// behind can catch up.
  ///
  /// A peer that is ahead responds with its reconfiguration proofs. A peer that is behind gets the
  /// message only if this replica holds a proof of each reconfiguration so far.
  ///
  /// - Returns: The number of messages sent, 0 or 1.
  mutating func sendEpochMessage(peerEpoch: Int, to peer: Principal, _ effects: inout [Effect])
    -> Int
  {
    guard peerEpoch > view.epoch || epochProofs.count == view.epoch else { return 0 }
    if peerEpoch > view.epoch { recordCatchUpRequest() }
    effects.append(.send(epochMessage, to: peer))
    return 1
  }

  mutating func receive(_ message: Epoch, _ effects: inout [Effect]) -> RuleResult {
    if message.number < view.epoch {
      let sentCount = sendEpochMessage(peerEpoch: message.number, to: message.sender, &effects)
      return .earlierEpochAnswered(messageCount: sentCount)
    }
    let previousEpoch = view.epoch
    if let result = applyEpochProofs(message.proofs, &effects) { return result }
    if message.number == view.epoch {
      recordHandoverConfirmation(message.sender, &effects)
      if case .replica(let sender) = message.sender {
        fetchStateInsteadOfFormerMember(from: sender, &effects)
      }
    }
    return .epochProofsApplied(
      since: settings.members.since, reaching: view, isRedundant: view.epoch == previousEpoch)
  }

  /// Turns to a member that has announced the epoch, if the state was requested from a former member.
  ///
  /// A former member discards the state once a quorum of the new members holds it.
  private mutating func fetchStateInsteadOfFormerMember(
    from sender: ReplicaID, _ effects: inout [Effect]
  ) {
    guard let source = transfer?.source, !settings.members.contains(source), sender != id,
      settings.members.contains(sender), !settings.emulates(.waitingForFormerMember)
    else { return }
    transfer?.prefer(sender)
    fetchState(onlyFrom: sender, &effects)
  }

  /// Applies, in order, the proofs of reconfigurations that the replica has missed.
  ///
  /// Stops at the first proof that is rejected or deferred, and returns the reason. Otherwise
  /// returns nil.
  mutating func applyEpochProofs(_ proofs: [EpochProof], _ effects: inout [Effect]) -> RuleResult? {
    for proof in proofs where proof.members.epoch == view.epoch + 1 {
      guard let result = applyEpochProof(proof, &effects) else { continue }
      if result.verdict == .kept, !settings.emulates(.noRecoveryAcrossEpochs) {
        epochState.pendingMembershipProofs = proofs
      }
      return result
    }
    return nil
  }

  /// Verifies the proof of a reconfiguration, and moves the replica to the new membership.
  ///
  /// Returns nil on success, or the reason why the proof is rejected or deferred.
  private mutating func applyEpochProof(_ proof: EpochProof, _ effects: inout [Effect])
    -> RuleResult?
  {
    let earlierMemberships = membershipHistory.prefix(view.epoch)
    let signerCount = proof.signerCount(among: settings.members, after: earlierMemberships)
    let requiredCount: Int = voteThresholds.stableCheckpoint
    guard signerCount >= requiredCount else {
      return .invalidEpochProof(of: proof.members, have: signerCount, need: requiredCount)
    }
    // A lagging member may still catch up by executing requests. It therefore postpones applying
    // the proof until its resend timer fires with no progress made.
    guard
      lastExecuted >= proof.members.since || !isMember || resendTimeoutsWithoutProgress > 0
        || cannotFinishEpoch
    else {
      isBehind = true
      return .epochProofPostponed(of: proof.members, have: signerCount, need: requiredCount)
    }
    let startingCheckpoint = proof.startingCheckpoint(after: earlierMemberships)
    let wasMember: Bool = isMember
    storeEpochProof(proof, &effects)
    beginEpoch(proof.members, from: startingCheckpoint, &effects)
    announceEpoch(&effects)
    // A member that gets here late asks all the new members, because the former ones may have
    // discarded the state.
    if wasMember, isMember, !settings.emulates(.waitingForFormerMember) {
      transfer?.advanceSource(adding: proof.members.replicas.filter { [id] in $0 != id })
      fetchState(&effects)
    }
    return nil
  }

  /// Whether the replica cannot expect to reach the end of its epoch by executing requests.
  private var cannotFinishEpoch: Bool {
    (!transfer.isNil || hasMissedVotes) && !settings.emulates(.postponingProofDuringTransfer)
  }

  /// Applies the postponed proofs if waiting has become pointless.
  @inline(never)
  mutating func retryPostponedEpochProofs(_ effects: inout [Effect]) {
    if cannotFinishEpoch { _ = applyEpochProofs(epochState.pendingMembershipProofs, &effects) }
  }
}
