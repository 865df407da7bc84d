/// Executing committed requests in sequence order, each exactly once (§4.1, §4.2).
extension Replica {
  /// The result of a request, and whether it was skipped because it had been executed before.
  typealias ExecutionResult = (result: String, isSkipped: Bool)

  /// Executes the committed batches that are next in sequence order, unless a state transfer is in
  /// progress.
  mutating func execute(_ effects: inout [Effect]) {
    guard transfer.isNil else { return }
    var executedAny: Bool = false
    while executeNext(&effects)
      || (settings.forwardsDecisions && executeForwardedDecision(&effects))
    {
      executedAny = true
    }
    if isOff(.executeInOrder), executeOutOfOrder(&effects) { executedAny = true }
    guard executedAny else { return }
    updateViewChangeTimer(&effects)
    propose(&effects)
  }

  /// Executes the next batch in sequence order if it is committed-local (§4.2), and returns whether
  /// it did so.
  @inline(__always)
  private mutating func executeNext(_ effects: inout [Effect]) -> Bool {
    let n: SequenceNumber = lastExecuted.next
    guard let batch = committedBatch(at: n) else { return false }
    lastExecuted = n
    writeToDisk(.durableExecuted, log[at: n].committedRecord(in: settings), &effects)
    if settings.hasOptimisations {
      executeWithOptimisations(batch, at: n, wasForwarded: false, &effects)
    } else if !log[at: n].isExecutedEarly {
      execute(batch, at: n, &effects)
    }
    didExecute(n, &effects)
    return true
  }

  /// The batch at n, if it is committed-local and still to be executed.
  ///
  /// Returns nil if a pending reconfiguration takes effect before n.
  @inline(__always)
  func committedBatch(at n: SequenceNumber) -> Batch? {
    guard n > lastExecuted, n <= epochEnd, log.hasSlot(n) else { return nil }
    return log[at: n].handledPhase == .committed ? log[at: n].batch : nil
  }

  /// Takes a checkpoint or completes a pending reconfiguration, if either is due after executing n.
  @inline(__always)
  mutating func didExecute(_ n: SequenceNumber, _ effects: inout [Effect]) {
    // A checkpoint is normally due when n is divisible by K (§4.3).
    if isCheckpoint(n) { takeCheckpoint(&effects) }
    if !pendingMembers.isNil { completeReconfiguration(&effects) }
  }

  /// Executes each request of a batch and replies to its client (§4.2).
  ///
  /// A request that must wait for an earlier one from the same client is postponed. The null
  /// request is an empty batch.
  mutating func execute(_ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]) {
    if settings.maxClockDifference != nil { advanceTime(by: batch) }
    for (index, request) in batch.requests.enumerated() {
      guard let outcome = applyRequest(request, at: n, &effects) else {
        postpone(request)
        continue
      }
      finishExecution(request, n, index: index, outcome, &effects)
      reply(to: request, with: outcome, &effects)
    }
    report(.phases, .executedBatch(n, batch.digest), &effects)
  }

  /// Applies a request to the service state, unless it is a duplicate, and returns the outcome.
  ///
  /// Returns nil if the request must wait for an earlier one from the same client.
  mutating func applyRequest(_ request: Request, at n: SequenceNumber, _ effects: inout [Effect])
    -> ExecutionResult?
  {
    let (o, t, c) = (request.operation, request.timestamp, request.client)
    // Execute each request exactly once: skip a request that the last-reply table shows as executed
    // or superseded (§4.2).
    if isOn(.exactlyOnce), state.replies.hasExecuted(request), let lastReply = state.replies[c] {
      return (lastReply.result(of: t) ?? lastReply.result, isSkipped: true)
    }
    if settings.maxOutstanding > 1, !mayExecute(request, &effects) { return nil }
    let result: String =
      switch o {
      case .members(let membershipChange):
        executeReconfiguration(membershipChange, by: c, at: n, &effects)
      default: state.store.execute(o)
      }
    if settings.maxOutstanding > 1 {
      storeInReplyTable(result, for: request)
    } else {
      state.replies[c] = ReplyTable.Entry(timestamp: t, result: result)
    }
    return (result, isSkipped: false)
  }

  /// Reports that a request's execution is final, and removes the request from the waiting queue.
  @inline(__always)
  mutating func finishExecution(
    _ request: Request, _ n: SequenceNumber, index: Int, _ outcome: ExecutionResult,
    _ effects: inout [Effect]
  ) {
    let (result, isSkipped): ExecutionResult = outcome
    report(
      isSkipped ? .details : .executions,
      .executed(n, index: index, request, result: result, skipped: isSkipped), &effects)
    // Executing a new request resets the exponential back-off of the view-change timeout (§4.5.2).
    if !isSkipped { (consecutiveTimeouts, lastExecutionView) = (0, view) }
    dropAnsweredRequests(request.client)
  }

  /// Sends the reply to the client, unless the request is a duplicate whose result is no longer
  /// stored.
  @inline(__always)
  func reply(to request: Request, with outcome: ExecutionResult, _ effects: inout [Effect]) {
    let (t, c) = (request.timestamp, request.client)
    if settings.usesDigestReplies, !outcome.isSkipped {
      reply(.committed, to: request, outcome.result, mayDigest: true, &effects)
    } else if !outcome.isSkipped || state.replies[c]?.result(of: t) != nil {
      reply(t, to: c, outcome.result, &effects)
    }
  }

  /// Sends ⟨REPLY, v, t, c, i, r⟩ (§4.1).
  @inline(__always)
  func reply(
    _ timestamp: Timestamp, to client: ClientID, _ result: String, _ effects: inout [Effect]
  ) {
    let reply = Reply(
      view: view, timestamp: timestamp, client: client, replica: id, result: result, by: signer)
    effects.append(.send(.reply(reply), to: .client(client)))
  }

  /// Removes a client's executed and outdated requests from the waiting queue.
  @inline(__always)
  mutating func dropAnsweredRequests(_ client: ClientID) {
    guard let lastTimestamp = state.replies.lastTimestamp(of: client) else { return }
    if isOff(.requestNewest) || settings.maxOutstanding > 1 {
      waitingRequests.removeAll { [replies = state.replies] in
        $0.request.client == client && replies.hasExecuted($0.request)
      }
      return
    }
    // Only each client's newest request is queued, so there is at most one to remove.
    guard let index = waitingRequests.firstIndex(where: { $0.request.client == client }),
      waitingRequests[index].request.timestamp <= lastTimestamp
    else { return }
    waitingRequests.remove(at: index)
  }
}
