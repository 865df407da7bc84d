package import Evidence
package import PBFT

/// Explanations of what a NEW-VIEW proposes at each sequence number (§4.4).
extension EventFormatter {
  /// Explains why the new view proposes its request at the row's sequence number.
  ///
  /// Returns alternative texts, from longest to shortest, so that the caller can pick one that
  /// fits.
  package func reasons(_ row: NewViewRow, _ rulesOff: RuleSet) -> [String] {
    if row.isWrong { return mismatchReasons(row) }
    guard let computed = row.computed else {
      return [
        "V has no certificate for \(row.sequence.label), which stays empty because null-request is disabled",
        "stays empty, as null-request is disabled", "null-request is disabled",
      ]
    }
    guard case .proof(let view, let holders) = computed.reason else {
      return [
        "V has no certificate for \(row.sequence.label), so a null request fills the gap and later requests can execute",
        "no certificate, so a null request fills the gap", "null request fills the gap",
      ]
    }
    let digest = phrase(for: computed.digest)
    let conflictingProofs = row.proofs.filter { $0.digest != computed.digest }
    if rulesOff.contains(.highestView), row.proofs.count > 1 {
      return [
        "highest-view is disabled, so the lowest view (view \(view.name)) wins",
        "highest-view is disabled",
      ]
    }
    let holderNames = holders.sorted().map(\.description).joined(separator: " ")
    if let other = conflictingProofs.first {
      let loser = "\(phrase(for: other.digest)) from view \(other.view.name)"
      return other.view == view
        ? [
          "two requests prepared in view \(view.name), so the first in V wins",
          "conflict in view \(view.name), first in V wins",
        ]
        : [
          "the certificate from the highest view (view \(view.name), sent by \(holderNames)) overrides \(loser)",
          "the certificate from view \(view.name) overrides \(loser)",
          "view \(view.name) overrides \(loser)", "the highest view (\(view)) wins",
        ]
    }
    if row.proofs.count > 1 {
      return [
        "\(digest) prepared in \(row.proofs.count) views, and the highest (view \(view.name)) counts",
        "\(digest) in every view, the highest being view \(view.name)", "\(digest) in every view",
      ]
    }
    if holders.count == 1 {
      return [
        "one certificate (from \(holderNames)) is enough, as \(digest) may have committed in view \(view.name)",
        "one certificate is enough, as \(digest) may have committed in view \(view.name)",
        "one certificate is enough, as \(digest) may have committed",
        "one certificate is enough",
      ]
    }
    return [
      "\(digest) is the only prepared request (view \(view.name), reported by \(holderNames))",
      "\(digest) is the only prepared request", "only \(digest) prepared",
    ]
  }

  private func mismatchReasons(_ row: NewViewRow) -> [String] {
    let expected = row.computed.map { phrase(for: $0.digest) }
    let proposed = row.proposed.map { phrase(for: $0) }
    switch (proposed, expected) {
    case (nil, let expected?):
      return [
        "the NEW-VIEW omits this seq, but V requires \(expected)", "omitted: must be \(expected)",
      ]
    case (let proposed?, let expected?):
      return [
        "the NEW-VIEW proposes \(proposed), but V requires \(expected)", "must be \(expected)",
      ]
    default: return ["V does not justify this entry", "not in V"]
    }
  }
}
