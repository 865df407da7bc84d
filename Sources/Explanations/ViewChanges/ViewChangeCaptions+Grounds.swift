internal import Evidence
internal import Language
package import PBFT
internal import Simulation

/// Says in a few words how the VIEW-CHANGEs lead to each entry of the NEW-VIEW (§4.4).
extension ViewChangeCaptions {
  /// What a VIEW-CHANGE has for a prepared request; with MACs, it carries no proof.
  package var reportNoun: String { world.settings.usesMACs ? "claim" : "certificate" }

  /// The derivation of O, once the new primary has VIEW-CHANGEs to compute from.
  private var derivation: NewViewDerivation? {
    table.derivations.first.flatMap { $0.viewChanges.isEmpty ? nil : $0 }
  }

  /// The sequence numbers that bound O, with their names in the paper.
  ///
  /// The 2002 paper calls the checkpoint h, and has no name for the upper bound.
  package var bounds: [(name: String, n: SequenceNumber)] {
    guard let derivation, derivation.areProposalsDetermined else { return [] }
    let selection: Selection = derivation.expectedProposals
    return world.settings.usesMACs
      ? [("h", selection.minS)] : [("min-s", selection.minS), ("max-s", selection.maxS)]
  }

  /// Returns the rule that decides the entry for `n`, longest first; empty if none does yet.
  package func grounds(at n: SequenceNumber) -> [String] {
    guard let derivation else { return [] }
    let selection: Selection = derivation.expectedProposals
    if n <= selection.minS { return ["in the checkpoint", "checkpoint", "ckpt"] }
    let reports: [Report] = derivation.viewChanges.flatMap { Self.reports(in: $0, at: n) }
    guard let first = reports.first else {
      // With MACs, a VIEW-CHANGE may still claim that the request pre-prepared.
      if world.settings.usesMACs { return ["none prepared", "none"] }
      let isBeyondO: Bool = n > selection.maxS && selection.maxS > selection.minS
      return isBeyondO ? ["above max-s", "none"] : ["no certificate", "no cert.", "none"]
    }
    let chosen: Selection.Reason? = selection.rows.first { $0.sequence == n }?.reason
    guard case .proof(let view, _)? = chosen else {
      if derivation.areProposalsDetermined { return ["too few vouch", "too few", "few"] }
      return derivation.rows.contains { $0.sequence == n && isDisputed($0) }
        ? ["undecided", "?"] : count(of: reports)
    }
    if reports.allSatisfy({ $0.digest == first.digest && $0.view == first.view }) {
      return count(of: reports)
    }
    let latest: [Report] = reports.filter { $0.view >= view }
    if latest.allSatisfy({ $0.view == view && $0.digest == latest[0].digest }) {
      return ["highest view", "highest", "\(view)"]
    }
    if world.settings.usesMACs { return ["vouched for", "vouched", "A2"] }
    return latest.contains { $0.view > view }
      ? ["lowest view", "lowest", "\(view)"] : ["first in V", "first", "1st"]
  }

  private func count(of reports: [Report]) -> [String] {
    let short: String = world.settings.usesMACs ? "claim" : "cert"
    return [pluralised(reports.count, reportNoun), pluralised(reports.count, short), short, ""]
  }

  private struct Report {
    let digest: Digest
    let view: View
  }

  private static func reports(in message: ViewChange, at n: SequenceNumber) -> [Report] {
    let entries: [Claims.Entry] =
      message.claims?.prepared
      ?? message.prepared.map { Claims.Entry($0.sequence, $0.digest, in: $0.view) }
    return entries.filter { $0.sequence == n }.map { Report(digest: $0.digest, view: $0.view) }
  }
}
