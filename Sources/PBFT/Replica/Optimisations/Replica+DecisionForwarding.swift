/// Decision forwarding: a lagging replica executes a batch once f + 1 replicas report that they
/// have executed it (not in the paper).
///
/// This works in any view, and during a view change.
extension Replica {
  /// Sends the batches that a lagging replica has not executed.
  mutating func forwardDecisions(to status: Status, _ effects: inout [Effect]) {
    for executed in optimisations.executed {
      let isNew: Bool = executed.sequence > status.lastExecuted
      // This replica executed a forwarded batch without committing it. The lagging replica may need
      // this replica's votes for that batch, so request the missing messages.
      if executed.wasForwarded, log[executed.sequence]?.handledPhase ?? .committed < .committed,
        isNew || status.missing.contains(where: { $0.sequence == executed.sequence })
      {
        isBehind = true
      }
      guard isNew, isOn(.decisionVouched),
        executed.sequence <= status.lowWatermark + settings.logSize
      else { continue }
      let decided: Decided = Decided(
        sequence: executed.sequence, batch: executed.batch, replica: id, in: view.epoch,
        by: signer.addressing(status.replica))
      effects.append(.send(.decided(decided), to: .replica(status.replica)))
    }
  }

  mutating func receive(_ decided: Decided, _ effects: inout [Effect]) -> RuleResult {
    let n: SequenceNumber = decided.sequence
    guard settings.forwardsDecisions, isOn(.decisionVouched) else {
      return .refused(.decisionVouched, Values(.n, n.number))
    }
    guard decided.epoch == view.epoch, n <= epochEnd else {
      return .otherEpoch(View(0, in: decided.epoch), ownView: view)
    }
    guard n > lastExecuted,
      !decisions.contains(where: { $0.sequence == n && $0.replica == decided.replica })
    else { return .nothingNew(.decisionVouched, Values(.n, n.number)) }
    guard isWithinWatermarks(n) else {
      return .outsideWatermarks(n, low: low, high: high)
    }
    // The digest does not cover signatures, so a Byzantine sender could replace them.
    if !settings.requestsUseMACs, isOn(.requestsAuthentic),
      let forged = decided.batch.requests.first(where: { !$0.isAuthentic(for: id) })
    {
      return .forgedRequest(forged)
    }
    optimisations.decisions.append(decided)
    let have: Int = decisionCount(agreeingWith: decided)
    execute(&effects)
    return RuleResult(
      .decisionVouched, have >= needs.weakQuorum ? .accepted : .kept,
      Values(.n, n.number, .have, have, .need, needs.weakQuorum))
  }

  private func decisionCount(agreeingWith decided: Decided) -> Int {
    decisions.count {
      $0.sequence == decided.sequence && $0.digest == decided.digest && $0.epoch == view.epoch
    }
  }

  /// Executes the next batch if f + 1 replicas report having executed it, and returns whether it
  /// did.
  ///
  /// One of those replicas is correct, so the batch has committed.
  mutating func executeForwardedDecision(_ effects: inout [Effect]) -> Bool {
    let n: SequenceNumber = lastExecuted.next
    guard n <= epochEnd,
      let decided = decisions.first(where: {
        $0.sequence == n && decisionCount(agreeingWith: $0) >= needs.weakQuorum
      })
    else { return false }
    lastExecuted = n
    write(.durableExecuted, .decided(n, decided.batch), &effects)
    executeWithOptimisations(decided.batch, at: n, wasForwarded: true, &effects)
    didExecute(n, &effects)
    return true
  }

  /// Whether any slot is uncommitted, ignoring slots whose batch was executed because other
  /// replicas forwarded it as committed.
  var lacksVotes: Bool {
    @inline(never) get {
      log.slots.contains {
        $0.sequence > low && $0.handledPhase < .committed && !wasForwarded($0.sequence)
      }
    }
  }

  /// Returns whether the batch at n was executed because other replicas forwarded it as committed,
  /// so that no votes are needed for it.
  package func wasForwarded(_ n: SequenceNumber) -> Bool {
    settings.forwardsDecisions
      && optimisations.executed.contains { $0.sequence == n && $0.wasForwarded }
  }
}
