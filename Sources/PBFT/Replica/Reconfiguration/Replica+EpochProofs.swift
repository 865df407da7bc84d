/// How a replica learns of a later epoch and proves its own epoch to others (not in the paper).
extension Replica {
  /// An EPOCH message with this replica's current epoch and its proofs.
  var epoch: Message {
    .epoch(Epoch(view.epoch, proofs: epochProofs, sender: .replica(id), by: signer))
  }

  /// Broadcasts an EPOCH message once this replica holds the epoch's initial state, so that others
  /// can rely on it for that state.
  func announceEpoch(_ effects: inout [Effect]) {
    if canServeEpoch { effects.append(.broadcast(epoch)) }
  }

  /// The next epoch's membership, if the replica holds its proof but is still trying to finish the
  /// current epoch.
  package var provenMembers: Membership? {
    epochState.deferredProofs.first { $0.members.epoch == view.epoch + 1 }?.members
  }

  /// Whether the replica holds the proof and the initial state of its epoch.
  var canServeEpoch: Bool {
    epochProofs.count == view.epoch && holdsState(at: settings.members.since)
  }

  /// Requests the epoch proofs from the sender of a message that belongs to a later epoch.
  ///
  /// Members of the same epoch use STATUS instead, but all the members that this replica knows may
  /// have left.
  mutating func askIfOfLaterEpoch(_ message: Message, _ effects: inout [Effect]) {
    guard settings.isReconfigurable, !settings.restores(.noRecoveryAcrossEpochs),
      let number = message.keyEpoch, number > view.epoch, message.isAuthentic(for: id),
      case .replica(let sender) = message.author, sender != id,
      !isMember || !settings.members.contains(sender)
    else { return }
    // Ask each sender once per resend period. Otherwise a Byzantine sender could answer with more
    // later-epoch messages and multiply the traffic without limit.
    guard !epochState.askedForProofs.contains(sender) else { return }
    epochState.askedForProofs.insert(sender)
    _ = reconcileEpoch(number, of: message.author, &effects)
  }

  /// Records that the replica may have missed messages, so that it sends a STATUS in each epoch
  /// that it enters.
  mutating func noteAsking() {
    if settings.isReconfigurable, !settings.restores(.noRecoveryAcrossEpochs) {
      hasAskedForHelp = true
    }
  }

  /// Handles a peer in another epoch: sends the proofs to one that is behind, and asks one that is
  /// ahead for them.
  ///
  /// Returns the number of messages sent.
  mutating func reconcileEpoch(_ number: Int, of other: Principal, _ effects: inout [Effect]) -> Int
  {
    guard number > view.epoch || epochProofs.count == view.epoch else { return 0 }
    if number > view.epoch { noteAsking() }
    effects.append(.send(epoch, to: other))
    return 1
  }

  mutating func receive(_ message: Epoch, _ effects: inout [Effect]) -> RuleResult {
    if message.number < view.epoch {
      let have = reconcileEpoch(message.number, of: message.sender, &effects)
      return .accepted(.statusHelps, Values(.have, have))
    }
    let before = view.epoch
    if let finding = follow(message.proofs, &effects) { return finding }
    if message.number == view.epoch { recordSuccessor(message.sender, &effects) }
    let values = Values(.n, settings.members.since.number, .view, view.number)
    return view.epoch > before
      ? .accepted(.epochProof, values) : .nothingNew(.epochProof, values)
  }

  /// Advances one epoch per proof, and returns the reason if a proof is rejected or deferred.
  mutating func follow(_ proofs: [EpochProof], _ effects: inout [Effect]) -> RuleResult? {
    for proof in proofs where proof.members.epoch == view.epoch + 1 {
      guard let finding = follow(proof, &effects) else { continue }
      if finding.verdict == .kept, !settings.restores(.noRecoveryAcrossEpochs) {
        epochState.deferredProofs = proofs
      }
      return finding
    }
    return nil
  }

  /// Enters the next epoch using only its proof, or returns the reason why the proof is rejected or
  /// deferred.
  private mutating func follow(_ proof: EpochProof, _ effects: inout [Effect]) -> RuleResult? {
    let earlier = laterMembers.prefix(view.epoch)
    let have = proof.signers(among: settings.members, after: earlier)
    let values = Values(
      .n, proof.members.since.number, .view, View(0, in: proof.members.epoch).number, .have, have,
      .need, needs.stable)
    guard have >= needs.stable else { return .refused(.epochProof, values) }
    // A member that may still reach the epoch's last checkpoint by itself defers the proof until
    // its resend timer fires.
    guard lastExecuted >= proof.members.since || !isMember || periodsInVain > 0 else {
      isBehind = true
      return .kept(.epochProof, values)
    }
    let stable = proof.stable(after: earlier)
    keep(proof, &effects)
    begin(proof.members, from: stable, &effects)
    announceEpoch(&effects)
    return nil
  }
}
