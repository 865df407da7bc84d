internal import PBFT
internal import Simulation

/// The rows of a PBFT view change (§4.4).
extension ViewChangeTable {
  mutating func fillForPBFT(in world: World) {
    columns = recipients(in: world).map { Column(kind: .viewChange, recipient: $0) }
    derivations = record.derivations(in: world)
    reports = (members + record.viewChanges.map(\.sender)).uniqued().flatMap { id -> [Row] in
      let sent: [Row] = record.viewChanges.filter { $0.sender == id }.map {
        row(for: $0, in: world)
      }
      return sent.isEmpty
        ? [Row(id: .report(id, version: 0), sender: id, status: status(of: id, in: world))] : sent
    }
    results = derivations.indices.map { result($0, in: world) }
    let hasQuorum: Bool =
      derivations[0].isDecided
      && derivations[0].members.count >= world.settings(of: view).needs.newView
    completeStages =
      results[0].status == .sent
      ? 3
      : results[0].status == .withheld || hasQuorum
        ? 2 : record.asked.contains { $0 != nil } ? 1 : 0
  }

  private func row(for sent: TrackedMessage<ViewChange>, in world: World) -> Row {
    let content: ViewChange = sent.content
    let status: Status =
      switch record.origin(of: sent, in: world) {
      case .replica(let initiation): Status(initiation.cause)
      case .twin: .sentByTwin
      case .forged: .forged
      case .altered: .altered
      }
    var row: Row = Row(
      id: .report(sent.sender, version: sent.number), sender: sent.sender, status: status,
      hasEntries: true,
      checkpoint: content.low, deliveries: deliveries(of: sent, .viewChange, under: .viewChange),
      step: sent.step)
    for claim in content.claims?.prePrepared ?? [] {
      row.entries[claim.sequence] = .prePrepared(claim.digest)
    }
    for claim in content.claims?.prepared ?? [] {
      row.entries[claim.sequence] = .reported(claim.digest, claim.view)
    }
    for proof in content.prepared {
      row.entries[proof.sequence] = .reported(proof.digest, proof.view)
    }
    let isInV: Bool = derivations.contains { $0.members.contains { $0.digest == content.digest } }
    row.isUnused = !record.newViews.isEmpty && !isInV
    if world.settings.usesMACs, record.newViews.isEmpty, !isInV,
      row.deliveries[columns[0]]?.record.counts == true
    {
      row.deliveries[columns[0]]?.needsAcknowledgement =
        record.acknowledgers(of: content, in: world).count
        < record.acknowledgementsNeeded(in: world)
    }
    return row
  }

  private func result(_ index: Int, in world: World) -> Row {
    let derivation: NewViewDerivation = derivations[index]
    var row: Row = Row(id: .result(index), sender: columns[0].recipient, status: .provisional)
    if let sent = derivation.newView {
      row = Row(
        id: .result(index), sender: sent.sender, status: sent.isKeptBack ? .withheld : .sent,
        deliveries: deliveries(of: sent, .newView, under: .viewChange), step: sent.step)
    }
    row.hasEntries = !derivation.members.isEmpty
    guard row.hasEntries else { return row }
    row.checkpoint =
      derivation.decision.map { $0.checkpoint?.entry.sequence } ?? derivation.selection.minS
    for line in derivation.rows { row.entries[line.sequence] = derivation.entry(for: line) }
    return row
  }
}

extension NewViewDerivation {
  /// Returns the NEW-VIEW's actual or provisional proposal for a sequence number; nil if it
  /// correctly proposes nothing.
  package func entry(for row: NewViewRow) -> ViewChangeTable.Entry? {
    if row.isWrong { return .wrong(row.proposed) }
    if newView != nil { return row.proposed.map { .proposed($0) } }
    if isDecided { return row.computed.map { .proposed($0.digest) } }
    return switch row.claims?.outcome {
    case .chosen(let entry): .proposed(entry.digest)
    case .null: .proposed(Batch.null.digest)
    case .waits, nil: .undecided
    }
  }
}
