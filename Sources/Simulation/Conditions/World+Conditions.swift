package import PBFT

/// Evaluating conditions against the simulation.
extension World {
  /// Whether a condition is currently true.
  ///
  /// A claim about the state of a nonexistent replica, client or batch is false, not an error.
  public func holds(_ condition: Condition) -> Bool {
    var counts = SentMessageCounts()
    return holds(condition, &counts)
  }

  /// Returns whether a condition is currently true.
  ///
  /// `counts` caches the numbers of sent messages between calls, so that old messages are not
  /// counted again.
  func holds(_ condition: Condition, _ counts: inout SentMessageCounts) -> Bool {
    if usesNonPBFTProtocol, condition.isUnsupported(in: self) { return false }
    switch condition {
    case .phase(let phase, let n, let digestName, let scope):
      return replicasSatisfy(in: scope) { hasReached(phase, n, digestName, $0) }
    case .tentative(let n, let digestName, let scope):
      return replicasSatisfy(in: scope) {
        hasRecordedTentativeExecution(n, digestName, isRollback: false, at: $0)
      }
    case .rolledBack(let n, let digestName, let scope):
      return replicasSatisfy(in: scope) {
        hasRecordedTentativeExecution(n, digestName, isRollback: true, at: $0)
      }
    case .executed(let n, let digestName, let scope):
      return replicasSatisfy(in: scope) { hasExecuted(n, digestName, $0) }
    case .view(let view, let scope):
      return replicasSatisfy(in: scope) {
        viewStatus(of: $0).map { $0.view >= view && $0.isActive } ?? false
      }
    case .changing(let view, let scope):
      return replicasSatisfy(in: scope) {
        viewStatus(of: $0).map { $0.view >= view && !$0.isActive } ?? false
      }
    case .stable(let n, let scope):
      return replicasSatisfy(in: scope) { replicas[$0.index].lowWatermark >= n }
    case .value(let key, let value, let scope):
      return replicasSatisfy(in: scope) { state(of: $0).store[key] == value }
    case .accepted(let requestName, let result): return hasAccepted(requestName, result)
    case .crashed(let replica): return replica.index < settings.machineCount && isCrashed(replica)
    case .faulty(let replica):
      return replica.index < settings.machineCount && (isFaulty(replica) || isCrashed(replica))
    case .refused(let rule, let scope):
      return replicasSatisfy(in: scope) { runRecord.rulesCausingRejection[$0.index].contains(rule) }
    case .notYet(let rule, let scope):
      return replicasSatisfy(in: scope) {
        runRecord.ruleCoverageByNode[$0.index].rulesWithUnmetCondition.contains(rule)
      }
    case .nothingNew(let rule, let scope):
      return replicasSatisfy(in: scope) {
        runRecord.ruleCoverageByNode[$0.index].rulesWithRedundantMessages.contains(rule)
      }
    case .measure(let metric, let relation, let number, let scope):
      return replicasSatisfy(in: scope) {
        metric.value(of: $0, in: self).map { relation.holds($0, number) } ?? false
      }
    case .acceptedRule(let rule, let scope):
      return replicasSatisfy(in: scope) {
        runRecord.ruleCoverageByNode[$0.index][rule].accepted > 0
      }
    case .sent(let pattern, let relation, let number):
      return relation.holds(counts.count(pattern, in: runRecord.sentMessages), number)
    case .contains(let viewChangeSet, let expectedEntry, let digestName, let scope):
      return replicasSatisfy(in: scope) {
        viewChangeSetContains(viewChangeSet, expectedEntry, digestName, $0)
      }
    case .disk(let inner): return holdsOnDisk(inner)
    case .timer(let owner, let timerName):
      return pendingTimers.contains { $0.owner == owner && $0.name == timerName && !$0.isTwin }
    case .violated(let invariant): return !violations(of: invariant).isEmpty
    case .idle: return eventQueue.count == 0 || hasOnlyHeartbeats
    case .time(let instant): return now >= instant
    case .among(let protocols, let inner):
      return !protocols.contains(settings.protocol) || holds(inner, &counts)
    case .not(let inner): return !holds(inner, &counts)
    case .and(let lhs, let rhs): return holds(lhs, &counts) && holds(rhs, &counts)
    case .or(let lhs, let rhs): return holds(lhs, &counts) || holds(rhs, &counts)
    }
  }

  /// Checks that a condition can be evaluated in this cluster.
  ///
  /// - Throws: `CommandError` for a replica, a client, a timer or a feature that this cluster does
  ///   not have.
  public func validate(_ condition: Condition) throws(CommandError) {
    try checkProtocolSupport(condition)
    switch condition {
    case .phase(_, _, _, let scope), .executed(_, _, let scope), .view(_, let scope),
      .changing(_, let scope), .stable(_, let scope), .value(_, _, let scope),
      .refused(_, let scope), .notYet(_, let scope), .nothingNew(_, let scope),
      .acceptedRule(_, let scope), .measure(_, _, _, let scope), .tentative(_, _, let scope),
      .rolledBack(_, _, let scope):
      if case .replica(let replica) = scope { try check(.replica(replica)) }
    case .contains(_, let expectedEntry, _, let scope):
      if case .replica(let replica) = scope { try check(.replica(replica)) }
      if case .replica(let replica)? = expectedEntry { try check(.replica(replica)) }
    case .sent(let pattern, _, _):
      if let from = pattern.from { try check(from) }
      if let to = pattern.to { try check(to) }
    case .disk(let inner): try validate(inner)
    case .timer(let owner, let timerName): try check(owner, hasTimer: timerName)
    case .accepted(let requestName, _): try check(.client(requestName.client))
    case .crashed(let replica), .faulty(let replica): try check(.replica(replica))
    case .violated, .idle, .time: break
    case .among(let protocols, let inner):
      if protocols.contains(settings.protocol) { try validate(inner) }
    case .not(let inner): try validate(inner)
    case .and(let lhs, let rhs), .or(let lhs, let rhs):
      try validate(lhs)
      try validate(rhs)
    }
    try checkClusterSupports(condition)
  }

  /// Returns whether `predicate` holds for the replicas that `scope` selects: a named replica, all
  /// correct replicas, or at least one correct replica.
  func replicasSatisfy(in scope: Scope, _ predicate: (ReplicaID) -> Bool) -> Bool {
    switch scope {
    case .replica(let replica): replica.index < settings.machineCount && predicate(replica)
    // `at all correct` is false, rather than vacuously true, if no replica is correct.
    case .allCorrect: !correctReplicas.isEmpty && correctReplicas.allSatisfy(predicate)
    case .anyCorrect: correctReplicas.contains(where: predicate)
    }
  }

  /// Whether the replica has reached the phase for sequence number `n` in any view; false if the
  /// record for `n` has been discarded.
  ///
  /// If `digestName` is given, only the batch with that name counts.
  private func hasReached(
    _ phase: Phase, _ n: SequenceNumber, _ digestName: DigestName?, _ replica: ReplicaID
  ) -> Bool {
    guard let record = invariantChecker.phaseRecords.record(of: n.number) else { return false }
    let replicaBit = UInt16(1) << UInt16(replica.index)
    let expectedDigest = digestName.map { digest(of: $0) }
    return record.proposals.contains { agreement in
      agreement.mask(phase) & replicaBit != 0
        && (expectedDigest == nil || expectedDigest == agreement.digest)
    }
  }

  /// Returns whether the replica has executed sequence number `n`.
  ///
  /// If `digestName` is given, the execution record for `n` must still exist and show that batch.
  private func hasExecuted(
    _ n: SequenceNumber, _ digestName: DigestName?, _ replica: ReplicaID
  ) -> Bool {
    guard let digestName else { return lastExecuted(of: replica) >= n }
    guard let record = invariantChecker.serviceChecker.executionRecords.record(of: n.number),
      let expectedDigest = digest(of: digestName)
    else {
      return false
    }
    let replicaBit = UInt16(1) << UInt16(replica.index)
    return record.executions.contains {
      $0.digest == expectedDigest && $0.replicaMask & replicaBit != 0
    }
  }

  /// Returns the digest that a name such as `A` or `alice/1` refers to, or nil if the name is
  /// unknown.
  package func digest(of name: DigestName) -> Digest? {
    try? resolve(name).digest
  }

  private func hasAccepted(_ name: RequestName, _ result: String?) -> Bool {
    guard name.client.index < clients.count else { return false }
    let acceptedResults = runRecord.acceptedResults[name.client.index]
    let index = name.timestamp.number - 1
    guard index >= 0, index < acceptedResults.count, let acceptedResult = acceptedResults[index]
    else {
      return false
    }
    return result == nil || acceptedResult == result
  }
}

/// Evaluates conditions about the contents of view-change messages and of the replicas' disks.
extension World {
  /// Returns whether a set in a view-change message contains `entry` (§4.4).
  ///
  /// If `entry` is nil, returns whether the set is empty.
  ///
  /// The sets C and P come from the replica's last VIEW-CHANGE, and V and O from the NEW-VIEW that
  /// the replica accepted. The result is false if the message does not exist.
  func viewChangeSetContains(
    _ set: ViewChangeSet, _ entry: ViewChangeSet.Entry?, _ digestName: DigestName?,
    _ replica: ReplicaID
  ) -> Bool {
    let message =
      switch set.kind {
      case .viewChange: runRecord.lastViewChanges[replica.index].map { Message.viewChange($0) }
      default: replicas[replica.index].newView.map { Message.newView($0) }
      }
    guard let elements = message?.elements(of: set) else { return false }
    guard let entry else { return elements.isEmpty }
    let expectedDigest = digestName.map { digest(of: $0) }
    return elements.contains {
      $0.entryID == entry && (expectedDigest == nil || expectedDigest == $0.digest)
    }
  }

  /// Returns whether a condition is true of the state that the replicas have saved to disk.
  ///
  /// Only conditions about a phase, a view or a checkpoint are supported; others are false.
  func holdsOnDisk(_ condition: Condition) -> Bool {
    switch condition {
    case .phase(let phase, let n, let digestName, let scope):
      let expectedDigest = digestName.map { digest(of: $0) }
      return replicasSatisfy(in: scope) { replica in
        let entry = disks[replica.index][n]
        let storedDigest: Digest?
        switch phase {
        case .empty: return entry == nil
        case .prePrepared: storedDigest = entry?.acceptedPrePrepare?.digest
        case .prepared: storedDigest = entry?.preparedProof?.digest
        case .committed: storedDigest = entry?.committedBatch?.batch.digest
        case .logged, .accepted, .chosen: storedDigest = nil
        }
        return storedDigest != nil && (expectedDigest == nil || expectedDigest == storedDigest)
      }
    case .view(let view, let scope):
      return replicasSatisfy(in: scope) { disks[$0.index].isActive && disks[$0.index].view >= view }
    case .changing(let view, let scope):
      return replicasSatisfy(in: scope) {
        !disks[$0.index].isActive && disks[$0.index].view >= view
      }
    case .stable(let n, let scope):
      return replicasSatisfy(in: scope) { disks[$0.index].stableProof.sequence >= n }
    default: return false
    }
  }
}
