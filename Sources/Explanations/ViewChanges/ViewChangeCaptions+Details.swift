package import Evidence
package import PBFT
internal import Simulation

/// The details of a view change, one fact per line, for the details window and the line-based
/// `--plain` mode.
extension ViewChangeCaptions {
  /// A full description of the view change, one fact per line.
  package var lines: [String] {
    if let pbft { return pbft.lines(table.derivations) }
    return formatter.leaderChangeTables(in: world).flatMap(\.plainLines)
      + notes(selecting: nil).filter { $0.importance < .detail }.map { $0.texts[0] }
      + table.rows.flatMap(deliveryLines)
  }

  /// Describes what a replica is waiting for, its timer, and the VIEW-CHANGEs that it sent.
  package func details(of id: ReplicaID) -> [String] {
    guard let pbft, table.members.contains(id) else { return [] }
    return pbft.statusLines(of: id) + pbft.timerDetails(id)
      + table.record.viewChanges.filter { $0.sender == id }.flatMap(pbft.lines)
  }

  /// Describes the message that a table row represents, one fact per line.
  package func details(of id: ViewChangeTable.RowID) -> [String] {
    guard let pbft else { return table.rows.filter { $0.id == id }.flatMap(deliveryLines) }
    return switch id {
    case .report(let sender, let version):
      table.record.viewChanges.filter { $0.sender == sender && $0.version == version }.flatMap(
        pbft.lines)
    case .result(let index): table.derivations.dropFirst(index).prefix(1).flatMap(pbft.lines)
    }
  }

  /// Describes how the new view's proposal for sequence number `n` is chosen.
  package func details(of n: SequenceNumber) -> [String] {
    table.derivations.flatMap { derivation in
      derivation.rows.filter { $0.sequence == n }.flatMap { pbft?.details($0, derivation) ?? [] }
    }
  }

  private func deliveryLines(_ row: ViewChangeTable.Row) -> [String] {
    table.columns.compactMap { column in
      guard let delivery = row.deliveries[column], let id = delivery.record.id else { return nil }
      return
        "#\(id) \(delivery.kind.rawValue) from \(row.sender) to \(column.recipient): \(word(for: delivery))"
    }
  }
}
