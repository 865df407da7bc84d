public import PBFT

/// The normal case: the primary orders requests, the backups acknowledge them, and the primary
/// announces the commits (VR Revisited §4.1).
extension ViewstampedReplica {
  /// The reason why this replica ignores client requests, or nil if it handles them.
  ///
  /// A replica ignores requests while it is recovering (VR Revisited §4.3).
  var reasonToIgnoreRequests: RuleResult? {
    status == .recovering ? .refused(.recoveringSilent, Values(.replica, id.index)) : nil
  }

  var knownLeader: ReplicaID? { status == .normal ? primary : nil }

  /// Returns whether the unexecuted part of the log holds this request, or a later request from the
  /// same client.
  ///
  /// If a view change drops the request from the log, the result becomes false, so the request can
  /// be proposed again.
  func isAlreadyProposed(_ request: Request) -> Bool {
    entries.dropFirst(executed.number).contains { $0.containsOrSupersedes(request) }
  }

  /// Appends a request to the primary's log, broadcasts its PREPARE and returns its sequence number
  /// (VR Revisited §4.1).
  mutating func propose(_ request: Request, _ effects: inout [Effect]) -> SequenceNumber {
    let batch = Batch([request])
    append(batch, &effects)
    broadcastPrepare(batch, at: logEnd, &effects)
    // With the `majority` rule disabled, the primary may need no acknowledgement to commit.
    if requiredAcknowledgements == 0 { commit(&effects) }
    return logEnd
  }

  /// Broadcasts a PREPARE, which also announces the primary's last executed sequence number.
  mutating func broadcastPrepare(_ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]) {
    lastAnnouncedCommit = executed
    effects.append(.broadcast(makeMessage(.prepare(batch, n, committed: executed))))
  }

  mutating func append(_ batch: Batch, _ effects: inout [Effect]) {
    entries.append(batch)
    // The entry is written to disk before any message about it is sent.
    effects.append(
      .write(.benign(.entry(AcceptedEntry(logEnd, view, batch, isChosen: false)))))
    executor.report(
      .logged, view, logEnd, batch, .accepted(.logInOrder, Values(.n, logEnd.number)), &effects)
  }

  // MARK: Backups

  /// Handles a PREPARE.
  ///
  /// A backup in the message's view appends and acknowledges the batch. If earlier entries are
  /// missing, it requests them instead, and buffers the batch if there is room.
  mutating func handlePrepare(
    _ batch: Batch, at n: SequenceNumber, _ committed: SequenceNumber,
    _ message: CrashTolerantMessage,
    _ effects: inout [Effect]
  ) -> RuleResult {
    // Once a replica has left a view, it acknowledges no more PREPAREs of that view, unless the
    // rule `view-changing-silent` is disabled (VR Revisited §4.1, §8.1).
    let acceptsLatePrepare =
      status == .viewChange && message.view == lastNormalView && isOff(.viewChangingSilent)
    guard acceptsLatePrepare || isInActiveView(message) else {
      return handleViewMismatch(message, committed, &effects)
    }
    guard !isLeader || acceptsLatePrepare else {
      return .refused(.notFromPrimary, comparedViewNumbers(message))
    }
    let traceDetails = Values(.n, n.number, .executed, executed.number, .have, logEnd.number)
    if n > logEnd.next {
      // Acknowledgements are cumulative, so entry n is appended only after entry n - 1 (VR
      // Revisited §4.1).
      if !bufferedPrepares.contains(where: { $0.sequence == n }),
        bufferedPrepares.count < Self.maxBufferedPrepares
      {
        bufferedPrepares.append(BufferedPrepare(sequence: n, batch: batch))
      }
      if isOff(.logInOrder) {
        effects.append(
          .send(makeResponse(.prepareOk(n), to: message), to: .replica(message.replica)))
      }
      requestState(view, after: logEnd, &effects)
      return .kept(.logInOrder, traceDetails)
    }
    let isNew = n == logEnd.next
    if isNew {
      append(batch, &effects)
      while let index = bufferedPrepares.firstIndex(where: { $0.sequence == logEnd.next }) {
        append(bufferedPrepares.remove(at: index).batch, &effects)
      }
      discardObsoletePrepares()
    }
    effects.append(
      .send(makeResponse(.prepareOk(logEnd), to: message), to: .replica(message.replica)))
    executeCommitted(committed, &effects)
    return isNew ? .accepted(.logInOrder, traceDetails) : .nothingNew(.logInOrder, traceDetails)
  }

  /// Discards the buffered PREPAREs whose sequence numbers are already in the log.
  mutating func discardObsoletePrepares() {
    let lastLogged = logEnd
    bufferedPrepares.removeAll { $0.sequence <= lastLogged }
  }

  /// The maximum number of out-of-order PREPAREs that a replica buffers.
  private static var maxBufferedPrepares: Int { 64 }

  /// Returns a response that carries the view of `message` rather than the replica's current view.
  private func makeResponse(
    _ content: CrashTolerantMessage.Content, to message: CrashTolerantMessage
  )
    -> Message
  {
    executor.message(content, in: message.view)
  }

  /// Handles a COMMIT.
  ///
  /// A backup trusts the primary's commit number and counts no votes (VR Revisited §4.1).
  mutating func handleCommit(
    _ committed: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard isInActiveView(message), !isLeader else {
      return handleViewMismatch(message, committed, &effects)
    }
    let traceDetails = Values(.n, committed.number, .executed, executed.number)
    if committed > logEnd { requestState(view, after: logEnd, &effects) }
    guard committed > executed else { return .nothingNew(.commitTold, traceDetails) }
    executeCommitted(committed, &effects)
    return .accepted(.commitTold, traceDetails)
  }

  func isInActiveView(_ message: CrashTolerantMessage) -> Bool {
    message.view == view && status == .normal
  }

  /// Handles a PREPARE or COMMIT from a view that is not active at this replica, and requests state
  /// if the sender is ahead.
  private mutating func handleViewMismatch(
    _ message: CrashTolerantMessage, _ committed: SequenceNumber, _ effects: inout [Effect]
  ) -> RuleResult {
    if message.view < view {
      return .refused(
        status == .viewChange ? .viewChangingSilent : .sameView, comparedViewNumbers(message))
    }
    guard message.view > view || status == .viewChange else {
      return .refused(.sameView, comparedViewNumbers(message))
    }
    // This replica has missed the START-VIEW, so it requests the log instead (VR Revisited §5.2).
    requestState(message.view, after: executed, &effects)
    return .kept(.sameView, comparedViewNumbers(message))
  }

  /// Executes the log entries up to `committed`, or to the end of the log if that comes first.
  mutating func executeCommitted(_ committed: SequenceNumber, _ effects: inout [Effect]) {
    while executed < min(committed, logEnd) {
      let n = executed.next
      execute(n, .accepted(.commitTold, Values(.n, n.number, .executed, executed.number)), &effects)
    }
  }

  private mutating func execute(
    _ n: SequenceNumber, _ result: RuleResult, _ effects: inout [Effect]
  ) {
    let batch = entries[n.number - 1]
    executor.report(.committed, view, n, batch, result, &effects)
    executor.execute(batch, in: view, isLeader: isLeader, &effects)
    consecutiveViewChanges = 0
    commitResendCount = 0
  }

  // MARK: Counting acknowledgements at the primary

  /// Handles a PREPARE-OK, which acknowledges all log entries up to n.
  mutating func handlePrepareOk(
    _ n: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard isLeader, message.view == view || isOff(.prepareOkCounts) else {
      return .refused(
        .prepareOkCounts,
        Values(
          .view, message.view.number, .ownView, view.number, .replica, message.replica.index))
    }
    let previouslyAcknowledged = highestAcknowledged[message.replica.index]
    highestAcknowledged[message.replica.index] = max(previouslyAcknowledged, n)
    let acknowledgingBackupCount = acknowledgementCount(for: n)
    let traceDetails = Values(
      .have, acknowledgingBackupCount, .need, requiredAcknowledgements, .n, n.number)
    guard n > executed else {
      // A backup that repeats an acknowledgement may have missed the commit, so send it a COMMIT.
      if n <= previouslyAcknowledged { send(.commit(executed), to: message.replica, &effects) }
      return .nothingNew(.prepareOkCounts, traceDetails)
    }
    commit(&effects)
    return .accepted(.prepareOkCounts, traceDetails)
  }

  /// Returns the number of backups that have acknowledged all entries up to n.
  public func acknowledgementCount(for n: SequenceNumber) -> Int {
    highestAcknowledged.indices.count { $0 != id.index && highestAcknowledged[$0] >= n }
  }

  /// The number of backups that form a quorum together with the primary.
  var requiredAcknowledgements: Int { settings.voteThresholds.prepares }

  /// Commits and executes each entry that enough backups have acknowledged (VR Revisited §4.1).
  mutating func commit(_ effects: inout [Effect]) {
    while executed < logEnd {
      let n = executed.next
      let acknowledgingBackupCount = acknowledgementCount(for: n)
      guard acknowledgingBackupCount >= requiredAcknowledgements else { return }
      execute(
        n,
        .accepted(
          .committedByMajority,
          Values(.have, acknowledgingBackupCount, .need, requiredAcknowledgements, .n, n.number)),
        &effects)
    }
  }
}
