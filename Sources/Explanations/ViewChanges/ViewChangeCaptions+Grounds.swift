internal import Evidence
internal import Language
package import PBFT
internal import Simulation

/// Says in a few words how the VIEW-CHANGEs lead to each entry of the NEW-VIEW (§4.4).
extension ViewChangeCaptions {
  /// What a VIEW-CHANGE has for a prepared request; with MACs, it carries no proof.
  package var reportNoun: String { world.settings.usesMACs ? "claim" : "certificate" }

  /// Returns what the VIEW-CHANGEs in V report for `n`, longest first.
  ///
  /// The result is empty while the new primary has no VIEW-CHANGE to compute from.
  package func grounds(at n: SequenceNumber) -> [String] {
    guard let derivation = table.derivations.first, !derivation.viewChanges.isEmpty else {
      return []
    }
    if n <= derivation.expectedProposals.minS { return ["in the checkpoint", "checkpoint", ""] }
    let reports: [Report] = derivation.viewChanges.flatMap { Self.reports(in: $0, at: n) }
    guard let first = reports.first else {
      // With MACs, a VIEW-CHANGE may still claim that the request pre-prepared.
      return [world.settings.usesMACs ? "none prepared" : "no certificate", "none", "0"]
    }
    let count: String = "\(reports.count)"
    if reports.count == 1 { return ["1, from \(first.sender)", count] }
    guard reports.contains(where: { $0.digest != first.digest }) else {
      return [pluralised(reports.count, reportNoun), count]
    }
    let shares: String = reports.map(\.digest).uniqued()
      .map { digest in String(reports.count { $0.digest == digest }) }.joined(separator: ":")
    guard let view = decidingView(among: reports, at: n, derivation) else {
      return ["conflict, \(shares)", "conflict", shares]
    }
    return ["view \(view.name) wins", "\(view) wins", shares]
  }

  private struct Report {
    let sender: ReplicaID
    let digest: Digest
    let view: View
  }

  private static func reports(in message: ViewChange, at n: SequenceNumber) -> [Report] {
    let entries: [Claims.Entry] =
      message.claims?.prepared
      ?? message.prepared.map { Claims.Entry($0.sequence, $0.digest, in: $0.view) }
    return entries.filter { $0.sequence == n }.map {
      Report(sender: message.replica, digest: $0.digest, view: $0.view)
    }
  }

  /// Returns the view of the chosen request's latest report, unless a rival is from that view too.
  private func decidingView(
    among reports: [Report], at n: SequenceNumber, _ derivation: NewViewDerivation
  ) -> View? {
    let chosen: Digest? = derivation.rows.first { $0.sequence == n }?.expectedProposal?.digest
    guard let view = reports.filter({ $0.digest == chosen }).map(\.view).max() else { return nil }
    return reports.allSatisfy { $0.digest == chosen || $0.view != view } ? view : nil
  }
}
