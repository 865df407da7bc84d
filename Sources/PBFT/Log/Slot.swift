/// What one replica knows about one sequence number (§4.2).
///
/// A slot keeps only what was received. How far agreement has come is worked out from that, as the
/// paper's predicates are, so the two cannot disagree; what matches is counted as it comes, and a debug
/// build counts again whenever it asks.
public struct Slot: Hashable, Sendable {
  /// The number.
  public let sequence: SequenceNumber
  /// The PRE-PREPARE accepted in the current view.
  public private(set) var prePrepare: PrePrepare?
  /// The batches known for this number, in order of arrival; normally one.
  public private(set) var batches = Batches()
  /// The PREPAREs of the current view; the own one is among them.
  private(set) var prepareVotes = VoteSet()
  /// The COMMITs of the current view, likewise.
  private(set) var commitVotes = VoteSet()
  /// The proof that something prepared here in an earlier view, of the highest such view.
  ///
  /// Kept until the number is below a stable checkpoint, whatever happens in later views (§4.4).
  public internal(set) var certificate: PreparedProof?
  /// The last phase that the replica has acted on in this view.
  var handledPhase = Phase.empty
  /// Executed before its turn, which only happens without the rule `execute-in-order`.
  var isExecutedEarly = false

  /// Where the requests of the accepted PRE-PREPARE are among the batches, once they are known.
  private(set) var batchIndex: Int?
  /// How many PREPAREs and COMMITs match the accepted PRE-PREPARE.
  private var prepareTally = 0
  private var commitTally = 0

  /// The PREPAREs of the current view, one of each sender, in order of arrival; the own one among them.
  public var prepares: [Prepare] { prepareVotes.map { Prepare($0) } }
  /// The COMMITs of the current view, likewise.
  public var commits: [Commit] { commitVotes.map { Commit($0) } }

  init(for sequence: SequenceNumber) { self.sequence = sequence }

  // What follows is asked of every slot at every message. It is inlined, so that asking copies nothing.

  /// The requests that the accepted PRE-PREPARE orders, where they are known.
  public var batch: Batch? { batchIndex.map { batches[$0] } }

  /// Whether a PRE-PREPARE has been accepted and its requests are known.
  @inline(__always)
  var hasBatch: Bool { batchIndex != nil }

  /// How many PREPAREs count: from backups, for the accepted digest.
  @inline(__always)
  public func matchingPrepares(in settings: Settings) -> Int {
    assert(prepareTally == prepareVotes.count { matches(prepare: $0, in: settings) })
    return prepareTally
  }

  /// How many COMMITs count: for the accepted digest.
  @inline(__always)
  public func matchingCommits() -> Int { commitTally }

  /// Whether a PREPARE counts for the accepted PRE-PREPARE.
  @inline(__always)
  private func matches(prepare: Vote, in settings: Settings) -> Bool {
    hasAcceptedDigest(prepare, in: settings) && isFromBackup(prepare, in: settings)
  }

  /// The primary's PRE-PREPARE is its vote; a PREPARE in its name would be a second one (§4.2).
  @inline(__always)
  private func isFromBackup(_ vote: Vote, in settings: Settings) -> Bool {
    guard let view = prePrepare?.view else { return false }
    return vote.replica != settings.primary(of: view) || settings.rulesOff.contains(.notFromPrimary)
  }

  /// A slot holds only votes for its sequence number and the current view, so only the digest can differ.
  @inline(__always)
  private func hasAcceptedDigest(_ vote: Vote, in settings: Settings) -> Bool {
    guard let prePrepare else { return false }
    return vote.digest == prePrepare.digest || settings.rulesOff.contains(.voteForOtherDigest)
  }

  /// How far agreement has come in the current view.
  @inline(__always)
  public func phase(in settings: Settings) -> Phase {
    // pre-prepared: the PRE-PREPARE and its requests are in the log (§4.2).
    guard hasBatch else { return .empty }
    // prepared: and 2f PREPAREs of different backups match it (§4.2).
    let needed = settings.needs.prepares
    guard matchingPrepares(in: settings) >= needed else { return .prePrepared }
    // committed-local: prepared, and 2f + 1 COMMITs of different replicas match it (§4.2).
    if settings.rulesOff.contains(.committed) { return .committed }
    assert(commitTally == commitVotes.count { hasAcceptedDigest($0, in: settings) })
    return matchingCommits() >= settings.needs.quorum ? .committed : .prepared
  }

  /// The first phase that the slot has reached and the replica has not acted on.
  @inline(__always)
  func unhandledPhase(in settings: Settings) -> Phase? {
    handledPhase < phase(in: settings) ? Phase(rawValue: handledPhase.rawValue + 1) : nil
  }

  /// The proof that the accepted PRE-PREPARE prepared here, if it did.
  func proof(in settings: Settings) -> PreparedProof? {
    guard let prePrepare, phase(in: settings) >= .prepared else { return nil }
    let matching = prepareVotes.filter { matches(prepare: $0, in: settings) }
    return PreparedProof(
      prePrepare: prePrepare, prepares: matching.prefix(settings.needs.prepares).map { Prepare($0) }
    )
  }

  /// That it prepared, for the disk.
  func preparedRecord(in settings: Settings) -> StableRecord? {
    proof(in: settings).map { .prepared($0, batch) }
  }

  /// What decided this number, for the disk.
  func committedRecord(in settings: Settings) -> StableRecord? {
    guard let prePrepare, let batch else { return nil }
    let matching = commitVotes.filter { hasAcceptedDigest($0, in: settings) }
    return .committed(prePrepare, matching.map { Commit($0) }, batch)
  }

  /// Accepts a PRE-PREPARE, which votes that have come before it may match.
  @inline(__always)
  mutating func accept(_ prePrepare: PrePrepare, in settings: Settings) {
    self.prePrepare = prePrepare
    batchIndex = batches.firstIndex { $0.digest == prePrepare.digest }
    countAgain(in: settings)
  }

  /// Counts the votes once more: what matches has changed.
  mutating func countAgain(in settings: Settings) {
    prepareTally =
      prepareVotes.isEmpty ? 0 : prepareVotes.count { matches(prepare: $0, in: settings) }
    commitTally =
      commitVotes.isEmpty ? 0 : commitVotes.count { hasAcceptedDigest($0, in: settings) }
  }

  /// Adds requests, which become those of the accepted PRE-PREPARE if it has their digest, or if nobody
  /// looks at it.
  mutating func add(_ batch: Batch, whateverItsDigest: Bool = false) {
    let index = batches.firstIndex { $0.digest == batch.digest } ?? batches.count
    if index == batches.count { batches.append(batch) }
    if let prePrepare, batch.digest == prePrepare.digest || whateverItsDigest {
      batchIndex = index
    }
  }

  /// The PREPAREs or the COMMITs.
  @inline(__always)
  subscript(round: Round) -> VoteSet { round == .prepare ? prepareVotes : commitVotes }

  @inline(__always)
  mutating func add(_ vote: Vote, in round: Round, _ settings: Settings) {
    assert(vote.sequence == sequence)
    append(vote, in: round)
    guard hasAcceptedDigest(vote, in: settings) else { return }
    if round == .commit {
      commitTally += 1
    } else if isFromBackup(vote, in: settings) {
      prepareTally += 1
    }
  }

  /// Kept out of line, so that `add` is small enough to be inlined and does not copy the settings.
  @inline(never)
  private mutating func append(_ vote: Vote, in round: Round) {
    if round == .prepare { prepareVotes.append(vote) } else { commitVotes.append(vote) }
  }

  @inline(__always)
  func hasVote(from replica: ReplicaID, in round: Round) -> Bool {
    round == .prepare ? prepareVotes.contains(replica) : commitVotes.contains(replica)
  }

  @inline(__always)
  func matchingVotes(in round: Round) -> Int { round == .prepare ? prepareTally : commitTally }

  /// Takes back what a replica has voted, before it accepts another PRE-PREPARE.
  mutating func removeVotes(of replica: ReplicaID) {
    prepareVotes.remove(replica)
    commitVotes.remove(replica)
    handledPhase = .empty
  }

  /// Discards the PRE-PREPARE and the votes of the view that has ended.
  mutating func leaveView() {
    prePrepare = nil
    batchIndex = nil
    prepareTally = 0
    commitTally = 0
    handledPhase = .empty
    prepareVotes.removeAll()
    commitVotes.removeAll()
  }

  /// Keeps the proof of what prepared, unless one of a higher view is kept already.
  mutating func keepCertificate(in settings: Settings) {
    guard let proof = proof(in: settings) else { return }
    if let certificate, certificate.view >= proof.view { return }
    certificate = proof
  }
}
