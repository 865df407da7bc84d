/// Checking MACs and replacing their keys (§5.2 of the PBFT paper; §5.2.2 of its 2002 journal
/// version).
extension Replica {
  /// Checks that a MAC-authenticated message came directly from its author and, if the author is a
  /// replica, uses the current key.
  ///
  /// Returns the reason for rejecting the message, or nil if it passes. A REQUEST is exempt from
  /// both checks.
  mutating func checkMACs(
    of message: Message, link: Principal, _ effects: inout [Effect]
  ) -> RuleResult? {
    guard !message.authenticator.isEmpty, isOn(.authentic), message.kind != .request else {
      return nil
    }
    // With MACs, only requests may be forwarded (§5.2). Reject other forwarded messages, because
    // the forwarder cannot check the MAC meant for this replica.
    if link != message.author, isOn(.ownWords) { return .forwardedWithMACs(by: link) }
    guard case .replica(let sender) = message.author,
      let keyNumber = message.authenticator.keyNumber(for: id)
    else { return nil }
    if isCurrent(key: keyNumber) {
      // Do not start the key-refresh timer for a STATUS. A key refresh can cause another STATUS, so
      // an idle cluster could keep refreshing its keys for ever.
      if message.kind != .status { startKeyTimer(&effects) }
      return nil
    }
    guard checksKey(of: message) else { return nil }
    // The sender used an outdated key, so send it the current one.
    effects.append(.send(newKeyMessage, to: .replica(sender)))
    // The message is about to be rejected, so this replica will need it retransmitted.
    isBehind = true
    recordDiscarded(message)
    if consumeStatusRetry(to: sender) { resend(.status(statusMessage), to: sender, &effects) }
    // If the epochs differ, one of the two replicas has missed a reconfiguration. Help that replica
    // catch up now, despite the outdated key, because no further STATUS may come. Doing so is safe,
    // because the proof of a reconfiguration is signed.
    if case .status(let status) = message, status.view.epoch != view.epoch {
      _ = sendEpochMessage(peerEpoch: status.view.epoch, to: message.author, &effects)
    }
    return .oldKey(keyNumber, from: sender, current: signer.currentKeyNumber)
  }

  /// Returns false for DATA, which is verified by its digest (TOCS 2002, §6.2.2).
  package func checksKey(of message: Message) -> Bool {
    message.kind != .data || settings.emulates(.rejectingDataWithOldKey)
  }

  /// Returns whether `key` is the number of the current MAC key; always true if the rule
  /// `.keyCurrent` is off.
  ///
  /// Older keys are rejected, since an attacker may have learnt them (TOCS 2002, §5.2.2).
  func isCurrent(key: Int) -> Bool { key == signer.currentKeyNumber || isOff(.keyCurrent) }

  private var newKeyMessage: Message {
    .newKey(NewKey(counter: keyCounter, replica: id, by: signer))
  }

  /// Schedules the next key refresh, if one is needed.
  ///
  /// Only the arrival of a message starts the timer, so an idle cluster stops refreshing its keys.
  private mutating func startKeyTimer(_ effects: inout [Effect]) {
    guard let period = settings.keyRefresh, keyRefreshState.value.timerToken == nil else { return }
    // If this replica was missing messages at the last key refresh, postpone the next refresh until
    // another request executes (not in the paper). Each refresh invalidates the messages in flight,
    // so on slow links repeated refreshes could prevent all progress.
    guard keyRefreshState.value.lastExecutedAtKeyRefresh != lastExecuted else { return }
    let token: Int = nextTimerToken()
    keyRefreshState.value.timerToken = token
    effects.append(.setTimer(.keyRefresh, token: token, after: period))
  }

  mutating func keyTimerFired(_ token: Int, _ effects: inout [Effect]) {
    guard settings.usesMACs,
      isCurrentTimer(token, running: keyRefreshState.value.timerToken)
    else { return effects.report(.staleTimer) }
    refreshKeys(&effects)
    // Ask again for missing messages, because answers that are still in flight use the old keys and
    // will be rejected.
    if isAwaitingRetransmission { effects.append(.broadcast(.status(statusMessage))) }
    if !settings.emulates(.recoveringOnlyByTimer) { fetchState(&effects) }
  }

  /// Whether the replica has asked for missing messages with a STATUS and is still waiting for
  /// them.
  ///
  /// A key change invalidates the answers in flight, so a waiting replica repeats its STATUS after
  /// each change.
  private var isAwaitingRetransmission: Bool {
    isMember && resendTimeoutsWithoutProgress > 0 && isMissingMessages
  }

  /// Chooses new MAC keys for incoming messages, and announces them in a signed NEW-KEY.
  mutating func refreshKeys(_ effects: inout [Effect]) {
    keyRefreshState.value.timerToken = nil
    if !settings.emulates(.refreshingKeysWhileStalled) {
      keyRefreshState.value.lastExecutedAtKeyRefresh = isMissingMessages ? lastExecuted : nil
    }
    signer.keyRefreshCount += 1
    effects.report(.keysRefreshed(to: signer.currentKeyNumber))
    effects.append(.broadcast(newKeyMessage))
  }

  mutating func receive(_ newKey: NewKey, _ effects: inout [Effect]) -> RuleResult {
    let sender: ReplicaID = newKey.replica
    var keyCountersByReplica: [Int] = keyRefreshState.value.newKeyCounters
    while keyCountersByReplica.count <= sender.index { keyCountersByReplica.append(0) }
    guard settings.usesMACs, sender != id, newKey.counter > keyCountersByReplica[sender.index]
    else {
      if newKey.counter == keyCountersByReplica[sender.index] {
        answerRepeatedNewKey(from: sender, &effects)
      }
      return .newKeyReceived(newKey, isRedundant: true)
    }
    keyCountersByReplica[sender.index] = newKey.counter
    keyRefreshState.value.newKeyCounters = keyCountersByReplica
    keyRefreshState.value.repeatedNewKeysAnswered.remove(sender)
    signer.useKey(newKey.counter, for: sender)
    // Messages in flight to `sender` use the old key and will be rejected, so resend those that it
    // still needs.
    if isMember, settings.members.contains(sender) { resendPendingMessages(to: sender, &effects) }
    if consumeStatusRetry(to: sender) || isAwaitingRetransmission {
      resend(.status(statusMessage), to: sender, &effects)
    }
    if !settings.emulates(.recoveringOnlyByTimer) { fetchState(onlyFrom: sender, &effects) }
    return .newKeyReceived(newKey, isRedundant: false)
  }

  /// Resends, once for each key, what the answer to the first NEW-KEY left out.
  ///
  /// A replica repeats its NEW-KEY when it rejects a message. That message may concern a step that
  /// this replica has already completed.
  private mutating func answerRepeatedNewKey(from peer: ReplicaID, _ effects: inout [Effect]) {
    guard settings.usesMACs, peer != id, !settings.emulates(.ignoringRepeatedNewKey),
      !keyRefreshState.value.repeatedNewKeysAnswered.contains(peer)
    else { return }
    keyRefreshState.value.repeatedNewKeysAnswered.insert(peer)
    if view.epoch > 0, hasEpochProofsAndState {
      effects.append(.send(epochMessage, to: .replica(peer)))
    }
    guard isMember else { return }
    if !isActive || !log.slots.contains(where: { $0.hasVote(from: peer, in: .commit) }) {
      if isActive, let newView { resend(.newView(newView), to: peer, &effects) }
      resendAcknowledgements(to: peer, &effects)
    }
    for slot in log.slots where isActive && slot.sequence <= lastExecuted {
      resendOwnMessages(
        in: slot, to: peer, onlyCommit: slot.hasVote(from: peer, in: .commit), &effects)
    }
    for checkpoint in ownCheckpoints { resend(.checkpoint(checkpoint.message), to: peer, &effects) }
    if !unconfirmedNewViews.isEmpty { resend(.status(statusMessage), to: peer, &effects) }
    if isActive { fetchMissingBatches(&effects) } else { sendNewView(&effects) }
  }

  /// Allows this replica to resend its STATUS once to each of `receivers`, in case a MAC key turns
  /// out to be outdated.
  mutating func allowStatusRetry(to receivers: [ReplicaID]) {
    guard settings.usesMACs, !settings.emulates(.recoveringOnlyByTimer) else { return }
    for receiver in receivers { keyRefreshState.value.pendingStatusRecipients.insert(receiver) }
  }

  /// Uses up the single STATUS retry allowed for `receiver`; returns false if no retry is
  /// available.
  private mutating func consumeStatusRetry(to receiver: ReplicaID) -> Bool {
    guard keyRefreshState.value.pendingStatusRecipients.contains(receiver) else { return false }
    keyRefreshState.value.pendingStatusRecipients.remove(receiver)
    return true
  }

  /// Returns a message that is ready to be resent to `receiver`.
  ///
  /// With MACs, the message gets a MAC under the receiver's current key. A signed CHECKPOINT is
  /// returned unchanged.
  func reauthenticated(_ message: Message, for receiver: ReplicaID) -> Message {
    guard settings.usesMACs else { return message }
    switch message {
    case .checkpoint(let checkpoint) where checkpoint.hasDigitalSignature: return message
    default: return message.altered(nil, by: signer.usingSingleMAC(for: receiver))
    }
  }

  /// This replica's own VIEW-CHANGE, ready to be resent.
  ///
  /// With MACs, it is authenticated for all replicas rather than for one recipient, because the new
  /// primary may pass it on in the NEW-VIEW.
  var viewChangeToResend: Message? {
    viewChanges.first { $0.replica == id }.map {
      .viewChange(settings.usesMACs ? $0.altered(nil, by: signer) : $0)
    }
  }
}
