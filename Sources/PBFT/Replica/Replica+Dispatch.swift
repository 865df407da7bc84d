/// Passes each event to its handler; received messages are authenticated first.
extension Replica {
  /// Handles one event and appends the resulting effects in order.
  public mutating func step(_ event: Event, into effects: inout [Effect]) {
    switch event {
    case .receive(let message, let networkSender):
      let firstEffectIndex: Int = effects.count
      let result: RuleResult = receive(message, over: networkSender, into: &effects)
      return effects.insert(.observed(.judged(result)), at: firstEffectIndex)
    case .timer(.viewChange, let token): viewChangeTimerFired(token, &effects)
    case .timer(.resend, let token): resendTimerFired(token, &effects)
    case .timer(.idle, let token): idleTimerFired(token, &effects)
    case .timer(.keyRefresh, let token): keyTimerFired(token, &effects)
    case .timer(.rotate, let token): rotationTimerFired(token, &effects)
    case .timer(.retry, _): break
    case .restart: restart(&effects)
    case .reconnected(let peer, let isBidirectional):
      handleReconnection(peer, isBidirectional: isBidirectional, &effects)
    }
    finishEvent(&effects)
  }

  /// Handles one event and returns the resulting effects in order.
  public mutating func step(_ event: Event) -> [Effect] {
    var effects: [Effect] = []
    step(event, into: &effects)
    return effects
  }

  /// Handles a message, and returns whether it was accepted and why.
  ///
  /// Unlike `step`, this method does not append that result to `effects`.
  public mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult {
    if settings.maxClockDifference != nil { recordArrivalTime(of: message) }
    let result = receive(message, link: link, checksMACs: true, &effects)
    if result.mayBeEarly { keepIfEarly(message, link: link, rejectedBy: result.rule) }
    finishEvent(&effects)
    return result
  }

  /// Retries deferred work and updates the resend, idle and rotation timers; called at the end of
  /// every event.
  @inline(__always)
  mutating func finishEvent(_ effects: inout [Effect]) {
    if settings.hasOptimisations { retryDeferredWork(&effects) }
    if !epochState.pendingMembershipProofs.isEmpty { retryPostponedEpochProofs(&effects) }
    if !arrivalState.isEmpty {
      receiveEarlyMessages(&effects)
      fetchStateIfVotesMissed(&effects)
    }
    updateResendTimer(&effects)
    if settings.idleInterval != nil { updateIdleTimer(&effects) }
    if settings.rotationInterval != nil { updateRotationTimer(&effects) }
    // These two invariants must hold even if the user disables parts of the protocol, because the
    // event handlers rely on them.
    assert(lowWatermark == stableProof.sequence, "h is the last stable checkpoint")
    assert(enteredView <= view && view.epoch == settings.members.epoch)
  }

  /// Checks a message's sender and, if the check passes, calls the handler for the message's type.
  @inline(__always)
  private mutating func receive(
    _ message: Message, link: Principal, checksMACs: Bool, _ effects: inout [Effect]
  ) -> RuleResult {
    // Messages must be properly authenticated (§4.2).
    if !isVoteSignedByMember(message) || !isMember,
      let result = checkSender(of: message, link: link, checksMACs: checksMACs, &effects)
    {
      return result
    }
    switch message {
    case .request(let request): return receive(request, link: link, &effects)
    case .prePrepare(let prePrepare, let batch): return receive(prePrepare, batch, &effects)
    case .prepare(let prepare): return receive(prepare, &effects)
    case .commit(let commit): return receive(commit, &effects)
    case .checkpoint(let checkpoint): return receive(checkpoint, &effects)
    case .viewChange(let viewChange): return receive(viewChange, &effects)
    case .newView(let newView): return receive(newView, &effects)
    // The next eight message types are not in §4 of the paper. They are handled even during a view
    // change.
    case .status(let status): return receive(status, &effects)
    case .fetch(let fetch): return receive(fetch, &effects)
    case .data(let data): return receive(data, &effects)
    case .epoch(let epochMessage): return receive(epochMessage, &effects)
    case .read(let read): return receive(read, &effects)
    case .viewChangeAck(let ack): return receive(ack, &effects)
    case .newKey(let newKey): return receive(newKey, &effects)
    case .decided(let decidedMessage): return receive(decidedMessage, &effects)
    // Neither kind is meant for a PBFT replica: REPLYs are for clients, and `.benign` wraps the
    // messages of the crash-fault-tolerant protocols.
    case .reply, .benign: return .refused(.replyCurrent)
    }
  }

  /// Returns whether a message is a PRE-PREPARE, PREPARE or COMMIT signed by a cluster member.
  ///
  /// This quick test lets the most common messages skip `checkSender`. It returns false if the
  /// cluster uses MACs or has been reconfigured.
  @inline(__always)
  private func isVoteSignedByMember(_ message: Message) -> Bool {
    let (sender, signature): (ReplicaID, Signature)
    switch message {
    case .prePrepare(let prePrepare, _):
      (sender, signature) = (prePrepare.replica, prePrepare.signature)
    case .prepare(let vote): (sender, signature) = (vote.replica, vote.signature)
    case .commit(let vote): (sender, signature) = (vote.replica, vote.signature)
    default: return false
    }
    return signature.isSignedBy(sender) && settings.members.contains(sender) && hasInitialMembership
      && !settings.usesMACs
  }

  /// Checks a message's sender, authentication and membership epoch.
  ///
  /// Returns nil if the message may go to its handler, and otherwise the reason why not.
  @inline(never)
  private mutating func checkSender(
    of message: Message, link: Principal, checksMACs: Bool, _ effects: inout [Effect]
  ) -> RuleResult? {
    let membershipRejection: RuleResult? = checkMembership(ofSenderOf: message)
    // A message of a later epoch may count later, so it is authenticated even if its sender is not
    // a member yet.
    var rejection: RuleResult? =
      membershipRejection?.rule == .sameEpoch && laterEpoch(of: message) != nil
      ? nil : membershipRejection
    // Reject a message that was not authenticated by its claimed sender (§4).
    if rejection.isNil, !satisfies(.authentic, message.isAuthentic(for: id)) {
      rejection = .refused(.authentic)
    }
    if rejection.isNil, settings.usesMACs, checksMACs {
      rejection = checkMACs(of: message, link: link, &effects)
    }
    return checkEpoch(of: message, rejectedWith: rejection ?? membershipRejection, &effects)
  }

  /// Processes a message that the replica could not use when it arrived.
  ///
  /// Its MACs were checked on arrival, and the keys may have changed since.
  mutating func receiveBuffered(
    _ message: Message, link: Principal, _ effects: inout [Effect]
  ) {
    let checksMACs: Bool = settings.emulates(.recheckingKeysWhenProcessed)
    processDeferred(message, &effects) { replica, effects in
      let result: RuleResult = replica.receive(
        message, link: link, checksMACs: checksMACs, &effects)
      if result.mayBeEarly { replica.keepIfEarly(message, link: link, rejectedBy: result.rule) }
      return result
    }
  }

  /// Calls `handle` to process a buffered message, and reports the result in `effects`.
  ///
  /// The report is inserted ahead of any effects that `handle` adds.
  mutating func processDeferred(
    _ message: Message, _ effects: inout [Effect],
    by handle: (inout Replica, inout [Effect]) -> RuleResult
  ) {
    let firstEffectIndex: Int = effects.count
    let result: RuleResult = handle(&self, &effects)
    effects.insert(.observed(.judgedLater(message, result)), at: firstEffectIndex)
  }
}
