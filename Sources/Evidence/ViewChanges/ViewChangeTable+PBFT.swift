internal import PBFT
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
    let collectedCount: Int = record.viewChangesForNewView(in: world).count
    let hasQuorum: Bool =
      derivations[0].areProposalsDetermined
      && collectedCount >= world.settings(of: view).voteThresholds.newView
    completedStageCount =
      newViewRows[0].status == .sent
      ? 3
      : newViewRows[0].status == .withheld || hasQuorum
        ? 2 : record.viewChangeStarts.contains { $0 != nil } ? 1 : 0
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
      step: message.step)
    for claim in content.claims?.prePrepared ?? [] {
      row.entries[claim.sequence] = .prePrepared(claim.digest)
    }
    for claim in content.claims?.prepared ?? [] {
      row.entries[claim.sequence] = .preparedOrAccepted(claim.digest, claim.view)
    }
    for proof in content.prepared {
      row.entries[proof.sequence] = .preparedOrAccepted(proof.digest, proof.view)
    }
    let isUsedForNewView: Bool = derivations.contains {
      $0.viewChanges.contains { $0.digest == content.digest }
    }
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
        deliveries: deliveries(of: newView, .newView, under: .viewChange), step: newView.step)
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

extension NewViewDerivation {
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
