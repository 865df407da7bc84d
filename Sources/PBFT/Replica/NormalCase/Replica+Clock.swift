/// An optional feature that lets replicas agree on the time: the primary puts its clock reading
/// into its proposals.
///
/// The reading is an example of the non-deterministic values of §4.6.
extension Replica {
  /// The key under which the service stores the agreed time.
  package static let timeKey: String = "time"

  /// The clock reading that a primary puts into its proposal, or nil if the replicas are not set to
  /// agree on the time.
  var clockToPropose: Int? { settings.maxClockDifference == nil ? nil : clock }

  /// Remembers when a PRE-PREPARE first arrived, whether or not the replica can use it yet.
  @inline(never)
  mutating func recordArrivalTime(of message: Message) {
    guard case .prePrepare(let prePrepare, _) = message, prePrepare.isAuthentic(for: id),
      !settings.emulates(.checkingClockWhenProcessed), arrivalTime(of: prePrepare) == nil
    else { return }
    var times: [Arrivals.ProposalTime] = arrivals.proposalTimes
    times.append(Arrivals.ProposalTime(prePrepare: prePrepare, clock: clock))
    times.removeAll { $0.prePrepare.sequence <= lowWatermark || $0.prePrepare.view < view }
    let senderIndices: [Int] = times.indices.filter {
      times[$0].prePrepare.replica == prePrepare.replica
    }
    if senderIndices.count > maxBufferedCount { times.remove(at: senderIndices[0]) }
    arrivals.proposalTimes = times
  }

  private func arrivalTime(of proposal: PrePrepare) -> Int? {
    // A resent PRE-PREPARE has other MACs.
    arrivals.proposalTimes.first {
      let first: PrePrepare = $0.prePrepare
      return (first.sequence, first.view, first.digest, first.replica)
        == (proposal.sequence, proposal.view, proposal.digest, proposal.replica)
    }?.clock
  }

  /// Returns a rejection if a proposal's clock reading is too far from this replica's clock,
  /// otherwise nil.
  ///
  /// The check is skipped if the rule `clock-near` is disabled, or if correct replicas have already
  /// accepted the reading.
  func checkClock(in batch: Batch, of prePrepare: PrePrepare, _ effects: inout [Effect])
    -> RuleResult?
  {
    guard isOn(.clockNear), !isClockAlreadyAccepted(of: batch, at: prePrepare.sequence),
      let proposedClock = batch.clock
    else {
      return nil
    }
    if let result = checkClockSkew(in: batch, of: prePrepare) { return result }
    reportDetail(
      .clockCheck(proposed: proposedClock, own: arrivalTime(of: prePrepare) ?? clock, isNear: true),
      &effects)
    return nil
  }

  /// Returns a rejection if the batch's clock reading is too far from the time at which its
  /// PRE-PREPARE first arrived, otherwise nil.
  func checkClockSkew(in batch: Batch, of prePrepare: PrePrepare?) -> RuleResult? {
    guard let maxClockSkew = settings.maxClockDifference, let proposedClock = batch.clock else {
      return nil
    }
    let ownClock: Int = prePrepare.flatMap(arrivalTime) ?? clock
    let (distance, didOverflow) = proposedClock.subtractingReportingOverflow(ownClock)
    guard didOverflow || distance.magnitude > maxClockSkew.microseconds / 1_000 else { return nil }
    return .clockCheck(proposed: proposedClock, own: ownClock, isNear: false)
  }

  /// Stores the batch's clock reading in the service state, keeping time monotonic: *time(n) =
  /// max(clock, time(n − 1) + 1)*.
  mutating func advanceTime(by batch: Batch) {
    guard let clock = batch.clock else { return }
    let previousTime = Timestamp(state.store[Self.timeKey].flatMap { Int($0) } ?? -1)
    _ = state.store.execute(
      .put(key: Self.timeKey, value: "\(max(clock, previousTime.next.number))"))
  }

  /// Returns whether the batch's clock reading needs no new check, because correct replicas have
  /// already accepted it.
  ///
  /// A batch qualifies if it has 2f + 1 COMMITs or was re-proposed in the NEW-VIEW.
  func isClockAlreadyAccepted(of batch: Batch, at n: SequenceNumber) -> Bool {
    // No batch qualifies if the rule `clock-once` is disabled, or when emulating release 0.1 or 0.2
    // of this program.
    guard !settings.emulates(.recheckingClockAfterCommit), isOn(.clockOnce), let slot = log[n]
    else {
      return false
    }
    if slot.prePrepare?.digest == batch.digest, isReproposed(slot) { return true }
    return slot.commitVotes.count { $0.digest == batch.digest } >= voteThresholds.quorum
  }

  /// Returns whether the NEW-VIEW re-proposed the slot's batch.
  ///
  /// Such a batch was checked in an earlier view and may have committed.
  func isReproposed(_ slot: Slot) -> Bool {
    newView?.prePrepares.contains {
      $0.sequence == slot.sequence && $0.digest == slot.prePrepare?.digest
    } ?? false
  }

  /// Returns whether the replica accepts the clock reading in a re-proposed batch.
  ///
  /// The batch may have committed, so even an old reading is accepted unless the rule `clock-once`
  /// is disabled.
  func acceptsReproposedTime(at n: SequenceNumber, _ effects: inout [Effect]) -> Bool {
    guard let batch = log[at: n].batch, batch.clock != nil else { return true }
    let rejection: RuleResult? = checkClockSkew(in: batch, of: log[at: n].prePrepare)
    if let rejection, isOff(.clockOnce) {
      effects.report(rejection)
      return false
    }
    reportDetail(.clockNotRechecked(n, wouldPass: rejection.isNil), &effects)
    return true
  }
}
