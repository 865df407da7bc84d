internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Chooses the columns of the view-change table that are worth their room.
extension ViewChangeDrawing {
  /// Returns the new primary's column, and those of the backups that matter or were asked for.
  func shownRecipients(in table: ViewChangeTable, selecting item: ViewChangeItem?)
    -> [ViewChangeTable.Column]
  {
    guard let primary = table.primary, !needsAllRecipients(in: table, of: primary) else {
      return table.deliveryColumns
    }
    return table.deliveryColumns.filter { column in
      if case .delivery(.viewChange, column)? = item { return true }
      return column.recipient == primary || hasFault(in: column, of: table)
        || isPointedAt(column, in: table)
    }
  }

  /// The backups decide what happens next if the primary cannot start the view, or starts it twice.
  private func needsAllRecipients(in table: ViewChangeTable, of primary: ReplicaID) -> Bool {
    let isPrimaryUnreliable: Bool = world.isCrashed(primary) || table.newViewRows.count > 1
    return display.showsDetails || !world.supports(.certificates) || isPrimaryUnreliable
      || table.isAbandoned
  }

  private func hasFault(in column: ViewChangeTable.Column, of table: ViewChangeTable) -> Bool {
    // That a crashed backup gets nothing needs no column.
    table.viewChangeRows.compactMap { $0.deliveries[column]?.record.status }.contains {
      $0 != .lost(.crashed) && [.lost, .held, .rejected, .withheld].contains($0.category)
    }
  }

  private func isPointedAt(_ column: ViewChangeTable.Column, in table: ViewChangeTable) -> Bool {
    let pointed: LessonHighlights = scene.pointedItems
    guard !pointed.isEmpty else { return false }
    let id: ReplicaID = column.recipient
    let isWaitingWithTimer: Bool =
      pointed.includes(.timers, of: id) && world.summary(of: id).view == table.view
    if pointed.includes(.viewChanges, of: id) || isWaitingWithTimer { return true }
    return table.viewChangeRows.contains { row in
      guard let delivery = row.deliveries[column] else { return false }
      let copy: MessageCopy = MessageCopy(
        id: delivery.record.id, kind: delivery.kind, from: .replica(row.sender), to: .replica(id))
      return pointed.includes(copy, table.view, nil)
        && !pointed.includesMulticast(delivery.kind, table.view, from: row.sender)
    }
  }

  /// Returns whether the table needs a column for checkpoints, which are all 0 in a short run.
  func showsCheckpoints(in table: ViewChangeTable) -> Bool {
    !world.supports(.certificates) || display.showsDetails
      || scene.pointedItems.includesAtAnyReplica(.checkpoint)
      || world.pbftReplicas.contains { $0.lowWatermark > .zero }
      || table.rows.contains { $0.checkpoint ?? .zero > .zero }
  }
}
