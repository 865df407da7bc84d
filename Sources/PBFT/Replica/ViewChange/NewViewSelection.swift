/// The batches that a new view re-proposes: the set *O*, computed from the VIEW-CHANGEs *V* (§4.4).
///
/// The new primary and the backups that check its NEW-VIEW share this computation.
public struct Selection: Hashable, Sendable {
  /// The reason why a digest was chosen for a sequence number.
  public enum Reason: Hashable, Sendable {
    /// The replicas in `from` reported the digest as prepared in the given view.
    ///
    /// Among signed VIEW-CHANGEs, the certificate with the highest view wins, unless the rule
    /// `highest-view` is disabled.
    case proof(View, from: [ReplicaID])
    /// No prepared request was chosen for the sequence number, so it gets the null request.
    case null
  }

  /// The digest chosen for one sequence number in O.
  public struct Row: Hashable, Sendable {
    public let sequence: SequenceNumber
    public let digest: Digest
    public let reason: Reason
  }

  /// *min-s*: the latest stable checkpoint in V.
  public let minS: SequenceNumber
  /// *max-s*: the highest sequence number that the new view must re-propose, or min-s if there is
  /// none.
  public let maxS: SequenceNumber
  /// The proof that the checkpoint at min-s is stable.
  public let stableProof: StableProof
  /// The digests chosen for the sequence numbers above min-s, up to max-s.
  ///
  /// Rows may be missing because of the `maxRows` limit, or because null requests are disabled.
  public let rows: [Row]
  /// How many sequence numbers up to max-s are left out of `rows` because of the `maxRows` limit.
  public let omittedRowCount: Int
  /// The set *O* that the accepted NEW-VIEW contained; nil if it equals the set computed from V.
  ///
  /// The two sets can differ only if the user has disabled the check of O (the rule
  /// `new-view-computed`).
  public internal(set) var unverifiedPrePrepares: [PrePrepare]?

  /// The sequence numbers and digests that the new view actually starts with.
  public var reproposals: [(sequence: SequenceNumber, digest: Digest)] {
    unverifiedPrePrepares?.map { ($0.sequence, $0.digest) } ?? rows.map { ($0.sequence, $0.digest) }
  }

  /// The maximum number of sequence numbers that a new view re-proposes, equal to the largest
  /// allowed log size.
  ///
  /// The limit matters only with the watermarks disabled, when one PRE-PREPARE for n = 1,000,000
  /// would produce a million rows.
  public static let maxRows = 4_000

  /// Computes O from V.
  ///
  /// The VIEW-CHANGEs must have been found valid.
  public init(from viewChanges: [ViewChange], rulesOff: RuleSet) {
    // min-s is the latest stable checkpoint in V, and max-s is the highest sequence number of any
    // prepared certificate in V (§4.4).
    var latestStableProof = StableProof.initial
    for viewChange in viewChanges where viewChange.stable.sequence > latestStableProof.sequence {
      latestStableProof = viewChange.stable
    }
    let minS = latestStableProof.sequence
    let maxS: SequenceNumber = viewChanges.flatMap(\.prepared).map(\.sequence).reduce(minS, max)
    let certificates: [SequenceNumber: [CertificateSummary]] = Self.certificatesBySequence(
      in: viewChanges)
    var rows: [Row] = []
    let lastSequence = min(maxS, minS + Self.maxRows)
    for number in minS.number..<lastSequence.number {
      let n = SequenceNumber(number + 1)
      // Choose the certificate for n with the highest view, or the null request if there is none
      // (§4.4).
      let candidates: [CertificateSummary] = certificates[n] ?? []
      var chosenCertificate: CertificateSummary? = candidates.filter { $0.view >= View(0) }.max {
        $0.view < $1.view
      }
      if rulesOff.contains(.highestView) {
        chosenCertificate = candidates.filter { $0.view < View(.max) }.min { $0.view < $1.view }
      }
      if let chosenCertificate {
        let certificateSenders = viewChanges.indices.filter { viewChangeIndex in
          candidates.contains {
            $0.viewChangeIndex == viewChangeIndex && $0.view == chosenCertificate.view
              && $0.digest == chosenCertificate.digest
          }
        }.map { viewChanges[$0].replica }.sorted()
        rows.append(
          Row(
            sequence: n, digest: chosenCertificate.digest,
            reason: .proof(chosenCertificate.view, from: certificateSenders)))
      } else if !rulesOff.contains(.nullRequest) {
        rows.append(Row(sequence: n, digest: Batch.null.digest, reason: .null))
      }
    }
    self.minS = minS
    self.maxS = maxS
    self.stableProof = latestStableProof
    self.rows = rows
    omittedRowCount = maxS.number - lastSequence.number
  }
}

extension Selection {
  /// The parts of a prepared certificate that the selection depends on.
  private struct CertificateSummary {
    let view: View
    let digest: Digest
    /// The index in V of the VIEW-CHANGE that contains the certificate.
    let viewChangeIndex: Int
  }

  /// The certificates for each sequence number, in the order of V.
  private static func certificatesBySequence(in viewChanges: [ViewChange]) -> [SequenceNumber:
    [CertificateSummary]]
  {
    var certificates: [SequenceNumber: [CertificateSummary]] = [:]
    for viewChangeIndex in viewChanges.indices {
      for proof in viewChanges[viewChangeIndex].prepared {
        certificates[proof.sequence, default: []].append(
          CertificateSummary(
            view: proof.view, digest: proof.digest, viewChangeIndex: viewChangeIndex))
      }
    }
    return certificates
  }

  /// Creates a selection from rows that have already been chosen.
  ///
  /// View changes with MACs use this initialiser, because they choose the rows by a different
  /// procedure.
  init(minS: SequenceNumber, maxS: SequenceNumber, stableProof: StableProof, rows: [Row]) {
    (self.minS, self.maxS, self.stableProof, self.rows) = (minS, maxS, stableProof, rows)
    omittedRowCount = 0
  }

  /// Explains how the digests in O were chosen, as a list of rule results.
  ///
  /// Each null request gets one result. If the rule `highest-view` is enabled, so does each chosen
  /// certificate, and each lower view whose certificate it supersedes.
  static func ruleResults(
    on viewChanges: [ViewChange], _ selection: Selection, _ rulesOff: RuleSet
  ) -> [RuleResult] {
    let certificates: [SequenceNumber: [CertificateSummary]] = certificatesBySequence(
      in: viewChanges)
    var results: [RuleResult] = []
    for row in selection.rows {
      let n = row.sequence
      guard case .proof(let view, _) = row.reason else {
        results.append(.filledWithNull(n))
        continue
      }
      if !rulesOff.contains(.highestView) {
        results.append(.certificateChosen(n, of: view))
        let lowerViews: Set<View> = Set((certificates[n] ?? []).map(\.view).filter { $0 < view })
        results += lowerViews.sorted().map { .certificateSuperseded(n, of: $0, by: view) }
      }
    }
    return results
  }
}

/// Decides whether enough VIEW-CHANGEs have arrived to choose the new view's re-proposals.
extension Selection {
  /// The outcome of trying to choose the re-proposals from the VIEW-CHANGEs received so far.
  public enum Choice: Hashable, Sendable {
    case decided(Selection)
    /// More VIEW-CHANGEs are needed.
    case waits(Shortage)
  }

  /// A count that is still too low for the new primary to choose its re-proposals.
  ///
  /// It counts one of the following:
  /// - The VIEW-CHANGEs received.
  /// - The replicas that hold a checkpoint from which the view could start.
  /// - The replicas that prepared nothing at `sequence`.
  public struct Shortage: Hashable, Sendable {
    /// The undecided sequence number, or nil if no starting checkpoint has been chosen yet.
    public let sequence: SequenceNumber?
    public let actualCount: Int
    public let requiredCount: Int
  }

  /// Chooses the new view's re-proposals from VIEW-CHANGEs that have already been validated.
  ///
  /// Signed VIEW-CHANGEs always yield a decision. VIEW-CHANGEs with MACs carry no proofs and must
  /// corroborate one another, so more may be needed.
  public static func choose(
    from viewChanges: [ViewChange], by members: Membership, logSize: Int, rulesOff: RuleSet
  ) -> Choice {
    viewChanges.contains { $0.claims != nil }
      ? ClaimDecision(viewChanges, members: members, logSize: logSize, rulesOff: rulesOff).choice
      : .decided(Selection(from: viewChanges, rulesOff: rulesOff))
  }
}
