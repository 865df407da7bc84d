package import Evidence
internal import Language
internal import PBFT

/// The words of the row in which the backups check a NEW-VIEW (§4.4).
extension ViewChangeCaptions {
  /// Returns the row's name, such as "R2 computes O", in several lengths.
  package func names(of check: NewViewCheck?) -> [String] {
    guard let check else { return ["backups' check"] }
    let subjects: [String] = [
      check.backups.map(\.description).joined(separator: ", "),
      pluralised(check.backups.count, "backup"),
    ]
    guard check.verdict == .agrees || check.verdict == .differs else { return subjects }
    let verb: String = agreeing("compute", with: check.backups.count)
    return [
      "\(subjects[0]) \(verb) \(formatter.proposalsLetter)", "\(subjects[0]) \(verb)",
      "backups compute",
    ]
  }

  package func text(of verdict: NewViewCheck.Verdict) -> String {
    switch verdict {
    case .agrees: "agrees"
    case .differs: "differs"
    case .skipped: "not checked"
    case .rejectedEarlier: "rejected"
    }
  }
}
