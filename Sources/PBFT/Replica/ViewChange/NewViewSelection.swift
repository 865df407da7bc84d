/// The batches that a new view re-proposes: the set *O*, computed from the VIEW-CHANGEs *V* (§4.4).
///
/// The new primary computes it to build the NEW-VIEW, and backups recompute it to check that
/// message.
public struct Selection: Hashable, Sendable {
  /// The reason why a digest was chosen for a sequence number.
  public enum Reason: Hashable, Sendable {
    /// The request was prepared in the given view, according to the VIEW-CHANGEs of the replicas in
    /// `from`.
    ///
    /// If signed VIEW-CHANGEs hold several certificates for a sequence number, the one from the
    /// highest view is chosen. The user can disable this rule (`highest-view`).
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
  ///
  /// In a view change with MACs, it names the checkpoint but holds no CHECKPOINT messages.
  public let stableProof: StableProof
  /// The digest chosen for each sequence number above min-s, up to max-s.
  ///
  /// There are at most `maxRows` rows. If the user has disabled null requests, a sequence number
  /// with no prepared request has no row.
  public let rows: [Row]
  /// How many sequence numbers up to max-s are left out of `rows` because of the `maxRows` limit.
  public let omittedRowCount: Int
  /// The PRE-PREPAREs of a NEW-VIEW that was accepted although its set *O* is wrong; otherwise nil.
  ///
  /// This can happen only if the user has disabled the check of O (the rule `new-view-computed`).
  public internal(set) var unverifiedPrePrepares: [PrePrepare]?

  /// The sequence numbers and digests that the new view re-proposes.
  ///
  /// They come from `rows`, unless a NEW-VIEW with a different set O was accepted.
  public var reproposals: [(sequence: SequenceNumber, digest: Digest)] {
    unverifiedPrePrepares?.map { ($0.sequence, $0.digest) } ?? rows.map { ($0.sequence, $0.digest) }
  }

  /// The maximum number of sequence numbers that a new view re-proposes, equal to the largest
  /// allowed log size.
  ///
  /// The limit is needed because the user can disable the high watermark. One request prepared at
  /// sequence number 1,000,000 would then produce a million rows.
  public static let maxRows = 4_000

  /// Computes O from V.
  ///
  /// The VIEW-CHANGEs must have been found valid.
  public init(from viewChanges: [ViewChange], rulesOff: RuleSet) {
    // min-s is the latest stable checkpoint in V, and max-s is the highest sequence number of any
    // prepared certificate in V (§4.4).
    var latestStableProof = StableProof.initial
    for viewChange in viewChanges where viewChange.stableProof.sequence > latestStableProof.sequence
    {
      latestStableProof = viewChange.stableProof
    }
    let minS = latestStableProof.sequence
    let maxS: SequenceNumber = viewChanges.flatMap(\.prepared).map(\.sequence).reduce(minS, max)
    let certificates: [SequenceNumber: [CertificateSummary]] = Self.certificatesBySequence(
      in: viewChanges)
    var rows: [Row] = []
    let lastSequence = min(maxS, minS + Self.maxRows)
    for number in minS.number..<lastSequence.number {
      let n = SequenceNumber(number + 1)
      // By default, choose the certificate for n with the highest view, or the null request if
      // there is none (§4.4).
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

  /// Explains how each digest in O was chosen.
  ///
  /// The results report the null requests, the chosen certificates and the superseded certificates.
  /// Certificates are not reported if the rule `highest-view` is disabled.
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

  /// Why the new primary must wait for more VIEW-CHANGEs.
  ///
  /// There are three possible reasons:
  /// - Too few replicas have sent a VIEW-CHANGE.
  /// - Too few report a checkpoint from which the view could start.
  /// - Too few report that they prepared nothing at `sequence`.
  public struct Shortage: Hashable, Sendable {
    /// The lowest sequence number for which the primary cannot choose a request yet.
    ///
    /// It is nil if the primary has not yet chosen the checkpoint from which the view starts.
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
