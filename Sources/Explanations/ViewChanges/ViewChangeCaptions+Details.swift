package import Evidence
package import PBFT
internal import Simulation

/// The details of a view change, one fact per line, for the details window and the line-based
/// `--plain` mode.
extension ViewChangeCaptions {
  /// A full description of the view change, one fact per line.
  package var lines: [String] {
    if let pbftFormatter {
      return pbftFormatter.lines(table.derivations) + oldLogLines
        + fateWordings.map { $0.wordings[0] }
    }
    return formatter.leaderChangeTables(in: world).flatMap(\.plainLines)
      + notes(selecting: nil).map { $0.wordings[0] }
      + table.rows.flatMap(deliveryLines)
  }

  /// Describes what a replica is waiting for, its timer, and the VIEW-CHANGEs that it sent.
  ///
  /// The result is empty for a non-member, and in protocols other than PBFT.
  package func details(of id: ReplicaID) -> [String] {
    guard let pbftFormatter, table.members.contains(id) else { return [] }
    return pbftFormatter.statusLines(of: id) + pbftFormatter.timerDetails(id)
      + table.record.viewChanges.filter { $0.sender == id }.flatMap(pbftFormatter.lines)
  }

  /// Describes the message that a table row represents, one fact per line.
  package func details(of id: ViewChangeTable.RowID) -> [String] {
    guard let pbftFormatter else { return table.rows.filter { $0.id == id }.flatMap(deliveryLines) }
    return switch id {
    case .viewChange(let sender, let indexAmongConflicting):
      table.record.viewChanges.filter {
        $0.sender == sender && $0.variantIndex == indexAmongConflicting
      }
      .flatMap(
        pbftFormatter.lines)
    case .newView(let index):
      table.derivations.dropFirst(index).prefix(1).flatMap(pbftFormatter.lines)
    }
  }

  /// Describes how the new view's proposal for sequence number `n` is chosen; empty in protocols
  /// other than PBFT.
  package func details(of n: SequenceNumber) -> [String] {
    table.derivations.flatMap { derivation in
      derivation.rows.filter { $0.sequence == n }.flatMap {
        pbftFormatter?.details($0, derivation) ?? []
      }
    } + fateWordings.filter { $0.sequence == n }.map { $0.wordings[0] }
  }

  private var oldLogLines: [String] {
    guard table.hasBegun, let logs = table.requestFates?.oldLogs, !logs.isEmpty else { return [] }
    let columns: [LogGrid.Column] = table.sequences.compactMap { logs[$0] }
    return table.members.map { "old log of \($0): " + formatter.entriesText(of: $0, in: columns) }
  }

  private func deliveryLines(_ row: ViewChangeTable.Row) -> [String] {
    table.deliveryColumns.compactMap { column in
      guard let delivery = row.deliveries[column], let id = delivery.record.id else { return nil }
      return
        "#\(id) \(delivery.kind.rawValue) from \(row.sender) to \(column.recipient): \(statusLabel(for: delivery))"
    }
  }
}
