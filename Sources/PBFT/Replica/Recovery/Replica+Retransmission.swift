/// Repairing losses: what is missing is asked for with STATUS, what others lack is sent again.
extension Replica {
  /// Whether something is missing that others can send.
  @inline(__always)
  var isSomethingMissing: Bool {
    if epochState.askedForProofs.mask != 0 { return true }
    guard isMember else { return !successors.isNil }
    if !isActive || !transfer.isNil || isBehind || waitsForRequests || !future.isEmpty {
      return true
    }
    if let last = ownCheckpoints.last, last.sequence > low { return true }
    // What it executed in an earlier view counts too: others may need its votes in this one.
    if log.slots.contains(where: { [low] in $0.sequence > low && $0.handledPhase < .committed }),
      !settings.forwardsDecisions || lacksVotes
    {
      return true
    }
    return checkpointAhead != nil
  }

  /// The resend timer runs while something is missing, and restarts with each progress: whatever the replica asks for
  /// has been missing for a whole period, and an idle cluster comes to rest.
  @inline(__always)
  mutating func updateResendTimer(_ effects: inout [Effect]) {
    if mark == resendMark, !resendToken.isNil { return }
    restartResendTimer(&effects)
  }

  /// Whether it has got anywhere since it last set the resend timer.
  @inline(__always)
  var hasProgressed: Bool { mark != resendMark }

  private mutating func restartResendTimer(_ effects: inout [Effect]) {
    if hasProgressed { periodsInVain = 0 }
    // The usual reason comes first, because a call of `isSomethingMissing` copies the replica.
    if (isMember && !waiting.isEmpty && periodsInVain == 0) || isSomethingMissing {
      setResendTimer(&effects)
    } else if resendToken != nil {
      resendToken = nil
      effects.append(.stopTimer(.resend))
    }
  }

  private mutating func setResendTimer(_ effects: inout [Effect]) {
    let token = nextToken()
    resendToken = token
    resendMark = mark
    effects.append(.setTimer(.resend, token: token, after: settings.resendPeriod))
  }

  @inline(__always)
  private var mark: ResendMark {
    ResendMark(view: view, isActive: isActive, lastExecuted: lastExecuted, low: low)
  }

  mutating func resendTimerFired(_ token: Int, _ effects: inout [Effect]) {
    guard isCurrentTimer(token, running: resendToken) else { return effects.report(.staleTimer) }
    resendToken = nil
    guard isOn(.resend) else { return }
    let values = Values(.executed, lastExecuted.number, .low, low.number, .view, view.number)
    guard isSomethingMissing else {
      effects.report(.notYet(.resend, values))
      // A user who fires it by hand wants its STATUS sent: others may know more.
      if token == Self.forcedToken, !settings.restores(.noStatusOnForcedResend) {
        noteAsking()
        effects.append(.broadcast(.status(status)))
      }
      return
    }
    // What it waits for has been missing since the last progress, a whole period ago.
    effects.report(.accepted(.resend, values))
    askAgain(&effects)
  }

  private mutating func askAgain(_ effects: inout [Effect]) {
    epochState.askedForProofs = ReplicaSet()
    guard isMember else { return callSuccessors(&effects) }
    isBehind = false
    periodsInVain += 1
    noteAsking()
    if !epochState.deferredProofs.isEmpty {
      let before: Int = view.epoch
      _ = follow(epochState.deferredProofs, &effects)
      if view.epoch > before { return }
    }
    // The VIEW-CHANGE is sent again until a NEW-VIEW for this view or a higher one has been processed.
    if !isActive, let own = renewedViewChange { effects.append(.broadcast(own)) }
    if isActive, !isPrimary { for entry in waiting { relay(entry.request, &effects) } }
    effects.append(.broadcast(.status(status)))
    // The replicas that it asks may have discarded the checkpoint for a later one by now.
    if let (n, digest) = checkpointAhead, n > transfer?.sequence ?? .zero {
      if !settings.restores(.askingOneSourceAtATime) { transfer?.attempt += 1 }
      startTransfer(n, digest, &effects)
    } else if transfer != nil {
      transfer?.turnToNext(
        orOneOf: epochProofs.isEmpty ? [] : settings.members.replicas.filter { $0 != id })
      fetchState(&effects)
    }
    completeBatches(&effects)
    fetchMissingBatches(&effects)
    // A new primary fetches the batches that its NEW-VIEW waits for again.
    if settings.usesMACs { sendNewView(&effects) }
  }

  /// Sends a STATUS over a link that works again, as each end of a new connection would.
  ///
  /// This is not in the paper. Nobody may be waiting for what was lost meanwhile, so the loss would
  /// otherwise never be detected.
  mutating func handleReconnection(_ other: ReplicaID, isWhole: Bool, _ effects: inout [Effect]) {
    guard isOn(.reconnect) else { return }
    let values = Values(.replica, other.index)
    guard isWhole else { return effects.report(.notYet(.reconnect, values)) }
    effects.report(.accepted(.reconnect, values))
    noteAsking()
    noteOpenQuestion(to: [other])
    effects.append(.send(.status(status), to: .replica(other)))
  }

  /// Others speak of numbers above H: f + 1 of them, and one is correct, so this replica has been left behind.
  mutating func learnAhead(_ sender: ReplicaID) {
    if settings.restores(.ignoringVotesAboveWindow) { return }
    epochState.aheadOfWindow |= 1 << UInt16(sender.index)
    if epochState.aheadOfWindow.nonzeroBitCount >= needs.vouching { isBehind = true }
  }

  /// Where it is and what it lacks.
  var status: Status {
    let lacks: [MissingMessages] = log.slots.filter {
      $0.sequence > low && $0.handledPhase < .committed
    }.map {
      MissingMessages(
        sequence: $0.sequence, hasPrePrepare: $0.hasBatch, prepares: $0.prepareVotes.senders,
        commits: $0.commitVotes.senders)
    }
    return Status(
      view: view, isActive: isActive, lowWatermark: low, lastExecuted: lastExecuted,
      lacks: lacks, periods: periodsInVain, replica: id, by: signer)
  }

  /// Sends the missing messages to a replica that is behind.
  mutating func receive(_ status: Status, _ effects: inout [Effect]) -> RuleResult {
    let to = Principal.replica(status.replica)
    guard isOn(.statusHelps) else { return .kept(.statusHelps) }
    if status.view.epoch != view.epoch {
      let have = reconcileEpoch(status.view.epoch, of: to, &effects)
      return .accepted(.statusHelps, Values(.replica, status.replica.index, .have, have))
    }
    let before = effects.count
    if !settings.members.contains(status.replica), view.epoch > 0,
      !settings.restores(.noRecoveryAcrossEpochs)
    {
      // A former member needs no votes; it asks whether this one holds the state.
      if canServeEpoch { effects.append(.send(epoch, to: to)) }
      return .accepted(
        .statusHelps, Values(.replica, status.replica.index, .have, effects.count - before))
    }
    if status.view < view || (status.view == view && !status.isActive) {
      if settings.usesMACs { resendAcknowledgements(to: status.replica, &effects) }
      if isActive {
        if let newView { resend(.newView(newView), to: status.replica, &effects) }
        // The votes of the view that it has yet to enter go along: it keeps them until it has. Asking for
        // them only then could take longer than its patience with this view.
        resendVotes(to: status, lacking: [], &effects)
      } else if let own = renewedViewChange {
        effects.append(.send(own, to: to))
      }
    }
    // A stable checkpoint goes with its whole proof: the log below it is gone, and some of those that made
    // it stable may never speak again (§4.3).
    if stable.sequence > status.lowWatermark {
      for checkpoint in stable.checkpoints {
        if checkpoint.isSigned {
          effects.append(.send(.checkpoint(checkpoint), to: to))
        } else {
          resend(.checkpoint(checkpoint), to: status.replica, &effects)
        }
      }
    }
    for own in ownCheckpoints
    where own.sequence > max(status.lowWatermark, stable.sequence) {
      resend(.checkpoint(own.message), to: status.replica, &effects)
    }
    if isActive, status.isActive, status.view == view {
      resendVotes(to: status, lacking: status.lacks, &effects)
    }
    if settings.forwardsDecisions { forwardDecisions(to: status, &effects) }
    if (status.view > view && status.isActive) || status.lastExecuted > lastExecuted
      || status.lowWatermark > low
    {
      isBehind = true
    }
    return .accepted(
      .statusHelps,
      Values(.replica, status.replica.index, .have, effects.count - before))
  }

  /// Sends again what it lacks: the own votes first.
  ///
  /// If it has asked in vain before, everybody's, since those who voted then may be gone, or in
  /// another view; and the PRE-PREPARE of what has been executed here. All of it is signed by its
  /// authors, so it does not matter who sends it. With MACs it does: see ``resend(_:to:_:)``.
  private func resendVotes(
    to status: Status, lacking lacks: [MissingMessages], _ effects: inout [Effect]
  ) {
    let to: ReplicaID = status.replica
    let asksAgain = status.periods > 1
    for slot in log.slots {
      let lack = lacks.first { $0.sequence == slot.sequence }
      guard lack != nil || slot.sequence > status.lastExecuted else { continue }
      // What is undecided only its primary proposes.
      if isPrimary || (asksAgain && slot.sequence <= lastExecuted), lack?.hasPrePrepare != true,
        let held = slot.prePrepare, let batch = slot.batch
      {
        resend(.prePrepare(held, batch), to: to, &effects)
      }
      func isLacking(_ voter: ReplicaID, _ held: UInt16?) -> Bool {
        (voter == id || asksAgain) && (held ?? 0) & (1 << UInt16(voter.index)) == 0
      }
      for prepare in slot.prepares where isLacking(prepare.replica, lack?.prepares) {
        resend(.prepare(prepare), to: to, &effects)
      }
      for commit in slot.commits where isLacking(commit.replica, lack?.commits) {
        resend(.commit(commit), to: to, &effects)
      }
    }
  }

  /// Sends a logged message again; with MACs only its own, since the receiver rejects any other (§5.2).
  func resend(_ message: Message, to receiver: ReplicaID, _ effects: inout [Effect]) {
    guard !settings.usesMACs || message.author == .replica(id) else { return }
    effects.append(.send(renewed(message, for: receiver), to: .replica(receiver)))
  }

  /// Sends its own messages about everything that it has not executed.
  func resendUndecided(to receiver: ReplicaID, _ effects: inout [Effect]) {
    guard isActive else {
      if let own = renewedViewChange { effects.append(.send(own, to: .replica(receiver))) }
      if receiver == primary { resendAcknowledgements(to: receiver, &effects) }
      return
    }
    if let newView, mayLackNewView(receiver) { resend(.newView(newView), to: receiver, &effects) }
    for slot in log.slots where slot.sequence > lastExecuted {
      if let held = slot.prePrepare, let batch = slot.batch {
        resend(.prePrepare(held, batch), to: receiver, &effects)
      }
      for prepare in slot.prepares { resend(.prepare(prepare), to: receiver, &effects) }
      for commit in slot.commits { resend(.commit(commit), to: receiver, &effects) }
    }
  }

  /// Whether its view has work to do, has executed none, and has no vote from this backup.
  private func mayLackNewView(_ backup: ReplicaID) -> Bool {
    isSomethingMissing && lastExecutionView < view && !settings.restores(.recoveringOnlyByTimer)
      && !log.slots.contains { slot in slot.prepares.contains { $0.replica == backup } }
  }

  /// Starts again: every timer is gone, and what was kept for a later view; it says where it is, and goes
  /// on from there.
  mutating func restart(_ effects: inout [Effect]) {
    noteAsking()
    if settings.hasOptimisations {
      rollBack(&effects)
      optimisations.pendingReads.removeAll()
    }
    if settings.usesMACs {
      refreshKeys(&effects)
      noteOpenQuestion(to: settings.machines)
    }
    guard isMember else {
      resendToken = nil
      resumeServing()
      // Others may have made it a member meanwhile.
      effects.append(.broadcast(.status(status)))
      return
    }
    viewChangeTimer = nil
    resendToken = nil
    idleToken = nil
    future.removeAll()
    if !isActive, let own = renewedViewChange {
      effects.append(.broadcast(own))
      if reasonNotToStartTimer == nil {
        startTimer(
          .newView,
          .accepted(.newViewTimer, Values(.view, view.number, .duration, timeout.microseconds)),
          &effects)
      }
    }
    effects.append(.broadcast(.status(status)))
    if transfer != nil { fetchState(&effects) }
    if settings.usesMACs { fetchStartingCheckpoint(&effects) }
    if isActive { fetchMissingBatches(&effects) }
    startTimerIfNeeded(&effects)
    propose(&effects)
  }
}
