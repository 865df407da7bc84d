/// Builds and validates the VIEW-CHANGE that is used with MACs.
///
/// Instead of certificates, this message carries unproven claims about the sender's log (TOCS 2002,
/// §4.5).
extension Replica {
  /// The prepared (*P*), pre-prepared (*Q*) and checkpoint (*C*) sets that this replica would
  /// report in a VIEW-CHANGE.
  public var claims: Claims {
    let h: SequenceNumber = stableProof.sequence
    let isInLogWindow: (Claims.Entry) -> Bool = {
      $0.sequence > h && isInWindow($0.sequence, above: h)
    }
    let laterCheckpoints: [Claims.Entry] = ownCheckpoints.filter { $0.sequence > h }
      .suffix(settings.logSize).map { Claims.Entry($0.sequence, $0.digest) }
    let preparedEntries: [Claims.Entry] = log.slots.compactMap { slot in
      ((isActive ? slot.preparedProof(in: settings) : nil) ?? slot.certificate).map {
        Claims.Entry($0.sequence, $0.digest, in: $0.view)
      }
    }
    return Claims(
      low: h,
      checkpoints: [Claims.Entry(h, stableProof.digest ?? Snapshot().digest)] + laterCheckpoints,
      prepared: isOff(.proofsInViewChange) ? [] : preparedEntries.filter(isInLogWindow),
      prePrepared: macState.prePrepared.filter(isInLogWindow)
        .sorted { ($0.sequence, $0.view) < ($1.sequence, $1.view) })
  }

  /// Adds a digest that this replica proposes or votes for to its pre-prepared set *Q*.
  ///
  /// *Q* can hold any number of digests per sequence number, until a stable checkpoint covers that
  /// sequence number (TOCS 2002, §4.5). If the rule `pre-prepared-set` is off, the new digest
  /// replaces the previous one.
  ///
  /// Keeping only the last few digests could leave a batch that prepared in an early view without
  /// its f + 1 witnesses. Neither it nor the null request could then be chosen.
  mutating func recordPrePrepared(_ entry: Claims.Entry) {
    let n: SequenceNumber = entry.sequence
    let keepsOtherDigests: Bool = isOn(.prePreparedSet)
    macState.prePrepared.removeAll {
      $0.sequence == n && ($0.digest == entry.digest || !keepsOtherDigests)
    }
    macState.prePrepared.append(entry)
  }

  mutating func recordPrePrepared(_ prePrepare: PrePrepare) {
    recordPrePrepared(Claims.Entry(prePrepare.sequence, prePrepare.digest, in: prePrepare.view))
  }

  /// Multicasts the VIEW-CHANGE used with MACs, which describes the replica's log without proofs.
  mutating func sendViewChangeWithClaims(after previousView: View, _ effects: inout [Effect]) {
    // This call reports the number of prepared certificates. Its result is unused, because a
    // VIEW-CHANGE with MACs carries no certificates.
    _ = preparedCertificates(&effects)
    let claims: Claims = claims
    if isOn(.prePreparedSet) {
      reportDetail(.prePreparedSetSent(claims.prePrepared.count, for: view), &effects)
    }
    let viewChange: ViewChange = ViewChange(view: view, claims: claims, replica: id, by: signer)
    macState.lastViewChange = viewChange
    multicast(viewChange, &effects)
    updateAcknowledgements(after: previousView, &effects)
  }

  /// Returns a rejection if a VIEW-CHANGE with MACs has a malformed prepared, pre-prepared or
  /// checkpoint set; otherwise nil.
  ///
  /// Whether the entries are true cannot be checked here: ``ClaimDecision`` compares them with
  /// those of the other replicas.
  func rejectionIfClaimsMalformed(in viewChange: ViewChange) -> RuleResult? {
    let h: SequenceNumber = viewChange.lowWatermark
    func rejection(_ n: SequenceNumber) -> RuleResult {
      .malformedClaim(n, low: h, high: h + settings.logSize)
    }
    guard let claims = viewChange.claims, h >= .zero,
      claims.checkpoints.contains(where: { $0.sequence == h }),
      claims.checkpoints.count <= settings.logSize + 1
    else { return rejection(h) }
    if let checkpointBelowWatermark = claims.checkpoints.first(where: { $0.sequence < h }) {
      return rejection(checkpointBelowWatermark.sequence)
    }
    for entry in claims.prepared + claims.prePrepared {
      guard entry.sequence > h, isInWindow(entry.sequence, above: h),
        entry.view >= View(0, in: viewChange.view.epoch), entry.view < viewChange.view
      else { return rejection(entry.sequence) }
    }
    // The prepared set must not list a sequence number twice.
    var seenSequences: Set<SequenceNumber> = []
    return claims.prepared.first { !seenSequences.insert($0.sequence).inserted }.map {
      rejection($0.sequence)
    }
  }
}
