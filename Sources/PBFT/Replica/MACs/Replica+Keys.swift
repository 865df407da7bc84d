/// Checking MACs and replacing their keys (§5.2; TOCS 2002, §5.2.2).
extension Replica {
  /// Checks that a MAC-authenticated message came directly from its author and uses the current
  /// key.
  ///
  /// Returns the reason for rejecting the message, or nil if it passes.
  mutating func checkMACs(
    of message: Message, link: Principal, _ effects: inout [Effect]
  ) -> RuleResult? {
    guard !message.authenticator.isEmpty, isOn(.authentic), message.kind != .request else {
      return nil
    }
    // Reject a forwarded message, because the forwarder cannot tell whether the MAC for this
    // replica is valid. Only requests may be relayed (§5.2).
    if link != message.author, isOn(.ownWords) {
      guard case .replica(let forwarder) = link else { return .refused(.ownWords) }
      return .refused(.ownWords, Values(.replica, forwarder.index))
    }
    guard case .replica(let sender) = message.author,
      let keyNumber = message.authenticator.keyNumber(for: id)
    else { return nil }
    if isCurrent(key: keyNumber) {
      // A STATUS (a retransmission request) does not start the key-refresh timer. Otherwise STATUS
      // messages and key refreshes could trigger each other for ever in an idle cluster.
      if message.kind != .status { startKeyTimer(&effects) }
      return nil
    }
    // The MAC uses an outdated key, so announce the current key to the sender again. Rejecting the
    // message may leave this replica behind.
    effects.append(.send(newKeyMessage, to: .replica(sender)))
    isBehind = true
    if clearPendingStatus(to: sender) { resend(.status(statusMessage), to: sender, &effects) }
    // Answer a STATUS from another membership epoch despite its outdated key, because the two
    // replicas may never exchange another STATUS. This is safe because reconfiguration proofs are
    // signed.
    if case .status(let status) = message, status.view.epoch != view.epoch {
      _ = reconcileEpoch(status.view.epoch, of: message.author, &effects)
    }
    return .refused(
      .keyCurrent, Values(.replica, sender.index, .have, keyNumber, .need, signer.currentKeyNumber))
  }

  /// Returns whether `key` is the number of the current MAC key.
  ///
  /// Older keys are rejected, since an attacker may have learnt them (TOCS 2002, §5.2.2).
  func isCurrent(key: Int) -> Bool { key == signer.currentKeyNumber || isOff(.keyCurrent) }

  private var newKeyMessage: Message {
    .newKey(NewKey(counter: keyCounter, replica: id, by: signer))
  }

  /// Starts the key-refresh timer unless it is running.
  ///
  /// The timer starts only when a received message uses the current key, so that an idle cluster
  /// has no timer running.
  private mutating func startKeyTimer(_ effects: inout [Effect]) {
    guard let period = settings.keyRefresh, keyRefreshState.value.timerToken == nil else { return }
    // A key change invalidates the messages in flight, so on slow links repeated changes could
    // prevent all progress. Wait for progress first (not in the paper).
    guard keyRefreshState.value.stalledAtSequence != lastExecuted else { return }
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
    if !settings.usesLegacy(.recoveringOnlyByTimer) { fetchState(&effects) }
  }

  /// Whether the replica has asked for missing messages with a STATUS and is still waiting for
  /// them.
  ///
  /// Such a replica asks again at each key change. Otherwise, frequent key changes could invalidate
  /// the answers to every STATUS.
  private var isAwaitingRetransmission: Bool {
    isMember && periodsWithoutProgress > 0 && isMissingMessages
  }

  /// Chooses new MAC keys for incoming messages, and announces them in a signed NEW-KEY.
  mutating func refreshKeys(_ effects: inout [Effect]) {
    keyRefreshState.value.timerToken = nil
    if !settings.usesLegacy(.refreshingKeysWhileStalled) {
      keyRefreshState.value.stalledAtSequence = isMissingMessages ? lastExecuted : nil
    }
    signer.keyCounter += 1
    effects.report(.accepted(.keyCurrent, Values(.need, signer.currentKeyNumber)))
    effects.append(.broadcast(newKeyMessage))
  }

  mutating func receive(_ newKey: NewKey, _ effects: inout [Effect]) -> RuleResult {
    let sender: ReplicaID = newKey.replica
    let values: Values = Values(
      .replica, sender.index, .have, newKey.counter % Authenticator.keyCount)
    var counters: [Int] = keyRefreshState.value.newKeyCounters
    while counters.count <= sender.index { counters.append(0) }
    guard settings.usesMACs, sender != id, newKey.counter > counters[sender.index] else {
      return .nothingNew(.keyCurrent, values)
    }
    counters[sender.index] = newKey.counter
    keyRefreshState.value.newKeyCounters = counters
    signer.useKey(newKey.counter, for: sender)
    // Resend the messages that are still needed, because the NEW-KEY's sender will reject any that
    // are in flight under its old key.
    if isMember, settings.members.contains(sender) { resendPendingMessages(to: sender, &effects) }
    if clearPendingStatus(to: sender) || isAwaitingRetransmission {
      resend(.status(statusMessage), to: sender, &effects)
    }
    if !settings.usesLegacy(.recoveringOnlyByTimer) { fetchState(onlyFrom: sender, &effects) }
    return .accepted(.keyCurrent, values)
  }

  /// Records which replicas were sent a STATUS (a retransmission request), so that it can be resent
  /// once if a MAC key turns out to be outdated.
  mutating func recordPendingStatus(to receivers: [ReplicaID]) {
    guard settings.usesMACs, !settings.usesLegacy(.recoveringOnlyByTimer) else { return }
    for receiver in receivers { keyRefreshState.value.pendingStatusReceivers.insert(receiver) }
  }

  /// Clears the record of a STATUS sent to `receiver`, and returns whether the caller should repeat
  /// that STATUS.
  private mutating func clearPendingStatus(to receiver: ReplicaID) -> Bool {
    guard keyRefreshState.value.pendingStatusReceivers.contains(receiver) else { return false }
    keyRefreshState.value.pendingStatusReceivers = ReplicaSet(
      keyRefreshState.value.pendingStatusReceivers.replicas.filter { $0 != receiver })
    return true
  }

  /// Returns one of this replica's own messages, ready to be resent to `receiver`.
  ///
  /// With MACs, the message gets a MAC under the receiver's current key.
  func reauthenticated(_ message: Message, for receiver: ReplicaID) -> Message {
    guard settings.usesMACs else { return message }
    switch message {
    case .checkpoint(let checkpoint) where checkpoint.isSigned: return message
    default: return message.altered(nil, by: signer.addressing(receiver))
    }
  }

  /// This replica's own VIEW-CHANGE, ready to be resent.
  ///
  /// The message keeps a MAC for every replica, because the new primary may include it in the
  /// NEW-VIEW.
  var viewChangeToResend: Message? {
    viewChanges.first { $0.replica == id }.map {
      .viewChange(settings.usesMACs ? $0.altered(nil, by: signer) : $0)
    }
  }
}
