/// The state that a replica keeps for protocol optimisations, such as tentative execution and
/// read-only requests.
struct OptimisationState: EmptyByDefault {
  var tentativeExecution: TentativeExecution?
  /// A copy of the service state with the tentative execution applied; `Replica.state` is not
  /// modified.
  var tentativeState: Snapshot?
  var rolledBackExecution: TentativeExecution?
  /// The sequence number that must be executed before the replica answers read-only requests.
  ///
  /// It is set when a rollback or a restart discards a tentative execution. A client may already
  /// have accepted the tentative result, so a read must not return older state.
  var minSequenceForReads: SequenceNumber = .zero
  var pendingReads: [ReadRequest] = []
  var forwardedDecisions: [Decided] = []
  /// The batches executed above the low watermark h, in order; kept only if they may be forwarded
  /// to lagging replicas.
  var executedBatches: [ExecutedBatch] = []

  struct ExecutedBatch: Hashable, Sendable {
    let sequence: SequenceNumber
    let batch: Batch
    /// Whether the replica learned of the commit from other replicas that forwarded the batch,
    /// instead of from a quorum of COMMITs.
    let wasForwarded: Bool
  }
}

/// The execution of a batch that has prepared but not committed (§5.1).
public struct TentativeExecution: Hashable, Sendable {
  /// The result of one request in the batch.
  public struct RequestResult: Hashable, Sendable {
    public let request: Request
    /// The result, or nil if the request was postponed because an earlier request of its client is
    /// missing.
    public let result: String?
    /// Whether the request was skipped as already executed; `result` is then the stored result.
    public let isSkipped: Bool
  }

  public let sequence: SequenceNumber
  public let view: View
  public let batch: Batch
  public let outcomes: [RequestResult]
}

extension Replica {
  var optimisations: OptimisationState {
    get { optimisationState.value }
    _modify { yield &optimisationState.value }
  }

  /// The tentative execution of the batch after ``lastExecuted``, if any.
  public var tentativeExecution: TentativeExecution? { optimisations.tentativeExecution }

  /// The last tentative execution that was undone; it is kept until its sequence number is executed
  /// again.
  public var rolledBack: TentativeExecution? { optimisations.rolledBackExecution }

  /// The read-only requests that the replica cannot answer yet; only the newest from each client is
  /// kept.
  public var pendingReads: [ReadRequest] { optimisations.pendingReads }

  /// The DECIDED messages received for sequence numbers that the replica has not executed yet.
  ///
  /// A DECIDED message forwards a committed batch to a lagging replica.
  public var forwardedDecisions: [Decided] { optimisations.forwardedDecisions }

  /// Retries work that the latest event may have unblocked.
  ///
  /// The replica rechecks messages that it could not authenticate, answers read-only requests and
  /// attempts tentative execution.
  @inline(never)
  mutating func retryDeferredWork(_ effects: inout [Effect]) {
    if !epochState.macState.isEmpty {
      retryUnconfirmedNewViews(&effects)
      retryUnverifiedProposals(&effects)
    }
    // Answer read-only requests first. Otherwise a steady stream of tentative executions would
    // starve them.
    if settings.hasFastReads { answerPendingReads(&effects) }
    if settings.executesTentatively { executeTentatively(&effects) }
  }

  /// Rolls back any tentative execution and drops unverified requests when the replica leaves its
  /// view.
  mutating func discardTentativeWork(_ effects: inout [Effect]) {
    rollBack(&effects)
    if settings.usesMACs { dropUnverifiedRequests() }
  }

  /// Drops obsolete optimisation state, such as stored batches at or below the low watermark.
  mutating func trimOptimisationState() {
    let (low, lastExecuted): (SequenceNumber, SequenceNumber) = (lowWatermark, lastExecuted)
    var trimmedState: OptimisationState = optimisations
    trimmedState.forwardedDecisions.removeAll { [view] in
      $0.sequence <= lastExecuted || $0.epoch != view.epoch
    }
    trimmedState.executedBatches.removeAll { $0.sequence <= low || $0.sequence > lastExecuted }
    if trimmedState.rolledBackExecution?.sequence ?? .zero <= lastExecuted {
      trimmedState.rolledBackExecution = nil
    }
    if trimmedState.minSequenceForReads <= lastExecuted { trimmedState.minSequenceForReads = .zero }
    optimisations = trimmedState
  }

  /// Rebuilds the optimisation state from disk after a restart.
  mutating func restoreOptimisations(from disk: StableStorage) {
    if settings.forwardsDecisions {
      optimisations.executedBatches = disk.entries.compactMap { entry in
        entry.executedBatch.map {
          OptimisationState.ExecutedBatch(
            sequence: entry.sequence, batch: $0, wasForwarded: entry.committedBatch == nil)
        }
      }
    }
    // The disk does not record tentative executions. If the next batch had prepared before the
    // crash, it may have executed tentatively, so reads must wait until that sequence number
    // executes.
    if settings.executesTentatively, disk[lastExecuted.next]?.preparedProof != nil {
      optimisations.minSequenceForReads = lastExecuted.next
    }
    trimOptimisationState()
  }

  /// Executes a committed batch, or confirms its tentative execution.
  ///
  /// If forwarding is enabled, the replica also keeps the batch to send to lagging replicas.
  mutating func executeWithOptimisations(
    _ batch: Batch, at n: SequenceNumber, wasForwarded: Bool, _ effects: inout [Effect]
  ) {
    if !confirmTentativeExecution(batch, at: n, &effects), log[n]?.isExecutedEarly != true {
      execute(batch, at: n, &effects)
    }
    if settings.forwardsDecisions {
      optimisations.executedBatches.append(
        OptimisationState.ExecutedBatch(sequence: n, batch: batch, wasForwarded: wasForwarded))
    }
    trimOptimisationState()
  }
}
