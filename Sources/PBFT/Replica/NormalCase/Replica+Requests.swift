/// Receiving requests, relaying them and assigning sequence numbers (§4.1, §4.2).
extension Replica {
  /// Handles ⟨REQUEST, o, t, c⟩, in which client c requests operation o (§4.1).
  mutating func receive(_ request: Request, link: Principal, _ effects: inout [Effect])
    -> RuleResult
  {
    let (t, c) = (request.timestamp, request.client)
    let isFromClient: Bool = if case .client = link { true } else { false }
    // Do not execute a request twice. Resend the reply instead, if the result is still stored.
    if isOn(.requestFresh), state.replies.hasExecuted(request), let lastReply = state.replies[c] {
      guard let result = lastReply.result(of: t) else {
        return .oldRequest(t, last: lastReply.timestamp)
      }
      reply(t, to: c, result, &effects)
      return .replyResent(t, last: lastReply.timestamp)
    }
    if settings.executesTentatively, isFromClient { repeatTentativeReply(to: request, &effects) }
    if settings.maxOutstanding > 1 {
      if isFromClient { askAgainIfBlocked(request) }
      if let result = checkTimestampRange(request, &effects) { return result }
    }
    if isOn(.requestNewest),
      let queuedRequest = waitingRequests.first(where: { haveSameQueueEntry($0.request, request) })?
        .request,
      queuedRequest.timestamp >= t
    {
      // If the client asks again, the primary may have missed the request.
      if queuedRequest.timestamp == t, isFromClient, isActive, !isPrimary {
        return relay(queuedRequest, &effects)
      }
      return .requestAlreadyQueued(t, queued: queuedRequest.timestamp)
    }
    guard isActive else { return keepForNewView(request, &effects) }
    enqueue(request, evenIfExecuted: isOff(.requestFresh))
    if isFetchingReproposals { fillInMissingBatches(&effects) }
    guard isPrimary else {
      // A backup relays the request to the primary (§4.1), and starts its timer if needed (§4.4).
      // A faulty replica may have sent it to this backup alone. Without `request-newest`, replicas
      // in different views would relay it back and forth.
      let relaysForReplicas: Bool =
        isOn(.requestNewest) && !settings.emulates(.relayingOnlyFromClients)
      let result: RuleResult =
        isFromClient || relaysForReplicas
        ? relay(request, &effects) : .requestNotRelayed(to: primary)
      startViewChangeTimerIfNeeded(&effects)
      return result
    }
    // The primary starts the three phases (§4.2).
    propose(&effects)
    startViewChangeTimerIfNeeded(&effects)
    if viewChangeTimer.isNil { reportDetail(.primaryHasNoTimer(on: request), &effects) }
    return proposalStatus(of: request)
  }

  /// Queues a request that arrives during a view change, so that the new view can handle it (not in
  /// the paper).
  private mutating func keepForNewView(_ request: Request, _ effects: inout [Effect]) -> RuleResult
  {
    let v: View = view
    guard isOn(.requestDuringViewChange) else { return .requestDropped(changingTo: v) }
    enqueue(request, evenIfExecuted: isOff(.requestFresh))
    if settings.usesMACs, mustRepropose(request) { sendNewView(&effects) }
    return .requestBuffered(changingTo: v)
  }

  /// Adds a request to the waiting queue, unless it is outdated or already there.
  ///
  /// By default the queue holds one request per client, so a newer request replaces an older one.
  mutating func enqueue(_ request: Request, evenIfExecuted: Bool = false) {
    if state.replies.hasExecuted(request), !evenIfExecuted { return }
    if hasTimestampBelowOne(request) { return }
    if isOff(.requestNewest) {
      if waitingRequests.contains(where: { $0.request == request }) { return }
    } else if let index = waitingRequests.firstIndex(where: {
      haveSameQueueEntry($0.request, request)
    }
    ) {
      guard waitingRequests[index].request.timestamp < request.timestamp else { return }
      waitingRequests.remove(at: index)
    }
    waitingRequests.append(WaitingRequest(request: request, isAssigned: false))
  }

  /// Passes a request on to the primary (§4.1).
  @discardableResult
  func relay(_ request: Request, _ effects: inout [Effect]) -> RuleResult {
    guard isOn(.relayRequest) else { return .requestNotRelayed(to: primary) }
    effects.append(.send(.request(request), to: .replica(primary)))
    return .requestRelayed(to: primary)
  }

  /// The primary assigns sequence numbers to the waiting requests, as far as flow control allows (§4.2).
  mutating func propose(_ effects: inout [Effect]) {
    // The primary proposes nothing during a state transfer (not in the paper).
    guard isActive, isPrimary, transfer.isNil, isOn(.requestAtPrimary) else { return }
    // Wait for re-proposed batches that are still being fetched, because they may already contain
    // the waiting requests.
    guard !waitingRequests.isEmpty || mustProposeNullRequests, !isFetchingReproposals else {
      return
    }
    while mayAssign(nextSequence), let batch = takeNextBatch() ?? nullRequestToFillEpoch(&effects) {
      assign(nextSequence, to: batch, &effects)
    }
  }

  /// Builds a batch from the oldest requests that are ready for a sequence number, or returns nil
  /// if there are none.
  private mutating func takeNextBatch() -> Batch? {
    var requests: [Request] = []
    for index in waitingRequests.indices where !waitingRequests[index].isAssigned {
      guard settings.maxOutstanding == 1 || mayPropose(waitingRequests[index].request) else {
        continue
      }
      waitingRequests[index].isAssigned = true
      requests.append(waitingRequests[index].request)
      if requests.count == settings.batchSize { break }
    }
    return requests.isEmpty ? nil : Batch(requests, clock: clockToPropose)
  }

  @inline(__always)
  package var nextSequence: SequenceNumber { max(lastAssigned, lowWatermark).next }

  /// Returns whether the primary may assign sequence number `n`.
  ///
  /// Normally `n` must not exceed the high watermark H, and may be at most `assignAhead` above the
  /// last executed sequence number. The settings can disable these limits.
  @inline(__always)
  package func mayAssign(_ n: SequenceNumber) -> Bool {
    // Sequence numbers saturate at `Int.max`. Without the check `n > lastAssigned`, that number
    // could be assigned twice.
    guard n > lastAssigned, n <= epochEnd else { return false }
    if isOff(.flowControl) { return true }
    return n <= lastExecuted + settings.assignAhead
      && (settings.ignoresHighWatermark || n <= highWatermark)
  }

  /// The primary multicasts ⟨⟨PRE-PREPARE, v, n, d⟩, m⟩ and appends it to its log (§4.2).
  mutating func assign(_ n: SequenceNumber, to batch: Batch, _ effects: inout [Effect]) {
    assert(n > lastAssigned && n > lowWatermark, "a sequence number is assigned once in a view")
    lastAssigned = n
    idleTimerToken = nil
    reportDetail(
      .sequenceNumberAssigned(
        n, low: lowWatermark, high: highWatermark, interval: settings.checkpointInterval),
      &effects)
    let prePrepare = PrePrepare(
      view: view, sequence: n, digest: batch.digest, replica: id, by: signer)
    log.addSlotIfMissing(n)
    log[at: n].accept(prePrepare, in: settings)
    log[at: n].add(batch)
    if settings.usesMACs { recordPrePrepared(prePrepare) }
    writeToDisk(.durablePrePrepared, .prePrepared(prePrepare, batch), &effects)
    effects.append(.broadcast(.prePrepare(prePrepare, batch)))
    advancePhase(of: n, &effects)
  }
}
