internal import PBFT

/// Invariant checks on the events that replicas and clients report, such as executing a request.
extension World {
  /// Records an event that a replica or client reported and, if checking is enabled, checks the
  /// invariants that the event affects.
  mutating func handleObservation(
    _ observation: PBFT.Observation, of owner: Principal, _ traceEvents: inout [TraceEvent]
  ) {
    recordEventFacts(observation, of: owner)
    emit(.observed(owner, observation), &traceEvents)
    // The second copy of a replica (its twin) shares the original's ID, so its events are not
    // passed to the invariant checker.
    guard recordingOptions.contains(.invariants), !isApplyingTwinEffects else { return }
    switch owner {
    case .replica(let replica):
      checkCommonInvariants(observation, of: replica, &traceEvents)
      if !usesNonPBFTProtocol {
        checkInvariants(observation, of: replica, &traceEvents)
      } else if settings.protocol.toleratesOnlyCrashes {
        checkCrashTolerantInvariants(observation, of: replica, &traceEvents)
      }
    case .client(let client): checkInvariants(observation, of: client, &traceEvents)
    }
  }

  /// Stores facts about an event, such as the result that a client accepted, so that the `run
  /// until` and `expect` commands can test them later.
  @inline(__always)
  private mutating func recordEventFacts(_ observation: PBFT.Observation, of owner: Principal) {
    switch observation {
    // The `where` clause applies only to the `.held` pattern.
    case .judgedLater(_, let ruleResult),
      .held(let ruleResult) where ruleResult.rule.isReconfigurationRule:
      guard case .replica(let replica) = owner, ruleResult.verdict == .refused,
        !isApplyingTwinEffects
      else {
        return
      }
      runRecord.rulesCausingRejection[replica.index].insert(ruleResult.rule)
    case .executedTentatively(let execution):
      recordTentativeExecution(execution, isRollback: false, at: owner)
    case .rolledBack(let execution):
      recordTentativeExecution(execution, isRollback: true, at: owner)
    case .requested(let request):
      if recordingOptions.contains(.fullHistory) {
        runRecord.requests[request.client.index].append(request)
        recordSending(of: RequestName(request))
      }
    case .accepted(let timestamp, let result, _):
      guard case .client(let client) = owner, recordingOptions.contains(.fullHistory) else {
        return
      }
      recordResult(of: RequestName(client, timestamp))
      // With several requests outstanding, results may arrive out of timestamp order.
      while runRecord.acceptedResults[client.index].count < timestamp.number {
        runRecord.acceptedResults[client.index].append(nil)
      }
      runRecord.acceptedResults[client.index][timestamp.number - 1] = result
    default: break
    }
  }

  private mutating func checkInvariants(
    _ observation: PBFT.Observation, of client: ClientID, _ traceEvents: inout [TraceEvent]
  ) {
    switch observation {
    case .requested(let request):
      invariantChecker.serviceChecker.recordRequest(request)
      if isFaulty(client) {
        // Record the request even though the faulty client may never send it. A Byzantine replica
        // could still obtain it and get it executed.
        invariantChecker.linearizabilityChecker?.recordFaultyRequest(request)
      } else {
        invariantChecker.linearizabilityChecker?.recordRequest(request)
      }
    case .accepted(let timestamp, let result, _):
      reportViolations(
        invariantChecker.serviceChecker.recordAcceptedResult(timestamp, result, client),
        at: .client(client),
        &traceEvents)
      let trustedResult: String? = isFaulty(client) ? nil : result
      if let violation = invariantChecker.linearizabilityChecker?.recordResult(
        trustedResult, for: RequestName(client, timestamp))
      {
        guard invariants.contains(.linearizable) else {
          invariantChecker.unreportedViolation = invariantChecker.unreportedViolation ?? violation
          return
        }
        var newViolations: [Violation] = []
        invariantChecker.report(violation, &newViolations)
        reportViolations(newViolations, at: .client(client), &traceEvents)
      }
    default: break
    }
  }

  /// Returns the violations of one invariant, or all reported violations if `invariant` is nil.
  package func violations(of invariant: Invariant?) -> [Violation] {
    guard let invariant else { return violations }
    // With optimisations disabled, linearizability is not reported as a separate invariant. Its
    // earliest violation is kept in `unreportedViolation` instead of `violations`.
    if invariant == .linearizable, let violation = invariantChecker.unreportedViolation {
      return [violation]
    }
    return violations.filter { $0.invariant == invariant }
  }

  /// Passes the request in a faulty client's message to the linearizability checker.
  ///
  /// The client may have altered the request since creating it.
  mutating func recordFaultyClientRequest(in message: Message) {
    guard recordingOptions.contains(.invariants) else { return }
    switch message {
    case .request(let request):
      invariantChecker.linearizabilityChecker?.recordFaultyRequest(request)
    case .read(let read): invariantChecker.linearizabilityChecker?.recordFaultyRequest(read.request)
    default: break
    }
  }

  /// Checks the invariants that hold in every protocol.
  @inline(__always)
  private mutating func checkCommonInvariants(
    _ observation: PBFT.Observation, of replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    switch observation {
    case .executed(let n, let index, let request, let result, let skipped):
      if !skipped {
        invariantChecker.trackMembershipChange(request, at: n, by: replica)
        reportViolations(
          invariantChecker.serviceChecker.recordRequestExecution(
            n, index, request, result, replica),
          at: .replica(replica),
          &traceEvents)
      }
    case .executedBatch(let n, let digest):
      reportViolations(
        invariantChecker.serviceChecker.recordBatchExecution(n, digest, replica),
        at: .replica(replica),
        &traceEvents)
    default: break
    }
  }

  /// Checks the invariants that are specific to PBFT.
  private mutating func checkInvariants(
    _ observation: PBFT.Observation, of replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    switch observation {
    case .judgedLater(let message, let ruleResult):
      checkWatermarkInvariant(message, ruleResult, replica, &traceEvents)
    case .phase(let phase, let view, let n, let digest, _):
      reportViolations(
        invariantChecker.recordPhase(phase, view, n, digest, replica), at: .replica(replica),
        &traceEvents)
    case .executedBatch(let n, _)
    where !invariantChecker.isInWindow(n, of: replica, checksLowWatermark: false):
      reportViolations(
        invariantChecker.checkWatermarks(
          n, replicas[replica.index].view, replica, checksLowWatermark: false),
        at: .replica(replica), &traceEvents)
    case .executedTentatively(let execution):
      invariantChecker.serviceChecker.recordTentativeExecution(execution, by: replica)
    case .answeredRead(let request, let result, _):
      invariantChecker.serviceChecker.recordReadResult(request, result, by: replica)
    case .stable(let proof, _, _):
      reportViolations(
        invariantChecker.checkStableCheckpoint(proof, at: replica), at: .replica(replica),
        &traceEvents)
      discardOldRecords()
    case .view(_, _, let newViewDetails?):
      reportViolations(
        invariantChecker.recordNewView(
          newViewDetails.newView, replica, chosenCheckpoint: newViewDetails.selection.minS),
        at: .replica(replica), &traceEvents)
    default: break
    }
  }

  /// Checks that an accepted or buffered PRE-PREPARE, PREPARE or COMMIT lies within the watermarks.
  ///
  /// Handling the message may have advanced the watermarks, so the check uses their earlier values.
  @inline(__always)
  mutating func checkWatermarkInvariant(
    _ message: Message, _ ruleResult: RuleResult, _ replica: ReplicaID,
    _ traceEvents: inout [TraceEvent]
  ) {
    let n: SequenceNumber
    let view: View
    switch message {
    case .prepare(let prepare): (n, view) = (prepare.sequence, prepare.view)
    case .commit(let commit): (n, view) = (commit.sequence, commit.view)
    case .prePrepare(let prePrepare, _): (n, view) = (prePrepare.sequence, prePrepare.view)
    default: return
    }
    if invariantChecker.isInWindow(n, of: replica, checksLowWatermark: true) { return }
    // A message buffered for a later view is checked when that view starts.
    guard ruleResult.verdict == .accepted || ruleResult.verdict == .kept,
      ruleResult.rule != .higherViewKept
    else { return }
    // With garbage collection disabled, a replica may still accept messages below h.
    reportViolations(
      invariantChecker.checkWatermarks(
        n, view, replica, checksLowWatermark: !rulesOff.contains(.garbageCollection)),
      at: .replica(replica), &traceEvents)
  }

  /// Emits a trace event for each violation that an action of `owner` has revealed.
  @inline(__always)
  mutating func reportViolations(
    _ violations: [Violation], at owner: Principal, _ traceEvents: inout [TraceEvent]
  ) {
    if violations.isEmpty { return }
    let view: View =
      switch owner {
      case .replica(let replica): viewStatus(of: replica)?.view ?? View(0)
      case .client(let client): clients[client.index].view
      }
    for violation in violations {
      let reportedViolation: Violation = invariantChecker.serviceChecker.assignView(
        to: violation, detectedIn: view)
      emit(.violation(reportedViolation), &traceEvents)
    }
  }

  /// Lets the invariant checker discard its records for sequence numbers that all correct replicas
  /// have garbage-collected.
  ///
  /// Nothing is discarded if the simulation keeps its full history.
  private mutating func discardOldRecords() {
    guard !recordingOptions.contains(.fullHistory) else { return }
    var minLowWatermark = Int.max
    for replica in replicas where !isFaulty(replica.id) {
      minLowWatermark = min(minLowWatermark, replica.lowWatermark.number)
    }
    if minLowWatermark < .max { invariantChecker.discardRecords(upTo: minLowWatermark) }
  }
}
