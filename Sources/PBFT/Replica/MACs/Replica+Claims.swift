/// What a replica claims in a VIEW-CHANGE with MACs, and which claims it accepts (TOCS 2002).
extension Replica {
  /// *P*, *Q* and *C*, as a VIEW-CHANGE would report them now.
  public var claims: Claims {
    let h: SequenceNumber = stable.sequence
    let isClaimed: (Claims.Entry) -> Bool = { $0.sequence > h && isInWindow($0.sequence, above: h) }
    let later: [Claims.Entry] = ownCheckpoints.filter { $0.sequence > h }
      .suffix(settings.logSize).map { Claims.Entry($0.sequence, $0.digest) }
    let prepared: [Claims.Entry] = log.slots.compactMap { slot in
      ((isActive ? slot.proof(in: settings) : nil) ?? slot.certificate).map {
        Claims.Entry($0.sequence, $0.digest, in: $0.view)
      }
    }
    return Claims(
      low: h, checkpoints: [Claims.Entry(h, stable.digest ?? Snapshot().digest)] + later,
      prepared: isOff(.proofsInViewChange) ? [] : prepared.filter(isClaimed),
      prePrepared: macs.prePrepared.filter(isClaimed)
        .sorted { ($0.sequence, $0.view) < ($1.sequence, $1.view) })
  }

  /// The most digests that *Q* holds for one sequence number: f + 2, as in the authors' library.
  private var digestsPerSequence: Int { needs.weak + 1 }

  /// Adds to *Q* a digest that this replica proposes or votes for.
  mutating func recordPrePrepared(_ entry: Claims.Entry) {
    let n: SequenceNumber = entry.sequence
    let keepsOthers: Bool = !isOff(.prePreparedSet)
    macs.prePrepared.removeAll { $0.sequence == n && ($0.digest == entry.digest || !keepsOthers) }
    macs.prePrepared.append(entry)
    let held: [Claims.Entry] = macs.prePrepared.filter { $0.sequence == n }
    guard held.count > digestsPerSequence else { return }
    // The lowest view goes, unless its digest is the one in P.
    let prepared: Digest? = log[n]?.certificate?.digest
    let oldest: Claims.Entry? = held.filter { $0.digest != prepared }.min { $0.view < $1.view }
    macs.prePrepared.removeAll { $0 == oldest }
  }

  mutating func recordPrePrepared(_ prePrepare: PrePrepare) {
    recordPrePrepared(Claims.Entry(prePrepare.sequence, prePrepare.digest, in: prePrepare.view))
  }

  /// Makes its VIEW-CHANGE for the view that it has just moved to.
  func viewChangeWithClaims(_ effects: inout [Effect]) -> ViewChange {
    let claims: Claims = claims
    let values: Values = Values(.have, claims.prePrepared.count, .view, view.number)
    if !isOff(.prePreparedSet) {
      let verdict: Verdict = claims.prePrepared.isEmpty ? .notYet : .accepted
      report(.details, .held(RuleResult(.prePreparedSet, verdict, values)), &effects)
    }
    return ViewChange(view: view, claims: claims, replica: id, by: signer)
  }

  /// What makes the claims of a VIEW-CHANGE malformed, or nil.
  ///
  /// Whether they are true cannot be checked here: ``ClaimDecision`` weighs them against the others.
  func rejectionOfClaims(in viewChange: ViewChange) -> RuleResult? {
    let h: SequenceNumber = viewChange.low
    func refused(_ n: SequenceNumber) -> RuleResult {
      .refused(
        .claimsInWindow,
        Values(.n, n.number, .low, h.number, .high, (h + settings.logSize).number))
    }
    guard let claims = viewChange.claims, h >= .zero,
      claims.checkpoints.contains(where: { $0.sequence == h }),
      claims.checkpoints.count <= settings.logSize + 1
    else { return refused(h) }
    if let early = claims.checkpoints.first(where: { $0.sequence < h }) {
      return refused(early.sequence)
    }
    for (entries, most) in [(claims.prepared, 1), (claims.prePrepared, digestsPerSequence)] {
      var counts: [SequenceNumber: Int] = [:]
      for entry in entries {
        counts[entry.sequence, default: 0] += 1
        guard entry.sequence > h, isInWindow(entry.sequence, above: h),
          entry.view >= View(0, in: viewChange.view.epoch), entry.view < viewChange.view,
          counts[entry.sequence, default: 0] <= most
        else { return refused(entry.sequence) }
      }
    }
    return nil
  }
}
