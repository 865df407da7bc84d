/// Decision forwarding: a lagging replica executes a batch once f + 1 replicas report that they
/// have executed it (not in the paper).
///
/// This works across views and during a view change, but not across a reconfiguration.
extension Replica {
  /// Sends a lagging replica the stored batches that it has not executed.
  ///
  /// Batches above the recipient's high watermark are left out. Nothing is sent if the rule
  /// `decisionVouched` is disabled.
  mutating func forwardDecisions(to status: Status, _ effects: inout [Effect]) {
    for executedBatch in optimisations.executedBatches {
      let isNewToReceiver: Bool = executedBatch.sequence > status.lastExecuted
      // The lagging replica may need our votes, but we may have executed a forwarded batch without
      // voting for it. Setting `isBehind` requests the messages that we need in order to vote.
      if executedBatch.wasForwarded,
        log[executedBatch.sequence]?.handledPhase ?? .committed < .committed,
        isNewToReceiver || status.missing.contains(where: { $0.sequence == executedBatch.sequence })
      {
        isBehind = true
      }
      guard isNewToReceiver, isOn(.decisionVouched),
        executedBatch.sequence <= status.lowWatermark + settings.logSize
      else { continue }
      let decision: Decided = Decided(
        sequence: executedBatch.sequence, batch: executedBatch.batch, replica: id, in: view.epoch,
        by: signer.usingSingleMAC(for: status.replica))
      effects.append(.send(.decided(decision), to: .replica(status.replica)))
    }
  }

  mutating func receive(_ decision: Decided, _ effects: inout [Effect]) -> RuleResult {
    let n: SequenceNumber = decision.sequence
    guard settings.forwardsDecisions, isOn(.decisionVouched) else {
      return .decisionNotCounted(n, isRedundant: false)
    }
    guard decision.epoch == view.epoch, n <= epochEnd else {
      return .epochMismatch(View(0, in: decision.epoch), ownView: view)
    }
    guard n > lastExecuted,
      !forwardedDecisions.contains(where: { $0.sequence == n && $0.replica == decision.replica })
    else { return .decisionNotCounted(n, isRedundant: true) }
    guard isWithinWatermarks(n) else {
      return .outsideWatermarks(n, low: lowWatermark, high: highWatermark)
    }
    // Verify the clients' signatures. The batch digest does not cover them, so a Byzantine sender
    // could have replaced a signature.
    if !settings.requestsUseMACs, isOn(.requestsAuthentic),
      let forgedRequest = decision.batch.requests.first(where: { !$0.isAuthentic(for: id) })
    {
      return .forgedRequest(forgedRequest)
    }
    optimisations.forwardedDecisions.append(decision)
    let matchingCount: Int = decisionCount(agreeingWith: decision)
    execute(&effects)
    return .decisionCounted(n, have: matchingCount, need: voteThresholds.weakQuorum)
  }

  private func decisionCount(agreeingWith decision: Decided) -> Int {
    forwardedDecisions.count {
      $0.sequence == decision.sequence && $0.digest == decision.digest && $0.epoch == view.epoch
    }
  }

  /// Executes the next batch of the current epoch if f + 1 replicas report having executed it.
  ///
  /// At least one of those replicas is correct, so the batch has committed. Returns whether a batch
  /// was executed.
  mutating func executeForwardedDecision(_ effects: inout [Effect]) -> Bool {
    let n: SequenceNumber = lastExecuted.next
    guard n <= epochEnd,
      let decision = forwardedDecisions.first(where: {
        $0.sequence == n && decisionCount(agreeingWith: $0) >= voteThresholds.weakQuorum
      })
    else { return false }
    lastExecuted = n
    writeToDisk(.durableExecuted, .decided(n, decision.batch), &effects)
    executeWithOptimisations(decision.batch, at: n, wasForwarded: true, &effects)
    didExecute(n, &effects)
    return true
  }

  /// Whether a slot above the low watermark still needs votes to commit.
  ///
  /// A slot does not count if this replica has already executed it, using a batch forwarded by
  /// other replicas.
  var hasSlotAwaitingVotes: Bool {
    @inline(never) get {
      log.slots.contains {
        $0.sequence > lowWatermark && $0.handledPhase < .committed && !wasForwarded($0.sequence)
      }
    }
  }

  /// Returns whether this replica executed sequence number `n` from a batch that other replicas
  /// forwarded.
  ///
  /// Such a batch needs no votes. The result is false if the batch is no longer stored.
  package func wasForwarded(_ n: SequenceNumber) -> Bool {
    settings.forwardsDecisions
      && optimisations.executedBatches.contains { $0.sequence == n && $0.wasForwarded }
  }
}
