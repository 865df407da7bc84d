package import Evidence
package import PBFT

/// Explanations of what a NEW-VIEW proposes at each sequence number (§4.4).
extension EventFormatter {
  /// Explains why the NEW-VIEW proposes the request shown in this row, or why that proposal is
  /// wrong or missing.
  ///
  /// Returns alternative texts, from longest to shortest, so that the caller can pick one that
  /// fits.
  package func reasonsForProposal(_ row: NewViewRow, _ rulesOff: RuleSet) -> [String] {
    if row.hasWrongProposal { return mismatchReasons(row) }
    guard let expectedProposal = row.expectedProposal else {
      return [
        "V has no certificate for \(row.sequence.label), which stays empty because null-request is disabled",
        "stays empty, as null-request is disabled", "null-request is disabled",
      ]
    }
    guard case .proof(let view, let certificateSenders) = expectedProposal.reason else {
      return [
        "V has no certificate for \(row.sequence.label), so a null request fills the gap and later requests can execute",
        "no certificate, so a null request fills the gap", "null request fills the gap",
      ]
    }
    let requestText = phrase(for: expectedProposal.digest)
    let conflictingCertificates = row.certificates.filter { $0.digest != expectedProposal.digest }
    if rulesOff.contains(.highestView), row.certificates.count > 1 {
      return [
        "highest-view is disabled, so the lowest view (view \(view.name)) wins",
        "highest-view is disabled",
      ]
    }
    let senderNames = certificateSenders.sorted().map(\.description).joined(separator: " ")
    if let conflictingCertificate = conflictingCertificates.first {
      let overriddenRequestText =
        "\(phrase(for: conflictingCertificate.digest)) from view \(conflictingCertificate.view.name)"
      return conflictingCertificate.view == view
        ? [
          "two requests prepared in view \(view.name), so the first in V wins",
          "conflict in view \(view.name), first in V wins",
        ]
        : [
          "the certificate from the highest view (view \(view.name), sent by \(senderNames)) overrides \(overriddenRequestText)",
          "the certificate from view \(view.name) overrides \(overriddenRequestText)",
          "view \(view.name) overrides \(overriddenRequestText)", "the highest view (\(view)) wins",
        ]
    }
    if row.certificates.count > 1 {
      return [
        "\(requestText) prepared in \(row.certificates.count) views, and the highest (view \(view.name)) counts",
        "\(requestText) in every view, the highest being view \(view.name)",
        "\(requestText) in every view",
      ]
    }
    if certificateSenders.count == 1 {
      return [
        "one certificate (from \(senderNames)) is enough, as \(requestText) may have committed in view \(view.name)",
        "one certificate is enough, as \(requestText) may have committed in view \(view.name)",
        "one certificate is enough, as \(requestText) may have committed",
        "one certificate is enough",
      ]
    }
    return [
      "\(requestText) is the only prepared request (view \(view.name), reported by \(senderNames))",
      "\(requestText) is the only prepared request", "only \(requestText) prepared",
    ]
  }

  private func mismatchReasons(_ row: NewViewRow) -> [String] {
    let expectedText = row.expectedProposal.map { phrase(for: $0.digest) }
    let proposedText = row.proposedDigest.map { phrase(for: $0) }
    switch (proposedText, expectedText) {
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
