internal import PBFT

/// Checks the invariants of any replicated service, whatever its protocol: one execution order,
/// equal states, and correct results for clients.
///
/// It considers correct replicas only; see ``FaultIntervals``.
struct ServiceInvariantChecker: Equatable, Sendable {
  /// The number of replicas, including spare ones that are not members of the cluster.
  private let totalReplicaCount: Int
  /// For each sequence number, the batches that replicas executed and the digests of their
  /// checkpoints.
  private(set) var executionRecords: SequenceTable<ExecutionRecord>
  /// The requests of each client and their executions, by client index.
  var requestLogs: [ClientRequestLog]
  /// A bit mask of the clients that have ever been faulty.
  private(set) var faultyClientMask: UInt64 = 0
  private(set) var faultIntervals: FaultIntervals
  private(set) var violations: [Violation] = []
  /// The subjects of `violations`, of which a run with a disabled rule can have thousands.
  private var reportedSubjects: Set<ViolationSubject> = []

  private struct ViolationSubject: Hashable {
    let invariant: Invariant
    let sequence: SequenceNumber
    let request: RequestName?
  }

  /// The results that replicas have sent for tentative executions and read-only requests; nil if
  /// both optimisations are off.
  var uncommittedResults: UncommittedResults?

  /// Whether the checker treats a request without its client's signature as forged.
  ///
  /// This is false for crash-tolerant protocols, which trust a request's client ID. It is also
  /// false if requests use MACs, because a replica may accept a request with an invalid MAC when
  /// other replicas vouch for it.
  let needsSignatures: Bool

  init(settings: Settings, clients: Int, discardsOldRecords: Bool) {
    totalReplicaCount = settings.machineCount
    needsSignatures = settings.protocol.signsMessages && !settings.requestsUseMACs
    requestLogs = Array(
      repeating: ClientRequestLog(comparesDigests: settings.requestsUseMACs), count: clients)
    if settings.executesTentatively || settings.hasFastReads {
      uncommittedResults = UncommittedResults(clients: clients)
    }
    executionRecords = SequenceTable(discardsOldRecords: discardsOldRecords)
    faultIntervals = FaultIntervals(replicas: totalReplicaCount)
  }

  /// A bit mask of the replicas that have ever been Byzantine.
  var faultyMask: UInt16 {
    @inline(__always) get { faultIntervals.byzantineMask }
  }

  func isFaulty(_ replica: ReplicaID) -> Bool { faultyMask & (1 << UInt16(replica.index)) != 0 }

  mutating func recordCrash(of replica: ReplicaID, at now: Instant) {
    faultIntervals.crash(replica, at: now)
  }
  mutating func recordRestart(of replica: ReplicaID, at now: Instant) {
    faultIntervals.restart(replica, at: now)
  }

  /// A bit mask of the replicas that have lost their stable storage, and so may contradict their
  /// earlier messages.
  private(set) var lostStorageMask: UInt16 = 0

  /// Marks a replica as Byzantine, because it misbehaves or has lost its stable storage and may
  /// contradict itself.
  mutating func markFaulty(_ replica: ReplicaID, at now: Instant, hasAmnesia: Bool = false) {
    if hasAmnesia { lostStorageMask |= 1 << UInt16(replica.index) }
    faultIntervals.markByzantine(replica, at: now)
  }

  /// Marks a client as faulty.
  ///
  /// The checker then ignores the results that the client accepts, and treats every request signed
  /// by the client as genuine.
  mutating func markFaulty(_ client: ClientID) { faultyClientMask |= 1 << UInt64(client.index) }

  func isFaulty(_ client: ClientID) -> Bool { faultyClientMask & (1 << UInt64(client.index)) != 0 }

  /// Allows the checker to discard its records up to sequence number n.
  mutating func discardRecords(upTo n: Int) {
    let previousCutoff = executionRecords.discardedUpTo
    executionRecords.allowDiscarding(upTo: n)
    guard executionRecords.discardedUpTo > previousCutoff else { return }
    for index in requestLogs.indices {
      requestLogs[index].discardEntries(upTo: executionRecords.discardedUpTo)
    }
  }

  /// Records that a replica executed a batch, and checks that all correct replicas agree on it.
  mutating func recordBatchExecution(
    _ n: SequenceNumber, _ digest: Digest, _ replica: ReplicaID
  ) -> [Violation] {
    let replicaBit = UInt16(1) << UInt16(replica.index)
    guard let position = executionRecords.position(of: n.number) else { return [] }
    let conflictingExecutions = executionRecords[position].addExecution(digest, by: replicaBit)
    guard faultyMask & replicaBit == 0,
      !conflictingExecutions.isEmpty || hasUncommittedAcceptedResults
    else { return [] }
    var newViolations: [Violation] = []
    for conflictingExecution in conflictingExecutions {
      if let disagreeingReplica = replicas(conflictingExecution.replicaMask & ~faultyMask).first {
        report(
          Violation(
            .agreement, n, View(0),
            [.init(replica, digest), .init(disagreeingReplica, conflictingExecution.digest)]),
          &newViolations)
      }
    }
    reportLostTentativeResults(&newViolations)
    return newViolations
  }

  /// Whether a client has accepted a result that has not committed yet.
  private var hasUncommittedAcceptedResults: Bool {
    @inline(__always) get { uncommittedResults?.requestsAwaitingCommit.isEmpty == false }
  }

  /// Records a correct replica's checkpoint, and checks that it equals those of the other correct
  /// replicas (§4.3).
  mutating func recordCheckpoint(
    _ n: SequenceNumber, _ digest: Digest, _ replica: ReplicaID
  ) -> [Violation] {
    guard !isFaulty(replica), let position = executionRecords.position(of: n.number) else {
      return []
    }
    let conflictingCheckpoints = executionRecords[position].addCheckpoint(
      digest, by: UInt16(1) << UInt16(replica.index))
    var newViolations: [Violation] = []
    for conflictingCheckpoint in conflictingCheckpoints {
      if let disagreeingReplica = replicas(conflictingCheckpoint.replicaMask & ~faultyMask).first {
        report(
          Violation(
            .checkpointsEqual, n, View(0),
            [.init(disagreeingReplica, conflictingCheckpoint.digest), .init(replica, digest)]),
          &newViolations)
      }
    }
    return newViolations
  }

  /// Records a violation, unless one with the same invariant, sequence number and request is
  /// already recorded.
  mutating func report(_ violation: Violation, _ newViolations: inout [Violation]) {
    let subject: ViolationSubject = ViolationSubject(
      invariant: violation.invariant, sequence: violation.sequence, request: violation.request)
    guard reportedSubjects.insert(subject).inserted else { return }
    violations.append(violation)
    newViolations.append(violation)
  }

  /// Labels a recorded violation with the view in which it was detected, and returns the labelled
  /// violation.
  ///
  /// This applies to violations that are not tied to a view, such as differing checkpoints. Others
  /// are returned unchanged.
  mutating func assignView(to violation: Violation, detectedIn view: View) -> Violation {
    guard violation.isViewIndependent, let index = violations.lastIndex(of: violation)
    else {
      return violation
    }
    violations[index].view = view
    return violations[index]
  }

  func replicas(_ mask: UInt16) -> [ReplicaID] {
    (0..<totalReplicaCount).filter { mask & (1 << UInt16($0)) != 0 }.map { ReplicaID($0) }
  }
}

/// The invariants on client requests and their results.
extension ServiceInvariantChecker {
  /// Records that a client has sent a request.
  mutating func recordRequest(_ request: Request) {
    requestLogs[request.client.index].recordRequest(request)
    uncommittedResults?.recordRequest(request)
  }

  /// Records that a replica executed a request, and returns any violations.
  ///
  /// It is not called for a request that the replica skipped as already executed.
  mutating func recordRequestExecution(
    _ n: SequenceNumber, _ index: Int, _ request: Request, _ result: String, _ replica: ReplicaID
  ) -> [Violation] {
    let replicaBit = UInt16(1) << UInt16(replica.index)
    let isReplicaCorrect = faultyMask & replicaBit == 0
    let clientIndex = request.client.index
    var newViolations: [Violation] = []
    guard clientIndex < requestLogs.count else {
      if isReplicaCorrect {
        report(forgedRequestViolation(n, request, replica, result), &newViolations)
      }
      return newViolations
    }
    if isReplicaCorrect, hasUncommittedAcceptedResults {
      checkAcceptedResult(
        of: request, against: .init(replica, request.digest, result: result, at: n), &newViolations)
    }
    guard
      let position = requestLogs[clientIndex].recordExecution(
        request, n, index, result, replicaBit),
      isReplicaCorrect
    else {
      return newViolations
    }
    // A request signed by a faulty client counts as sent by that client, no matter how it reached
    // the replica.
    if !requestLogs[clientIndex].entries[position].wasSentByClient,
      needsSignatures
        ? !request.isFromClaimedSender || !isFaulty(request.client)
        : !mayHaveBeenSent(request, clientIndex)
    {
      report(forgedRequestViolation(n, request, replica, result), &newViolations)
    }
    guard requestLogs[clientIndex].hasInconsistentExecution else { return newViolations }
    for otherPosition in requestLogs[clientIndex].positions(of: request.timestamp)
    where otherPosition != position {
      compareExecutions(clientIndex, position, otherPosition, replica, &newViolations)
    }
    return newViolations
  }

  /// Returns whether the named client could have sent this request.
  ///
  /// A faulty client could have sent anything. A correct client must have sent a request with the
  /// same digest; the MACs may differ.
  private func mayHaveBeenSent(_ request: Request, _ clientIndex: Int) -> Bool {
    isFaulty(request.client)
      || requestLogs[clientIndex].positions(of: request.timestamp).contains { position in
        let entry = requestLogs[clientIndex].entries[position]
        return entry.wasSentByClient && entry.request.digest == request.digest
      }
  }

  /// Compares two executions of a request, and reports a repeated execution or differing results.
  @inline(__always)
  private mutating func compareExecutions(
    _ clientIndex: Int, _ position: Int, _ otherPosition: Int, _ replica: ReplicaID,
    _ newViolations: inout [Violation]
  ) {
    guard requestLogs[clientIndex].entries[otherPosition].sequence > .zero,
      requestLogs[clientIndex].areSame(
        requestLogs[clientIndex].entries[otherPosition].request,
        requestLogs[clientIndex].entries[position].request)
    else { return }
    let (currentEntry, earlierEntry) = (
      requestLogs[clientIndex].entries[position], requestLogs[clientIndex].entries[otherPosition]
    )
    let replicaBit = UInt16(1) << UInt16(replica.index)
    func witness(_ replica: ReplicaID, _ entry: ClientRequestLog.Entry) -> Violation.Witness {
      .init(replica, entry.request.digest, result: entry.result, at: entry.sequence)
    }
    // A replica must not execute the same request twice (§4.1).
    if earlierEntry.executedByMask & replicaBit != 0,
      earlierEntry.sequence != currentEntry.sequence
        || earlierEntry.indexInBatch != currentEntry.indexInBatch
    {
      report(
        Violation(
          .exactlyOnce, currentEntry.sequence, View(0),
          [witness(replica, earlierEntry), witness(replica, currentEntry)],
          request: RequestName(currentEntry.request)), &newViolations)
    }
    // Replicas are deterministic and start in the same state, so the same order must give the same
    // results (§4).
    if earlierEntry.result != currentEntry.result,
      let disagreeingReplica = replicas(earlierEntry.executedByMask & ~faultyMask).first
    {
      report(
        Violation(
          .oneResult, currentEntry.sequence, View(0),
          [witness(disagreeingReplica, earlierEntry), witness(replica, currentEntry)],
          request: RequestName(currentEntry.request)), &newViolations)
    }
  }

  private func forgedRequestViolation(
    _ n: SequenceNumber, _ request: Request, _ replica: ReplicaID, _ result: String
  ) -> Violation {
    Violation(
      .onlyRequested, n, View(0), [.init(replica, request.digest, result: result, at: n)],
      request: RequestName(request))
  }

  /// Checks a result that a correct client has accepted: at least one correct replica must have
  /// computed it (§4.1).
  ///
  /// The result may come from a tentative execution or a read-only request (§5.1).
  mutating func recordAcceptedResult(
    _ timestamp: Timestamp, _ result: String, _ client: ClientID
  ) -> [Violation] {
    let clientIndex = client.index
    let entry: UncommittedResults.Entry? = uncommittedResults?.remove(
      RequestName(client, timestamp))
    guard !isFaulty(client), timestamp > requestLogs[clientIndex].highestDiscardedTimestamp else {
      return []
    }
    var conflictingExecutions: [Violation.Witness] = []
    for index in requestLogs[clientIndex].positions(of: timestamp) {
      let entry = requestLogs[clientIndex].entries[index]
      let correctReplicaMask = entry.executedByMask & ~faultyMask
      if correctReplicaMask == 0 { continue }
      if entry.result == result { return [] }
      guard let replica = replicas(correctReplicaMask).first else { continue }
      conflictingExecutions.append(
        .init(replica, entry.request.digest, result: entry.result, at: entry.sequence))
    }
    if let entry {
      guard
        let allConflictingExecutions = contradictingExecutions(
          of: result, entry, committed: conflictingExecutions)
      else {
        return []
      }
      conflictingExecutions = allConflictingExecutions
    }
    var newViolations: [Violation] = []
    report(
      Violation(
        .clientAgrees, conflictingExecutions.first?.sequence ?? .zero, View(0),
        conflictingExecutions,
        request: RequestName(client, timestamp), accepted: result), &newViolations)
    return newViolations
  }
}
