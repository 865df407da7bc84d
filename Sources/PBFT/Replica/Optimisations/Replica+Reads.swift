/// Read-only requests, which each replica answers from its own state (§5.1).
extension Replica {
  mutating func receive(_ read: ReadRequest, _ effects: inout [Effect]) -> RuleResult {
    let request: Request = read.request
    // Check that the operation really is read-only, instead of trusting the client (§5.1).
    guard settings.hasFastReads, request.operation.isReadOnly || isOff(.onlyReads) else {
      return .notReadOnly(request)
    }
    if let pendingRequest = pendingReads.first(where: { $0.request.client == request.client })?
      .request,
      pendingRequest.timestamp > request.timestamp
    {
      return .requestAlreadyQueued(request.timestamp, queued: pendingRequest.timestamp)
    }
    if let reason = reasonToDeferReads {
      optimisations.pendingReads.removeAll { $0.request.client == request.client }
      optimisations.pendingReads.append(read)
      return reason
    }
    answer(read, &effects)
    return .readAnswered(executed: lastExecuted)
  }

  /// The reason why this replica must defer read-only requests, or nil if it can answer them.
  public var reasonToDeferReads: RuleResult? {
    // Once a membership change has taken effect, this replica's state may be stale: the new members
    // may already have accepted writes without it.
    if let lastSequenceOfEpoch = pendingMembers?.since, lastExecuted >= lastSequenceOfEpoch,
      isOn(.noReadsAtChange)
    {
      return .readAwaitsReconfiguration(after: lastSequenceOfEpoch)
    }
    // A read-only request must be answered from committed state (§5.1), unless that rule is
    // disabled.
    if let tentativeExecution, isOn(.readCommitted) {
      return .readAwaitsCommit(of: tentativeExecution.sequence, executed: lastExecuted)
    }
    if let awaitedCheckpoint = transfer?.sequence
      ?? (lastExecuted < lowWatermark ? lowWatermark : nil)
    {
      return .readAwaitsState(at: awaitedCheckpoint, executed: lastExecuted)
    }
    guard isOn(.readAfterRollBack) else { return nil }
    // A client may have accepted a tentative result that this replica has since rolled back, so
    // wait until that sequence number is executed again.
    let requiredSequence: SequenceNumber = optimisations.minSequenceForReads
    if requiredSequence > tentativeExecution?.sequence ?? lastExecuted {
      return .readAwaitsReexecution(of: requiredSequence, executed: lastExecuted)
    }
    return isActive ? nil : .readAwaitsNewView(view)
  }

  mutating func answerPendingReads(_ effects: inout [Effect]) {
    let reads: [ReadRequest] = pendingReads
    guard !reads.isEmpty, !isMember || reasonToDeferReads == nil else { return }
    optimisations.pendingReads.removeAll()
    guard isMember else { return }
    for read in reads {
      processDeferred(.read(read), &effects) { replica, effects in
        replica.answer(read, &effects)
        return .readAnswered(executed: replica.lastExecuted)
      }
    }
  }

  private mutating func answer(_ read: ReadRequest, _ effects: inout [Effect]) {
    let request: Request = read.request
    var store: KeyValueStore = (optimisations.tentativeState ?? state).store
    let result: String = store.execute(request.operation)
    // A write disguised as a read-only request reaches this point only if the user has disabled the
    // rule `only-reads`.
    if !request.operation.isReadOnly {
      _ = state.store.execute(request.operation)
      optimisations.tentativeState?.store = store
    }
    let lastApplied: SequenceNumber = tentativeExecution?.sequence ?? lastExecuted
    effects.appendObservation(.answeredRead(request, result: result, after: lastApplied))
    reply(
      .read, to: request, result, mayDigest: !read.wantsFullReplies,
      version: lastWriteSequence(of: request.operation.key, after: lastApplied), &effects)
  }

  /// Returns the sequence number at which `key` was last written, as of sequence number `n`.
  ///
  /// The result is never below the last checkpoint. All replicas therefore compute the same value,
  /// even if some have discarded the batches before that checkpoint.
  private func lastWriteSequence(of key: String, after n: SequenceNumber) -> SequenceNumber {
    func writesKey(_ batch: Batch) -> Bool {
      (batch.clock != nil && key == Self.timeKey)
        || batch.requests.contains { !$0.operation.isReadOnly && $0.operation.key == key }
    }
    if let tentativeExecution, writesKey(tentativeExecution.batch) {
      return tentativeExecution.sequence
    }
    let lastCheckpoint: SequenceNumber = SequenceNumber(
      n.number - n.number % settings.checkpointInterval)
    return max(
      lastCheckpoint, optimisations.executedBatches.last { writesKey($0.batch) }?.sequence ?? .zero)
  }
}
