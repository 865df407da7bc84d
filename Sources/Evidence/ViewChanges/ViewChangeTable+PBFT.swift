package import PBFT
internal import Simulation

/// Builds the table's rows for PBFT: the replicas' VIEW-CHANGEs and the resulting NEW-VIEW (§4.4).
extension ViewChangeTable {
  mutating func fillForPBFT(in world: World) {
    deliveryColumns = recipients(in: world).map { Column(kind: .viewChange, recipient: $0) }
    derivations = record.derivations(in: world)
    viewChangeRows = (members + record.viewChanges.map(\.sender)).uniqued().flatMap { id -> [Row] in
      let messageRows: [Row] = record.viewChanges.filter { $0.sender == id }.map {
        row(for: $0, in: world)
      }
      return messageRows.isEmpty
        ? [Row(id: .viewChange(id, version: 0), sender: id, status: status(of: id, in: world))]
        : messageRows
    }
    markLaterViewChanges(in: world)
    newViewRows = derivations.indices.map { newViewRow($0, in: world) }
  }

  private func row(for message: TrackedMessage<ViewChange>, in world: World) -> Row {
    let content: ViewChange = message.content
    let status: Status =
      switch record.origin(of: message, in: world) {
      case .replica(let viewChangeStart): Status(viewChangeStart.cause)
      case .twin: .sentByTwin
      case .forged: .forged
      case .altered: .altered
      }
    var row: Row = Row(
      id: .viewChange(message.sender, version: message.variantIndex), sender: message.sender,
      status: status,
      hasEntries: true,
      checkpoint: content.lowWatermark,
      deliveries: deliveries(of: message, .viewChange, under: .viewChange),
      step: message.step, message: .viewChange(content))
    for claim in content.claims?.prePrepared ?? [] {
      row.entries[claim.sequence] = .prePrepared(claim.digest)
    }
    for claim in content.claims?.prepared ?? [] {
      row.entries[claim.sequence] = .preparedOrAccepted(claim.digest, claim.view)
    }
    for proof in content.prepared {
      row.entries[proof.sequence] = .preparedOrAccepted(proof.digest, proof.view)
    }
    let isUsedForNewView: Bool = derivations.contains { $0.uses(content) }
    row.isUnusedByPrimary = !record.newViews.isEmpty && !isUsedForNewView
    if world.settings.usesMACs, record.newViews.isEmpty, !isUsedForNewView,
      row.deliveries[deliveryColumns[0]]?.record.isReceivedAndAccepted == true
    {
      row.deliveries[deliveryColumns[0]]?.needsAcknowledgement =
        record.acknowledgers(of: content, in: world).count
        < record.acknowledgementsNeeded(in: world)
    }
    return row
  }

  /// A replica keeps only each sender's latest VIEW-CHANGE, which its count reflects.
  private mutating func markLaterViewChanges(in world: World) {
    for column in deliveryColumns {
      guard let replica = world.pbftReplica(column.recipient), !world.isCrashed(replica.id),
        replica.view < view || replica.view == view && !replica.isActive
      else { continue }
      for held in replica.viewChanges where held.view > view {
        for index in viewChangeRows.indices where viewChangeRows[index].sender == held.replica {
          viewChangeRows[index].deliveries[
            column, default: Delivery(kind: .viewChange, record: DeliveryRecord())
          ].laterView = held.view
        }
      }
    }
  }

  private func newViewRow(_ index: Int, in world: World) -> Row {
    let newViewDerivation: NewViewDerivation = derivations[index]
    var row: Row = Row(
      id: .newView(index), sender: deliveryColumns[0].recipient, status: .provisional)
    if let newView = newViewDerivation.newView {
      row = Row(
        id: .newView(index), sender: newView.sender, status: newView.isWithheld ? .withheld : .sent,
        deliveries: deliveries(of: newView, .newView, under: .viewChange), step: newView.step,
        message: .newView(newView.content), check: NewViewCheck(of: newView, in: record, world))
    }
    row.hasEntries = !newViewDerivation.viewChanges.isEmpty
    guard row.hasEntries else { return row }
    row.checkpoint =
      newViewDerivation.decisionWithMACs.map { $0.chosenCheckpoint?.entry.sequence }
      ?? newViewDerivation.expectedProposals.minS
    for derivedRow in newViewDerivation.rows {
      row.entries[derivedRow.sequence] = newViewDerivation.entry(for: derivedRow)
    }
    return row
  }
}

extension ViewChangeTable {
  /// Returns whether a row's report for `n` has no say in O (§4.4).
  ///
  /// Its VIEW-CHANGE is not in V, the checkpoint covers `n`, or another report has won.
  package func isOverruled(_ n: SequenceNumber, in row: Row) -> Bool {
    if row.isUnusedByPrimary { return true }
    guard case .preparedOrAccepted(let digest, let view)? = row.entries[n],
      case .viewChange(let message)? = row.message,
      let derivation = derivations.first(where: { $0.uses(message) }),
      derivation.areProposalsDetermined
    else { return false }
    guard let chosen = derivation.expectedProposals.rows.first(where: { $0.sequence == n }),
      case .proof(let chosenView, _) = chosen.reason
    else { return true }
    return chosen.digest != digest || chosenView != view
  }
}

extension NewViewDerivation {
  fileprivate func uses(_ message: ViewChange) -> Bool {
    viewChanges.contains { $0.digest == message.digest }
  }

  /// Returns the table cell that shows what the NEW-VIEW proposes for the row's sequence number.
  ///
  /// Before the NEW-VIEW is sent, the cell shows the predicted proposal, or `.undecided` if there
  /// is no prediction yet. Nil means an empty cell.
  package func entry(for row: NewViewRow) -> ViewChangeTable.Entry? {
    if row.hasWrongProposal { return .wrongProposal(row.proposedDigest) }
    if newView != nil { return row.proposedDigest.map { .proposed($0) } }
    if areProposalsDetermined { return row.expectedProposal.map { .proposed($0.digest) } }
    return switch row.claimsInViewChanges?.outcome {
    case .chosen(let entry): .proposed(entry.digest)
    case .null: .proposed(Batch.null.digest)
    case .waits, nil: .undecided
    }
  }
}
