/// The procedure that chooses a new view's checkpoint and re-proposals from VIEW-CHANGEs that use
/// MACs (TOCS 2002, §4.5).
///
/// Such a VIEW-CHANGE carries claims about what its sender prepared, instead of proofs. This type
/// also records which replicas support each claim. The new primary, the backups that check its
/// NEW-VIEW and the user interface all use it.
///
/// The conditions documented here assume that no protocol rule is disabled.
public struct ClaimDecision: Hashable, Sendable {
  /// A checkpoint that some replica lists in the set *C* of its VIEW-CHANGE.
  public struct CheckpointCandidate: Hashable, Sendable {
    /// The checkpoint's sequence number and state digest.
    public let entry: Claims.Entry
    /// The replicas that claim to hold this checkpoint; f + 1 are needed.
    public let holders: [ReplicaID]
    /// The replicas whose stable checkpoint is at or below this checkpoint; a quorum is needed.
    public let replicasNotPastCheckpoint: [ReplicaID]
  }

  /// A batch that some replica lists as prepared, in the set *P* of its VIEW-CHANGE.
  public struct Candidate: Hashable, Sendable {
    /// The batch's sequence number and digest, and the view in which it is claimed to have
    /// prepared.
    public let entry: Claims.Entry
    public let claimants: [ReplicaID]
    /// The replicas that report no conflict with this candidate, and whose low watermark is below
    /// its sequence number.
    ///
    /// A conflict is a batch prepared at the same sequence number, either in a later view than the
    /// candidate, or in the same view with a different digest. Choosing the candidate needs a
    /// quorum of these replicas (condition A1 of TOCS 2002).
    public let nonConflictingReplicas: [ReplicaID]
    /// The replicas that pre-prepared this batch in the claimed view or later.
    ///
    /// Choosing the candidate needs f + 1 of these replicas (condition A2 of TOCS 2002).
    public let prePreparedReplicas: [ReplicaID]
  }

  /// The result for one sequence number.
  public enum ClaimResult: Hashable, Sendable {
    case chosen(Claims.Entry)
    case null
    /// Nothing can be chosen until more VIEW-CHANGEs arrive.
    case waits
  }

  /// The candidate batches and the decision for one sequence number above the chosen checkpoint.
  public struct Row: Hashable, Sendable {
    public let sequence: SequenceNumber
    /// The batches reported as prepared, sorted by descending view and then by digest.
    ///
    /// The first batch that meets conditions A1 and A2 of TOCS 2002 is chosen. If two batches with
    /// different digests meet them, neither has committed, so either choice is safe.
    public let candidates: [Candidate]
    /// The replicas that prepared nothing at this sequence number and whose low watermark is below
    /// it.
    ///
    /// Choosing the null request needs a quorum of these replicas (condition B of TOCS 2002).
    public let unpreparedReplicas: [ReplicaID]
    public let outcome: ClaimResult
  }

  /// The number of VIEW-CHANGEs that form a quorum, normally *2f + 1*.
  public let quorum: Int
  /// The size of the smallest group that is certain to include a correct replica, *f + 1*.
  public let weakQuorum: Int
  /// The claimed checkpoints, highest sequence number first.
  public let checkpointCandidates: [CheckpointCandidate]
  /// The checkpoint that the view starts from; nil if none qualifies yet.
  public private(set) var chosenCheckpoint: CheckpointCandidate?
  /// The decision for each sequence number above the chosen checkpoint, up to the highest that any
  /// replica reports as prepared.
  ///
  /// Reports above the new view's high watermark are ignored.
  public private(set) var rows: [Row] = []

  private let claims: [ReplicaClaims]
  private let rulesOff: RuleSet

  private struct ReplicaClaims: Hashable, Sendable {
    let replica: ReplicaID
    let claims: Claims
  }

  /// Runs the decision procedure on well-formed VIEW-CHANGEs, one per replica.
  public init(_ viewChanges: [ViewChange], members: Membership, logSize: Int, rulesOff: RuleSet) {
    let thresholds: Thresholds = Thresholds(members.cluster, without: rulesOff)
    let allClaims: [ReplicaClaims] = viewChanges.sorted { $0.replica < $1.replica }.compactMap {
      viewChange in
      viewChange.claims.map { ReplicaClaims(replica: viewChange.replica, claims: $0) }
    }
    (quorum, weakQuorum, claims, self.rulesOff) = (
      thresholds.newView, thresholds.weakQuorum, allClaims, rulesOff
    )
    checkpointCandidates = Set(allClaims.flatMap(\.claims.checkpoints))
      .sorted { ($1.sequence, $0.digest, $0.view) < ($0.sequence, $1.digest, $1.view) }
      .map { entry in
        CheckpointCandidate(
          entry: entry,
          holders: allClaims.filter { $0.claims.checkpoints.contains(entry) }.map(\.replica),
          replicasNotPastCheckpoint: allClaims.filter { $0.claims.low <= entry.sequence }.map(
            \.replica))
      }
    chosenCheckpoint = checkpointCandidates.first(where: isEligible)
    guard let startSequence = chosenCheckpoint?.entry.sequence else { return }
    let ignoresHighWatermark: Bool =
      rulesOff.contains(.withinWatermarks) || rulesOff.contains(.garbageCollection)
    // Ignore claims above `startSequence + logSize`. Nothing can have committed there, because a
    // quorum of replicas has its high watermark at or below that number.
    let maxSequence: SequenceNumber =
      startSequence + (ignoresHighWatermark ? Selection.maxRows : logSize)
    let highestPrepared: SequenceNumber =
      allClaims.flatMap(\.claims.prepared).map(\.sequence).filter {
        $0 > startSequence && $0 <= maxSequence
      }
      .max()
      ?? startSequence
    rows = (startSequence.number..<highestPrepared.number).map {
      decision(at: SequenceNumber($0 + 1))
    }
  }

  /// Returns whether the new view may start from this checkpoint.
  ///
  /// f + 1 replicas must hold the checkpoint, and a quorum must still have their log entries above
  /// it.
  private func isEligible(_ candidate: CheckpointCandidate) -> Bool {
    rulesOff.contains(.checkpointChoice)
      || (candidate.holders.count >= weakQuorum
        && candidate.replicasNotPastCheckpoint.count >= quorum)
  }

  private func replicas(where predicate: (Claims) -> Bool) -> [ReplicaID] {
    claims.filter { predicate($0.claims) }.map(\.replica)
  }

  private func decision(at n: SequenceNumber) -> Row {
    let candidates: [Candidate] = Set(claims.flatMap(\.claims.prepared).filter { $0.sequence == n })
      .sorted { ($1.view, $0.digest) < ($0.view, $1.digest) }.map(candidate)
    // Find the replicas that prepared nothing at n (condition B of TOCS 2002). A replica whose low
    // watermark has reached n does not count, because it has discarded that log entry.
    let unpreparedReplicas: [ReplicaID] = replicas { claims in
      (claims.low < n || rulesOff.contains(.nullBelow))
        && !claims.prepared.contains { $0.sequence == n }
    }
    let chosenCandidate: Candidate? = candidates.first {
      hasNonConflictingQuorum($0) && hasEnoughPrePrepares($0)
    }
    let outcome: ClaimResult =
      chosenCandidate.map { .chosen($0.entry) }
      ?? (unpreparedReplicas.count >= quorum ? .null : .waits)
    return Row(
      sequence: n, candidates: candidates, unpreparedReplicas: unpreparedReplicas, outcome: outcome)
  }

  private func candidate(_ entry: Claims.Entry) -> Candidate {
    let n: SequenceNumber = entry.sequence
    return Candidate(
      entry: entry, claimants: replicas { $0.prepared.contains(entry) },
      nonConflictingReplicas: replicas { claims in
        claims.low < n
          && claims.prepared.allSatisfy { $0.sequence != n || $0.view < entry.view || $0 == entry }
      },
      prePreparedReplicas: replicas { claims in
        claims.prePrepared.contains {
          $0.sequence == n && $0.digest == entry.digest && $0.view >= entry.view
        }
      })
  }

  /// Returns whether the replicas that report no conflict with the candidate form a quorum
  /// (condition A1 of TOCS 2002).
  ///
  /// Returns true if this check is disabled.
  private func hasNonConflictingQuorum(_ candidate: Candidate) -> Bool {
    candidate.nonConflictingReplicas.count >= quorum || rulesOff.contains(.noConflict)
  }

  /// Returns whether f + 1 replicas pre-prepared the batch, which shows that it was really proposed
  /// (condition A2 of TOCS 2002).
  ///
  /// Returns true if this check is disabled.
  private func hasEnoughPrePrepares(_ candidate: Candidate) -> Bool {
    candidate.prePreparedReplicas.count >= weakQuorum || rulesOff.contains(.vouchedPrepared)
  }

  /// The decisions that become the PRE-PREPAREs of the NEW-VIEW (its set *O*).
  ///
  /// Null requests at the end of the list are dropped if they only fill gaps. A null request that
  /// prepared in an earlier view is kept, because it may have committed.
  private var decisionsToPropose: ArraySlice<Row> {
    let lastProposedIndex: Int? = rows.lastIndex { row in
      guard case .chosen(let entry) = row.outcome else { return false }
      return entry.digest != Batch.null.digest || !rulesOff.contains(.preparedNullKept)
    }
    return rows[..<(lastProposedIndex.map { $0 + 1 } ?? 0)]
  }

  /// The batches that the new view re-proposes or, if they cannot be chosen yet, what the primary
  /// is waiting for.
  public var choice: Selection.Choice {
    guard claims.count >= quorum else {
      return .waits(
        Selection.Shortage(sequence: nil, actualCount: claims.count, requiredCount: quorum))
    }
    guard let startCheckpoint = chosenCheckpoint?.entry else {
      return .waits(checkpointHolderShortage)
    }
    if let undecidedRow = rows.first(where: { $0.outcome == .waits }) {
      return .waits(
        Selection.Shortage(
          sequence: undecidedRow.sequence, actualCount: undecidedRow.unpreparedReplicas.count,
          requiredCount: quorum))
    }
    let reproposals: [Selection.Row] = decisionsToPropose.compactMap { row in
      guard let chosenCandidate = row.candidates.first(where: { row.outcome == .chosen($0.entry) })
      else {
        return rulesOff.contains(.nullRequest)
          ? nil : Selection.Row(sequence: row.sequence, digest: Batch.null.digest, reason: .null)
      }
      return Selection.Row(
        sequence: row.sequence, digest: chosenCandidate.entry.digest,
        reason: .proof(chosenCandidate.entry.view, from: chosenCandidate.claimants))
    }
    let stableProof: StableProof =
      startCheckpoint.sequence == .zero
      ? .initial
      : StableProof(
        sequence: startCheckpoint.sequence, digest: startCheckpoint.digest, checkpoints: [])
    return .decided(
      Selection(
        minS: startCheckpoint.sequence,
        maxS: decisionsToPropose.last?.sequence ?? startCheckpoint.sequence,
        stableProof: stableProof,
        rows: reproposals))
  }

  /// How many replicas hold the best-supported checkpoint, compared with the f + 1 needed.
  ///
  /// A checkpoint is considered only if a quorum still has the log entries above it.
  private var checkpointHolderShortage: Selection.Shortage {
    let maxHolderCount: Int? = checkpointCandidates.filter {
      $0.replicasNotPastCheckpoint.count >= quorum
    }
    .map(
      \.holders.count
    ).max()
    return Selection.Shortage(
      sequence: nil, actualCount: maxHolderCount ?? 0, requiredCount: weakQuorum)
  }

  /// The result of each check that led to the decision.
  ///
  /// Candidates are checked in order until one is chosen. Checks that the user has disabled are
  /// omitted.
  public var ruleResults: [RuleResult] {
    var results: [RuleResult] = []
    for candidate in checkpointCandidates {
      let hasEnoughHolders: Bool = candidate.holders.count >= weakQuorum
      let (voteCount, requiredCount): (Int, Int) =
        hasEnoughHolders && candidate != chosenCheckpoint
        ? (candidate.replicasNotPastCheckpoint.count, quorum)
        : (candidate.holders.count, weakQuorum)
      results.append(
        .claimsCounted(
          for: .checkpointChoice, candidate.entry.sequence, have: voteCount, need: requiredCount))
      if candidate == chosenCheckpoint { break }
    }
    for row in rows { results += self.results(for: row) }
    return results.filter { !rulesOff.contains($0.rule) }
  }

  private func results(for row: Row) -> [RuleResult] {
    let n: SequenceNumber = row.sequence
    var results: [RuleResult] = []
    for candidate in row.candidates {
      let view: View = candidate.entry.view
      results.append(
        .claimsCounted(
          for: .noConflict, n, in: view, have: candidate.nonConflictingReplicas.count, need: quorum)
      )
      results.append(
        .claimsCounted(
          for: .vouchedPrepared, n, in: view, have: candidate.prePreparedReplicas.count,
          need: weakQuorum))
      guard row.outcome == .chosen(candidate.entry) else { continue }
      if candidate.entry.digest == Batch.null.digest {
        results.append(.preparedNullRequestKept(n))
      }
      return results
    }
    results.append(
      .claimsCounted(for: .nullBelow, n, have: row.unpreparedReplicas.count, need: quorum))
    if row.outcome == .null, n > decisionsToPropose.last?.sequence ?? .zero {
      results.append(.trailingNullRequestOmitted(n))
    }
    return results
  }
}
