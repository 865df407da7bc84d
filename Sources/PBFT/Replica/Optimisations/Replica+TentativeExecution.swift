/// Tentative execution (§5.1): a replica executes and replies once a request is prepared, and rolls
/// back on a view change.
extension Replica {
  /// The stored values including the tentative execution; nil if there is none.
  package var tentativeStore: KeyValueStore? {
    tentativeExecution == nil ? nil : optimisations.tentativeState?.store
  }

  /// Executes the next batch on a copy of the state, and sends tentative replies (§5.1).
  ///
  /// The batch must be prepared, unless that check is disabled. Nothing executes during a view
  /// change or a state transfer.
  mutating func executeTentatively(_ effects: inout [Effect]) {
    let n: SequenceNumber = lastExecuted.next
    guard isActive, transfer.isNil, n <= epochEnd, isOn(.executeInOrder),
      log.hasSlot(n), !log[at: n].isExecutedEarly,
      log[at: n].handledPhase >= (isOff(.tentativePrepared) ? .prePrepared : .prepared),
      tentativeExecution == nil, let batch = log[at: n].batch, allowsTentativeExecution(batch)
    else { return }
    let committedState: Snapshot = state
    if settings.maxClockDifference != nil { advanceTime(by: batch) }
    var outcomes: [TentativeExecution.RequestResult] = []
    for request in batch.requests {
      let outcome: ExecutionResult? = applyRequest(request, at: n, &effects)
      outcomes.append(
        TentativeExecution.RequestResult(
          request: request, result: outcome?.result, isSkipped: outcome?.isSkipped ?? false))
    }
    let execution: TentativeExecution = TentativeExecution(
      sequence: n, view: view, batch: batch, outcomes: outcomes)
    optimisations.tentativeExecution = execution
    optimisations.tentativeState = state
    optimisations.rolledBackExecution = nil
    state = committedState
    effects.appendObservation(.executedTentatively(execution))
    reportDetail(.executedTentatively(n), &effects)
    for outcome in outcomes where !outcome.isSkipped {
      guard let result = outcome.result else { continue }
      reply(.tentative, to: outcome.request, result, mayDigest: true, &effects)
    }
  }

  /// Returns whether a batch may execute tentatively.
  ///
  /// Reconfigurations may not, because they change more than the service state. Null requests may
  /// not, because no client waits for them.
  private func allowsTentativeExecution(_ batch: Batch) -> Bool {
    !batch.isNull
      && !batch.requests.contains { if case .members = $0.operation { true } else { false } }
  }

  /// Reports that the batch at `n` cannot execute tentatively yet, if a lower sequence number has
  /// still to execute (§5.1).
  func reportBlockedTentativeExecution(of n: SequenceNumber, _ effects: inout [Effect]) {
    guard n > lastExecuted.next else { return }
    reportDetail(.tentativeExecutionWaits(n, executed: lastExecuted), &effects)
  }

  /// Makes the tentative execution of `batch` at `n` permanent, now that the batch has committed.
  ///
  /// Returns false if `batch` was not executed tentatively at `n`. If a different batch was
  /// executed tentatively, that execution is rolled back.
  mutating func confirmTentativeExecution(
    _ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]
  ) -> Bool {
    guard let tentativeExecution, let tentativeState = optimisations.tentativeState,
      tentativeExecution.sequence == n,
      tentativeExecution.batch.digest == batch.digest
    else {
      rollBack(&effects)
      return false
    }
    state = tentativeState
    optimisations.tentativeExecution = nil
    optimisations.tentativeState = nil
    reportDetail(.tentativeExecutionCommitted(n), &effects)
    for (index, outcome) in tentativeExecution.outcomes.enumerated() {
      guard let result = outcome.result else {
        postpone(outcome.request)
        continue
      }
      finishExecution(outcome.request, n, index: index, (result, outcome.isSkipped), &effects)
      // A request that was skipped as a duplicate got no tentative reply, so reply to it now.
      if outcome.isSkipped { reply(to: outcome.request, with: (result, true), &effects) }
    }
    report(.phases, .executedBatch(n, batch.digest), &effects)
    return true
  }

  /// Undoes the tentative execution, for example when a view change starts.
  ///
  /// The paper reverts to a checkpoint (§5.1). Here the batch ran on a copy of the state, so
  /// discarding the copy is enough.
  mutating func rollBack(_ effects: inout [Effect]) {
    guard let tentativeExecution, let tentativeState = optimisations.tentativeState else { return }
    optimisations.tentativeExecution = nil
    optimisations.tentativeState = nil
    guard isOn(.rollBack) else {
      // With rollback disabled, the uncommitted changes become permanent.
      state = tentativeState
      return
    }
    optimisations.rolledBackExecution = tentativeExecution
    optimisations.minSequenceForReads = max(
      optimisations.minSequenceForReads, tentativeExecution.sequence)
    effects.appendObservation(.rolledBack(tentativeExecution))
    reportDetail(.rolledBack(tentativeExecution.sequence, of: tentativeExecution.view), &effects)
  }

  /// Resends the tentative reply to a retransmitted request, if the request has executed
  /// tentatively.
  ///
  /// The reply carries the full result rather than its digest.
  func repeatTentativeReply(to request: Request, _ effects: inout [Effect]) {
    let outcome: TentativeExecution.RequestResult? = tentativeExecution?.outcomes.first {
      $0.request.digest == request.digest && !$0.isSkipped
    }
    guard let result = outcome?.result else { return }
    reply(.tentative, to: request, result, mayDigest: false, &effects)
  }
}
