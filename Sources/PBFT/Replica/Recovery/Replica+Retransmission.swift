/// Recovery from message loss: a replica reports missing messages in a STATUS, and the other
/// replicas resend them.
extension Replica {
  /// Whether the replica is waiting for messages or state that other replicas can send.
  @inline(__always)
  var isMissingMessages: Bool {
    if epochState.replicasAskedForProofs.mask != 0 { return true }
    guard isMember else { return !newMembersWithState.isNil }
    if !isActive || !transfer.isNil || isBehind || needsRetransmissionForRequests
      || !bufferedMessages.isEmpty
    {
      return true
    }
    if let lastCheckpoint = ownCheckpoints.last, lastCheckpoint.sequence > lowWatermark {
      return true
    }
    // A request that this replica executed in an earlier view must still commit in the current
    // view, because other replicas may need this replica's votes for it.
    if log.slots.contains(where: { [lowWatermark] in
      $0.sequence > lowWatermark && $0.handledPhase < .committed
    }),
      !settings.forwardsDecisions || hasSlotAwaitingVotes
    {
      return true
    }
    return stateTransferCandidate != nil
  }

  /// Keeps the resend timer running while messages are missing, and restarts it on progress.
  ///
  /// The timer therefore expires only after a full period without progress. An idle replica does
  /// not restart it.
  @inline(__always)
  mutating func updateResendTimer(_ effects: inout [Effect]) {
    if currentProgress == progressAtResendTimerStart, !resendTimerToken.isNil { return }
    restartResendTimer(&effects)
  }

  /// Whether the replica has made progress since it last set the resend timer.
  @inline(__always)
  var hasProgressed: Bool { currentProgress != progressAtResendTimerStart }

  private mutating func restartResendTimer(_ effects: inout [Effect]) {
    if hasProgressed { resendTimeoutsWithoutProgress = 0 }
    // A waiting request is the common case, so check for one first. Evaluating `isMissingMessages`
    // is slower, because it copies the `Replica` value.
    if (isMember && !waitingRequests.isEmpty && resendTimeoutsWithoutProgress == 0)
      || isMissingMessages
    {
      setResendTimer(&effects)
    } else if resendTimerToken != nil {
      resendTimerToken = nil
      effects.append(.stopTimer(.resend))
    }
  }

  private mutating func setResendTimer(_ effects: inout [Effect]) {
    let token = nextTimerToken()
    resendTimerToken = token
    progressAtResendTimerStart = currentProgress
    effects.append(.setTimer(.resend, token: token, after: settings.resendPeriod))
  }

  @inline(__always)
  private var currentProgress: ProgressMarker {
    ProgressMarker(
      view: view, isActive: isActive, lastExecuted: lastExecuted, lowWatermark: lowWatermark)
  }

  mutating func resendTimerFired(_ token: Int, _ effects: inout [Effect]) {
    guard isCurrentTimer(token, running: resendTimerToken) else {
      return effects.report(.staleTimer)
    }
    resendTimerToken = nil
    guard isOn(.resend) else { return }
    effects.report(
      .resendTimerExpired(
        executed: lastExecuted, low: lowWatermark, in: view, isMissingMessages: isMissingMessages))
    guard isMissingMessages else {
      // If the user fired the timer manually, send a STATUS anyway, because other replicas may be
      // further ahead.
      if token == Self.forcedToken, !settings.emulates(.statusOnlyIfMessagesMissing) {
        recordCatchUpRequest()
        effects.append(.broadcast(.status(statusMessage)))
      }
      return
    }
    requestMissingMessages(&effects)
  }

  private mutating func requestMissingMessages(_ effects: inout [Effect]) {
    epochState.replicasAskedForProofs = ReplicaSet()
    guard isMember else { return notifyNewMembers(&effects) }
    isBehind = false
    resendTimeoutsWithoutProgress += 1
    recordCatchUpRequest()
    if !epochState.pendingMembershipProofs.isEmpty {
      let previousEpoch: Int = view.epoch
      _ = applyEpochProofs(epochState.pendingMembershipProofs, &effects)
      if view.epoch > previousEpoch { return }
    }
    // Keep resending the VIEW-CHANGE until a NEW-VIEW for this view or a higher one has been
    // processed.
    if !isActive, let ownViewChange = viewChangeToResend {
      effects.append(.broadcast(ownViewChange))
    }
    if isActive, !isPrimary { for entry in waitingRequests { relay(entry.request, &effects) } }
    effects.append(.broadcast(.status(statusMessage)))
    retryStateTransfer(&effects)
    fetchSkippedCheckpoints(&effects)
    receiveRequestsOfDecisions(&effects)
    startCheckpointTimerIfNeeded(&effects)
    fillInMissingBatches(&effects)
    fetchMissingBatches(&effects)
    // With MACs, a new primary may still lack batches that its NEW-VIEW needs. `sendNewView`
    // requests them again.
    if settings.usesMACs { sendNewView(&effects) }
  }

  /// Sends a STATUS (a summary of this replica's progress) to a peer once their link works in both
  /// directions again (not in the paper).
  ///
  /// The exchange reveals messages lost during the outage, even if no replica is waiting for them.
  mutating func handleReconnection(
    _ peer: ReplicaID, isBidirectional: Bool, _ effects: inout [Effect]
  ) {
    guard isOn(.reconnect) else { return }
    effects.report(.linkRestored(to: peer, isBidirectional: isBidirectional))
    guard isBidirectional else { return }
    recordCatchUpRequest()
    allowStatusRetry(to: [peer])
    effects.append(.send(.status(statusMessage), to: .replica(peer)))
  }

  /// Records that `sender` has voted above the high watermark H.
  ///
  /// Any f + 1 such senders include a correct replica, which shows that this replica is behind.
  mutating func recordVoteAboveHighWatermark(from sender: ReplicaID) {
    if settings.emulates(.ignoringVotesAboveWindow) { return }
    epochState.votersAboveHighWatermark |= 1 << UInt16(sender.index)
    if epochState.votersAboveHighWatermark.nonzeroBitCount >= voteThresholds.stateTransfer {
      isBehind = true
    }
  }

  /// A STATUS message with this replica's progress and missing messages.
  var statusMessage: Status { statusMessage(skippedUpTo: nil) }

  func statusMessage(skippedUpTo: SequenceNumber?) -> Status {
    let missing: [MissingMessages] = log.slots.filter {
      $0.sequence > lowWatermark && $0.handledPhase < .committed
    }.map {
      MissingMessages(
        sequence: $0.sequence, hasPrePrepare: $0.hasBatch, prepares: $0.prepareVotes.senderMask,
        commits: $0.commitVotes.senderMask)
    }
    return Status(
      view: view, isActive: isActive, lowWatermark: lowWatermark, lastExecuted: lastExecuted,
      lacks: missing, periods: resendTimeoutsWithoutProgress, skippedUpTo: skippedUpTo, replica: id,
      by: signer)
  }

  /// Sends the missing messages to a replica that is behind.
  mutating func receive(_ status: Status, _ effects: inout [Effect]) -> RuleResult {
    let recipient = Principal.replica(status.replica)
    guard isOn(.statusHelps) else { return .kept(.statusHelps) }
    if status.view.epoch != view.epoch {
      let sentCount = sendEpochMessage(peerEpoch: status.view.epoch, to: recipient, &effects)
      return .statusAnswered(from: status.replica, messageCount: sentCount)
    }
    let initialEffectCount = effects.count
    if !settings.members.contains(status.replica), view.epoch > 0,
      !settings.emulates(.noRecoveryAcrossEpochs)
    {
      // The sender is not a member of the cluster, so it needs no votes. A replica that was removed
      // uses STATUS to learn whether the current members have received the service state.
      if hasEpochProofsAndState { effects.append(.send(epochMessage, to: recipient)) }
      return .statusAnswered(from: status.replica, messageCount: effects.count - initialEffectCount)
    }
    if status.view < view || (status.view == view && !status.isActive) {
      if settings.usesMACs { resendAcknowledgements(to: status.replica, &effects) }
      if isActive {
        if let newView { resend(.newView(newView), to: status.replica, &effects) }
        if settings.usesMACs { resendLastViewChange(to: status, &effects) }
        // Send this view's votes too. Otherwise the lagging replica would have to request them
        // after entering the view, and its view-change timer could expire before they arrived.
        resendVotes(to: status, missing: [], &effects)
      } else if let ownViewChange = viewChangeToResend {
        effects.append(.send(ownViewChange, to: recipient))
      }
    }
    // The log below the stable checkpoint has been discarded, so send the checkpoint's certificate
    // instead (§4.3). Signed CHECKPOINTs from other replicas are forwarded too, because their
    // authors may be down for good.
    if stableProof.sequence > status.lowWatermark {
      for checkpoint in stableProof.checkpoints {
        if checkpoint.hasDigitalSignature {
          effects.append(.send(.checkpoint(checkpoint), to: recipient))
        } else {
          resend(.checkpoint(checkpoint), to: status.replica, &effects)
        }
      }
    }
    for checkpoint in ownCheckpoints
    where checkpoint.sequence > max(status.lowWatermark, stableProof.sequence) {
      resend(.checkpoint(checkpoint.message), to: status.replica, &effects)
    }
    if isActive, status.isActive, status.view == view {
      resendVotes(to: status, missing: status.missing, &effects)
    }
    if settings.forwardsDecisions { forwardDecisions(to: status, &effects) }
    if (status.view > view && status.isActive) || status.lastExecuted > lastExecuted
      || status.lowWatermark > lowWatermark
    {
      isBehind = true
    }
    recordMissedVotes(upTo: status.skippedUpTo)
    return .statusAnswered(from: status.replica, messageCount: effects.count - initialEffectCount)
  }

  /// Resends the PRE-PREPAREs and votes that the sender of a STATUS is missing.
  ///
  /// At first, this replica resends only its own messages. A repeated STATUS suggests that other
  /// replicas are down or in another view. This replica then also forwards their votes, and the
  /// PRE-PREPAREs of executed batches. Messages with MACs are never forwarded.
  private func resendVotes(
    to status: Status, missing missingMessages: [MissingMessages], _ effects: inout [Effect]
  ) {
    let recipient: ReplicaID = status.replica
    for slot in log.slots {
      let missingForSlot = missingMessages.first { $0.sequence == slot.sequence }
      guard missingForSlot != nil || slot.sequence > status.lastExecuted else { continue }
      // Normally the primary resends the PRE-PREPARE. If the recipient has had to ask more than
      // once, a backup that has executed the batch forwards the PRE-PREPARE too.
      if isPrimary || (status.isRepeated && slot.sequence <= lastExecuted),
        missingForSlot?.hasPrePrepare != true,
        let prePrepare = slot.prePrepare, let batch = slot.batch
      {
        resend(.prePrepare(prePrepare, batch), to: recipient, &effects)
      }
      func shouldResendVote(_ voter: ReplicaID, _ receivedMask: UInt16?) -> Bool {
        (voter == id || status.isRepeated) && (receivedMask ?? 0) & (1 << UInt16(voter.index)) == 0
      }
      for prepare in slot.prepares where shouldResendVote(prepare.replica, missingForSlot?.prepares)
      {
        resend(.prepare(prepare), to: recipient, &effects)
      }
      for commit in slot.commits where shouldResendVote(commit.replica, missingForSlot?.commits) {
        resend(.commit(commit), to: recipient, &effects)
      }
    }
  }

  /// Resends a logged message to `receiver`.
  ///
  /// With MACs, a replica resends only its own messages, because the receiver would reject a
  /// forwarded message (§5.2).
  func resend(_ message: Message, to receiver: ReplicaID, _ effects: inout [Effect]) {
    guard !settings.usesMACs || message.author == .replica(id) else { return }
    effects.append(.send(reauthenticated(message, for: receiver), to: .replica(receiver)))
  }

  /// Resends the messages that `receiver` may still need in order to complete a view change or to
  /// commit pending requests.
  func resendPendingMessages(to receiver: ReplicaID, _ effects: inout [Effect]) {
    guard isActive else {
      if let ownViewChange = viewChangeToResend {
        effects.append(.send(ownViewChange, to: .replica(receiver)))
      }
      if receiver == primary { resendAcknowledgements(to: receiver, &effects) }
      return
    }
    if let newView, mayLackNewView(receiver) { resend(.newView(newView), to: receiver, &effects) }
    for slot in log.slots where slot.sequence > lastExecuted {
      resendOwnMessages(in: slot, to: receiver, onlyCommit: false, &effects)
    }
  }

  func resendOwnMessages(
    in slot: Slot, to receiver: ReplicaID, onlyCommit: Bool, _ effects: inout [Effect]
  ) {
    if !onlyCommit {
      if let prePrepare = slot.prePrepare, let batch = slot.batch {
        resend(.prePrepare(prePrepare, batch), to: receiver, &effects)
      }
      for prepare in slot.prepares { resend(.prepare(prepare), to: receiver, &effects) }
    }
    for commit in slot.commits { resend(.commit(commit), to: receiver, &effects) }
  }

  /// Returns whether `backup` may have missed the NEW-VIEW.
  ///
  /// The signs are that this replica is still waiting for messages, has executed nothing in this
  /// view, and has received no PREPARE from `backup`.
  private func mayLackNewView(_ backup: ReplicaID) -> Bool {
    isMissingMessages && lastExecutionView < view && !settings.emulates(.recoveringOnlyByTimer)
      && !log.slots.contains { slot in slot.prepares.contains { $0.replica == backup } }
  }

  /// Resumes work after a crash, and broadcasts a STATUS to learn what the replica has missed.
  mutating func restart(_ effects: inout [Effect]) {
    recordCatchUpRequest()
    arrivalState = .empty
    if settings.hasOptimisations {
      rollBack(&effects)
      optimisations.pendingReads.removeAll()
    }
    if settings.usesMACs {
      refreshKeys(&effects)
      allowStatusRetry(to: settings.machines)
    }
    guard isMember else {
      resendTimerToken = nil
      resumeStateHandover()
      // Ask the other replicas for news, because they may have added this replica to the cluster
      // while it was down.
      effects.append(.broadcast(.status(statusMessage)))
      return
    }
    viewChangeTimer = nil
    resendTimerToken = nil
    idleTimerToken = nil
    rotation.value.timerToken = nil
    bufferedMessages.removeAll()
    if !isActive, let ownViewChange = viewChangeToResend {
      effects.append(.broadcast(ownViewChange))
      if reasonNotToStartTimer == nil {
        startViewChangeTimer(.newView, .newViewTimerRestarted(view, for: timeout), &effects)
      }
    }
    effects.append(.broadcast(.status(statusMessage)))
    if transfer != nil { fetchState(&effects) }
    if settings.usesMACs { fetchStartingCheckpoint(&effects) }
    if isActive { fetchMissingBatches(&effects) }
    startViewChangeTimerIfNeeded(&effects)
    propose(&effects)
  }
}
