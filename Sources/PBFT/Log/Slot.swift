/// The messages that one replica has logged for one sequence number (§4.2).
///
/// The slot's phase is computed from these messages, as in the paper, so it is always consistent
/// with them. Matching votes are tallied as they arrive, and debug builds check the tallies by
/// recounting.
public struct Slot: Hashable, Sendable {
  public let sequence: SequenceNumber
  /// The PRE-PREPARE accepted in the current view.
  public private(set) var prePrepare: PrePrepare?
  /// The batches known for this sequence number, in order of arrival; normally one.
  public private(set) var batches = Batches()
  /// The PREPAREs of the current view, including the replica's own.
  private(set) var prepareVotes = VoteSet()
  /// The COMMITs of the current view, including the replica's own.
  private(set) var commitVotes = VoteSet()
  /// The most recent prepared certificate that this slot obtained before the current view.
  ///
  /// The certificate is saved during a view change, and kept until a stable checkpoint covers the
  /// slot (§4.4).
  public internal(set) var certificate: PreparedProof?
  /// The latest phase for which the replica has taken the required action in this view, such as
  /// sending its COMMIT once prepared.
  var handledPhase = Phase.empty
  /// Whether the batch was executed out of order, which happens only with the rule
  /// `execute-in-order` disabled.
  var isExecutedEarly = false
  /// Whether the replica has not sent its PREPARE because the rule `prepare-round` is disabled.
  var isPrepareSkipped: Bool = false

  /// The index in `batches` of the accepted PRE-PREPARE's batch, or nil until that batch is known.
  private(set) var batchIndex: Int?
  /// How many PREPAREs and COMMITs match the accepted PRE-PREPARE.
  private var prepareTally = 0
  private var commitTally = 0

  /// The PREPAREs of the current view in order of arrival, including the replica's own; normally
  /// one per sender.
  public var prepares: [Prepare] { prepareVotes.map { Prepare($0) } }
  /// The COMMITs of the current view in order of arrival, including the replica's own; normally one
  /// per sender.
  public var commits: [Commit] { commitVotes.map { Commit($0) } }

  init(for sequence: SequenceNumber) { self.sequence = sequence }

  // Accessors that run for every message are marked `@inline(__always)` to avoid copying the slot.

  /// The batch of requests proposed by the accepted PRE-PREPARE; nil until the replica has both.
  public var batch: Batch? { batchIndex.map { batches[$0] } }

  /// Whether a PRE-PREPARE has been accepted and its requests are known.
  @inline(__always)
  var hasBatch: Bool { batchIndex != nil }

  /// Returns the number of PREPAREs from backups that match the accepted digest.
  @inline(__always)
  public func matchingPrepareCount(in settings: Settings) -> Int {
    assert(prepareTally == prepareVotes.count { matches(prepare: $0, in: settings) })
    return prepareTally
  }

  /// Returns the number of COMMITs that match the accepted digest.
  @inline(__always)
  public func matchingCommitCount() -> Int { commitTally }

  /// Whether a PREPARE counts for the accepted PRE-PREPARE.
  @inline(__always)
  private func matches(prepare: Vote, in settings: Settings) -> Bool {
    hasAcceptedDigest(prepare, in: settings) && isFromBackup(prepare, in: settings)
  }

  /// Returns whether a PREPARE comes from a backup; the primary has already voted with its
  /// PRE-PREPARE (§4.2).
  ///
  /// The result is false until a PRE-PREPARE is accepted. With the rule `notFromPrimary` disabled,
  /// the primary counts as a backup.
  @inline(__always)
  private func isFromBackup(_ vote: Vote, in settings: Settings) -> Bool {
    guard let view = prePrepare?.view else { return false }
    return vote.replica != settings.primary(of: view) || settings.rulesOff.contains(.notFromPrimary)
  }

  /// Returns whether a vote has the digest of the accepted PRE-PREPARE.
  ///
  /// The view and sequence number need no check, because they are the same for all votes in a slot.
  /// With the rule `voteForOtherDigest` disabled, any digest matches.
  @inline(__always)
  private func hasAcceptedDigest(_ vote: Vote, in settings: Settings) -> Bool {
    guard let prePrepare else { return false }
    return vote.digest == prePrepare.digest || settings.rulesOff.contains(.voteForOtherDigest)
  }

  /// Returns the phase that the slot has reached in the current view.
  @inline(__always)
  public func phase(in settings: Settings) -> Phase {
    // pre-prepared: the PRE-PREPARE and its requests are in the log (§4.2).
    guard hasBatch else { return .empty }
    // prepared: pre-prepared, and 2f PREPAREs from different backups match the PRE-PREPARE (§4.2).
    let requiredPrepareCount = settings.voteThresholds.prepares
    guard matchingPrepareCount(in: settings) >= requiredPrepareCount else { return .prePrepared }
    // committed-local: prepared, and 2f + 1 COMMITs from different replicas match the PRE-PREPARE
    // (§4.2). With the rule `committed` disabled, being prepared is enough.
    if settings.rulesOff.contains(.committed) { return .committed }
    assert(commitTally == commitVotes.count { hasAcceptedDigest($0, in: settings) })
    return matchingCommitCount() >= settings.voteThresholds.quorum ? .committed : .prepared
  }

  /// Returns the phase that follows `handledPhase`, or nil if the slot has got no further than
  /// `handledPhase`.
  @inline(__always)
  func nextPhaseToHandle(in settings: Settings) -> Phase? {
    handledPhase < phase(in: settings) ? Phase(rawValue: handledPhase.rawValue + 1) : nil
  }

  /// Returns the prepared certificate for the accepted PRE-PREPARE, or nil if the slot has not
  /// prepared.
  func preparedProof(in settings: Settings) -> PreparedProof? {
    guard let prePrepare, phase(in: settings) >= .prepared else { return nil }
    let matchingVotes = prepareVotes.filter { matches(prepare: $0, in: settings) }
    return PreparedProof(
      prePrepare: prePrepare,
      prepares: matchingVotes.prefix(settings.voteThresholds.prepares).map { Prepare($0) }
    )
  }

  /// Returns the disk record of the prepared certificate, or nil if the slot has not prepared.
  func preparedRecord(in settings: Settings) -> StableRecord? {
    preparedProof(in: settings).map { .prepared($0, batch) }
  }

  /// Returns the disk record of the PRE-PREPARE, its matching COMMITs and its batch; nil if the
  /// PRE-PREPARE or the batch is missing.
  func committedRecord(in settings: Settings) -> StableRecord? {
    guard let prePrepare, let batch else { return nil }
    let matchingVotes = commitVotes.filter { hasAcceptedDigest($0, in: settings) }
    return .committed(prePrepare, matchingVotes.map { Commit($0) }, batch)
  }

  /// Accepts a PRE-PREPARE and counts the matching votes that arrived before it.
  @inline(__always)
  mutating func accept(_ prePrepare: PrePrepare, in settings: Settings) {
    self.prePrepare = prePrepare
    batchIndex = batches.firstIndex { $0.digest == prePrepare.digest }
    recountVotes(in: settings)
  }

  /// Recounts the matching votes after the PRE-PREPARE or the settings have changed.
  mutating func recountVotes(in settings: Settings) {
    prepareTally =
      prepareVotes.isEmpty ? 0 : prepareVotes.count { matches(prepare: $0, in: settings) }
    commitTally =
      commitVotes.isEmpty ? 0 : commitVotes.count { hasAcceptedDigest($0, in: settings) }
  }

  /// Stores a batch, and links it to the accepted PRE-PREPARE if the digests match or
  /// `ignoringDigest` is set.
  mutating func add(_ batch: Batch, ignoringDigest: Bool = false) {
    let index = batches.firstIndex { $0.digest == batch.digest } ?? batches.count
    if index == batches.count { batches.append(batch) }
    if let prePrepare, batch.digest == prePrepare.digest || ignoringDigest {
      batchIndex = index
    }
  }

  /// The votes of the given round: the slot's PREPAREs or its COMMITs.
  @inline(__always)
  subscript(round: VotingPhase) -> VoteSet { round == .prepare ? prepareVotes : commitVotes }

  @inline(__always)
  mutating func add(_ vote: Vote, in round: VotingPhase, _ settings: Settings) {
    assert(vote.sequence == sequence)
    append(vote, in: round)
    guard hasAcceptedDigest(vote, in: settings) else { return }
    if round == .commit {
      commitTally += 1
    } else if isFromBackup(vote, in: settings) {
      prepareTally += 1
    }
  }

  /// Stores a vote without counting it.
  ///
  /// This function is never inlined, so that `add` stays small. The compiler can then inline `add`
  /// and avoid copying its `settings` argument.
  @inline(never)
  private mutating func append(_ vote: Vote, in round: VotingPhase) {
    if round == .prepare { prepareVotes.append(vote) } else { commitVotes.append(vote) }
  }

  @inline(__always)
  func hasVote(from replica: ReplicaID, in round: VotingPhase) -> Bool {
    round == .prepare ? prepareVotes.contains(replica) : commitVotes.contains(replica)
  }

  @inline(__always)
  func matchingVoteCount(in round: VotingPhase) -> Int {
    round == .prepare ? prepareTally : commitTally
  }

  /// Removes the PREPARE and COMMIT sent by `replica`, and resets `handledPhase`.
  ///
  /// If the rule `onePrePrepare` is disabled, a replica can accept a second, conflicting
  /// PRE-PREPARE. It first withdraws its own votes with this method.
  mutating func removeVotes(of replica: ReplicaID) {
    prepareVotes.remove(replica)
    commitVotes.remove(replica)
    isPrepareSkipped = false
    handledPhase = .empty
  }

  /// Discards the PRE-PREPARE and the votes of the view that has ended.
  mutating func leaveView() {
    prePrepare = nil
    batchIndex = nil
    prepareTally = 0
    commitTally = 0
    isPrepareSkipped = false
    handledPhase = .empty
    prepareVotes.removeAll()
    commitVotes.removeAll()
  }

  /// Saves the current prepared certificate, unless a certificate from the same or a higher view is
  /// already saved.
  mutating func savePreparedCertificate(in settings: Settings) {
    guard let proof = preparedProof(in: settings) else { return }
    if let certificate, certificate.view >= proof.view { return }
    certificate = proof
  }
}
