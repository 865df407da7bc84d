/// The prepare and commit phases (§4.2).
extension Replica {
  /// ⟨PREPARE, v, n, d, i⟩: backup i has accepted the PRE-PREPARE (§4.2).
  mutating func receive(_ prepare: Prepare, _ effects: inout [Effect]) -> RuleResult {
    let (v, n, i) = (prepare.view, prepare.sequence, prepare.replica)
    // Check that the replica is in view v, and that h < n ≤ H.
    if let result = checkViewAndWatermarks(.prepare(prepare), v, n, i) { return result }
    // Only backups send PREPAREs. The primary's PRE-PREPARE is its vote.
    guard satisfies(.notFromPrimary, i != primaryOfLastEnteredView) else {
      return .prepareFromPrimary(i, in: view)
    }
    return countVote(prepare.vote, in: .prepare, &effects)
  }

  /// ⟨COMMIT, v, n, d, i⟩: the batch is prepared at replica i (§4.2).
  mutating func receive(_ commit: Commit, _ effects: inout [Effect]) -> RuleResult {
    let (v, n, i) = (commit.view, commit.sequence, commit.replica)
    // Check that the replica is in view v, and that h < n ≤ H.
    if let result = checkViewAndWatermarks(.commit(commit), v, n, i) { return result }
    return countVote(commit.vote, in: .commit, &effects)
  }

  /// Logs a PREPARE or COMMIT, and acts if it completes a quorum (§4.2).
  private mutating func countVote(_ vote: Vote, in round: VotingPhase, _ effects: inout [Effect])
    -> RuleResult
  {
    let (n, d, i) = (vote.sequence, vote.digest, vote.replica)
    assert(isWithinWatermarks(n) && satisfies(.active, isActive))
    log.addSlotIfMissing(n)
    // The votes must come from different replicas.
    if log[at: n].hasVote(from: i, in: round), let result = checkSecondVote(vote, in: round) {
      return result
    }
    // A vote that arrives before its PRE-PREPARE is kept in the log, unless the rule
    // `vote-before-proposal` is disabled.
    if isOff(.voteBeforeProposal), log[at: n].prePrepare.isNil {
      return .droppedVoteBeforePrePrepare(n)
    }
    log[at: n].add(vote, in: round, settings)
    guard let acceptedDigest = log[at: n].prePrepare?.digest else {
      return .keptVoteBeforePrePrepare(n, have: log[at: n][round].count)
    }
    // The view and sequence number have already been checked, so only the digest is compared with
    // the PRE-PREPARE.
    if isOn(.voteForOtherDigest), d != acceptedDigest {
      return .voteDigestMismatch(n, logged: acceptedDigest, received: d)
    }
    let matchingCount: Int = log[at: n].matchingVoteCount(in: round)
    advancePhase(of: n, &effects)
    return .voteCounted(
      round, n, have: matchingCount,
      need: round == .prepare ? voteThresholds.prepares : voteThresholds.quorum)
  }

  /// Returns a rejection if the sender has already voted, or nil if this vote may count.
  ///
  /// With the check for conflicting PRE-PREPAREs off (`onePrePrepare`), a sender may vote once per
  /// digest. With the check for duplicate votes off (`oneVote`), a sender may vote any number of
  /// times.
  private mutating func checkSecondVote(_ vote: Vote, in round: VotingPhase) -> RuleResult? {
    let earlierVote: Vote? = log[at: vote.sequence][round].first {
      $0.replica == vote.replica && (isOn(.onePrePrepare) || $0.digest == vote.digest)
    }
    guard isOn(.oneVote), let earlierVote else { return nil }
    return .secondVote(
      from: vote.replica, vote.sequence, logged: earlierVote.digest, received: vote.digest)
  }

  /// Takes the next protocol steps if sequence number n has just become pre-prepared, prepared or
  /// committed.
  ///
  /// Each phase is handled once. ``Slot/phase(in:)`` implements the paper's predicates.
  @inline(__always)
  mutating func advancePhase(of n: SequenceNumber, _ effects: inout [Effect]) {
    if let phase = log[at: n].nextPhaseToHandle(in: settings) {
      handlePhase(phase, of: n, &effects)
    }
  }

  private mutating func handlePhase(_ phase: Phase, of n: SequenceNumber, _ effects: inout [Effect])
  {
    log[at: n].handledPhase = phase
    reportPhase(phase, of: n, &effects)
    if phase == .prepared {
      // When prepared(m, v, n, i) becomes true, the replica multicasts a COMMIT (§4.2).
      sendCommit(for: n, &effects)
      if settings.executesTentatively { reportBlockedTentativeExecution(of: n, &effects) }
    }
    guard phase == .committed else { return advancePhase(of: n, &effects) }
    // When committed-local(m, v, n, i) becomes true, the replica executes m in sequence order
    // (§4.2).
    execute(&effects)
    reportBlockedExecution(of: n, &effects)
  }

  /// Calls `advancePhase` for each slot in the log.
  ///
  /// Slots that a new stable checkpoint discards during the loop are skipped.
  mutating func advanceAllPhases(_ effects: inout [Effect]) {
    for n in log.sequenceNumbers where log.hasSlot(n) { advancePhase(of: n, &effects) }
  }

  /// Multicasts ⟨PREPARE, v, n, d, i⟩ for the accepted PRE-PREPARE, once, and adds it to the log (§4.2).
  mutating func sendPrepare(for n: SequenceNumber, _ effects: inout [Effect]) {
    guard let prePrepare = log[at: n].prePrepare, !log[at: n].hasVote(from: id, in: .prepare) else {
      return
    }
    if settings.usesMACs { recordPrePrepared(prePrepare) }
    writeToDisk(.durablePrePrepared, .prePrepared(prePrepare, log[at: n].batch), &effects)
    log[at: n].isPrepareSkipped = isOff(.prepareRound)
    guard isOn(.prepareRound) else { return }
    let prepare = Prepare(
      view: prePrepare.view, sequence: n, digest: prePrepare.digest, replica: id, by: signer)
    log[at: n].add(prepare.vote, in: .prepare, settings)
    effects.append(.broadcast(.prepare(prepare)))
  }

  /// Multicasts ⟨COMMIT, v, n, d, i⟩, once, and adds it to the log (§4.2).
  private mutating func sendCommit(for n: SequenceNumber, _ effects: inout [Effect]) {
    assert(log[at: n].phase(in: settings) >= .prepared)
    guard let prePrepare = log[at: n].prePrepare, !log[at: n].hasVote(from: id, in: .commit) else {
      return
    }
    let commit = Commit(
      view: prePrepare.view, sequence: n, digest: prePrepare.digest, replica: id, by: signer)
    log[at: n].add(commit.vote, in: .commit, settings)
    writeToDisk(.durablePrepared, log[at: n].preparedRecord(in: settings), &effects)
    effects.append(.broadcast(.commit(commit)))
  }
}
