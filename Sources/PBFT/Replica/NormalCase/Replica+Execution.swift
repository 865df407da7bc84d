/// Execution in order and exactly once (§4.1, §4.2).
extension Replica {
  /// Executes every batch whose turn it is.
  mutating func execute(_ effects: inout [Effect]) {
    guard transfer.isNil else { return }
    var executedAny = false
    while true {
      // Executed when committed-local and all lower numbers have been executed (§4.2).
      let n = lastExecuted.next
      guard n > lastExecuted, n <= epochEnd, let place = log.find(n),
        log.slots[place].announced == .committed,
        let batch = log.slots[place].batch
      else {
        guard settings.forwardsDecisions, executeForwardedDecision(&effects) else { break }
        executedAny = true
        continue
      }
      lastExecuted = n
      executedAny = true
      // Stable storage: what was committed is on the disk before a reply tells of it.
      write(.durableExecuted, log.slots[place].committedRecord(in: settings), &effects)
      if settings.hasOptimisations {
        executeWithOptimisations(batch, at: n, wasForwarded: false, &effects)
      } else if !log.slots[place].isExecutedEarly {
        execute(batch, n, &effects)
      }
      followExecution(of: n, &effects)
    }
    if isOff(.executeInOrder) { executedAny = executeEarly(&effects) || executedAny }
    guard executedAny else { return }
    updateTimer(&effects)
    propose(&effects)
  }

  /// Takes a checkpoint or ends the epoch, if either is due after n.
  @inline(__always)
  mutating func followExecution(of n: SequenceNumber, _ effects: inout [Effect]) {
    // A checkpoint is produced when n is divisible by K (§4.3).
    if isCheckpoint(n) { takeCheckpoint(&effects) }
    if !pendingMembers.isNil { handOver(&effects) }
  }

  /// Executes a committed batch unless that was done tentatively, and keeps it for lagging replicas.
  mutating func executeWithOptimisations(
    _ batch: Batch, at n: SequenceNumber, wasForwarded: Bool, _ effects: inout [Effect]
  ) {
    if !confirmTentative(batch, at: n, &effects), log[n]?.isExecutedEarly != true {
      execute(batch, n, &effects)
    }
    if settings.forwardsDecisions {
      optimisations.executed.append(
        OptimisationState.ExecutedBatch(sequence: n, batch: batch, wasForwarded: wasForwarded))
    }
    trimOptimisations()
  }

  private mutating func execute(
    _ batch: Batch, _ n: SequenceNumber, _ effects: inout [Effect]
  ) {
    if settings.clockBound != nil { advanceTime(by: batch) }
    for index in batch.requests.indices {
      execute(batch.requests[index], n, index: index, &effects)
    }
    report(.phases, .executedBatch(n, batch.digest), &effects)
  }

  /// Without the rule of §4.2 what is committed-local is executed at once, whatever is missing below it.
  private mutating func executeEarly(_ effects: inout [Effect]) -> Bool {
    var executedAny = false
    for n in log.numbers where n > lastExecuted && n <= epochEnd {
      guard let place = log.find(n), log.slots[place].announced == .committed,
        !log.slots[place].isExecutedEarly, let batch = log.slots[place].batch
      else { continue }
      log.slots[place].isExecutedEarly = true
      executedAny = true
      execute(batch, n, &effects)
    }
    return executedAny
  }

  /// A committed-local batch waits while a lower number has not been executed (§4.2); this reports the wait once.
  @inline(__always)
  func reportGap(below n: SequenceNumber, _ effects: inout [Effect]) {
    guard n > lastExecuted, transfer.isNil, !isOff(.executeInOrder) else { return }
    report(
      .details,
      .held(.notYet(.executeInOrder, Values(.n, n.number, .executed, lastExecuted.number))),
      &effects)
  }

  @inline(__always)
  private mutating func execute(
    _ request: Request, _ n: SequenceNumber, index: Int, _ effects: inout [Effect]
  ) {
    guard let outcome = run(request, at: n, &effects) else { return postpone(request) }
    finish(request, n, index: index, outcome, hasReplied: false, &effects)
  }

  /// Reports a committed request's result and replies, unless a tentative reply has been sent.
  @inline(__always)
  mutating func finish(
    _ request: Request, _ n: SequenceNumber, index: Int,
    _ outcome: (result: String, isSkipped: Bool), hasReplied: Bool, _ effects: inout [Effect]
  ) {
    let (result, isSkipped): (String, Bool) = outcome
    report(
      isSkipped ? .details : .executions,
      .executed(n, index: index, request, result: result, skipped: isSkipped), &effects)
    if !isSkipped { (timeoutsInVain, lastExecutionView) = (0, view) }
    if hasReplied {
      // The stored reply is now the committed one, for a client that asks again.
    } else if settings.usesDigestReplies, !isSkipped {
      reply(.committed, to: request, result, mayDigest: true, &effects)
    } else if !isSkipped || state.replies[request.client]?.result(of: request.timestamp) != nil {
      reply(request.timestamp, to: request.client, result, &effects)
    }
    dropAnswered(request.client)
  }

  /// Runs a request, or finds its result in the last-reply table; nil where its turn has not come.
  mutating func run(
    _ request: Request, at n: SequenceNumber, _ effects: inout [Effect]
  ) -> (result: String, isSkipped: Bool)? {
    // A request at or below the last executed timestamp of its client is not run again: the stored reply
    // is sent (§4.1).
    if state.replies.hasExecuted(request), !isOff(.exactlyOnce),
      let last = state.replies[request.client]
    {
      return (last.result(of: request.timestamp) ?? last.result, true)
    }
    let last: Timestamp = state.replies.lastTimestamp(of: request.client) ?? Timestamp(0)
    if settings.outstanding > 1, !isTurn(of: request, after: last, &effects) { return nil }
    let operation: Operation = request.operation
    let result =
      if case .members(let change) = operation {
        self.change(change, by: request.client, at: n, &effects)
      } else {
        state.store.execute(operation)
      }
    let entry = ReplyTable.Entry(timestamp: request.timestamp, result: result)
    state.replies[request.client] =
      settings.outstanding == 1
      ? entry
      : (state.replies[request.client] ?? ReplyTable.Entry(timestamp: Timestamp(0), result: ""))
        .adding(
          request.timestamp, result, keeping: settings.outstanding, inOrder: settings.keepsOrder)
    return (result, false)
  }

  /// Drops each waiting request that the last-reply table has overtaken.
  @inline(__always)
  mutating func dropAnswered(_ client: ClientID) {
    guard let last = state.replies.lastTimestamp(of: client) else { return }
    if isOff(.requestNewest) || settings.outstanding > 1 {
      waiting.removeAll { [replies = state.replies] in
        $0.request.client == client && replies.hasExecuted($0.request)
      }
      return
    }
    // Of each client only the newest waits.
    guard let index = waiting.firstIndex(where: { $0.request.client == client }),
      waiting[index].request.timestamp <= last
    else { return }
    waiting.remove(at: index)
  }
}
