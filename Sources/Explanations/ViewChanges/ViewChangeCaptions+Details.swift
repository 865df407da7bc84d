package import Evidence
internal import PBFT
internal import Simulation

/// The details of a view change, one fact per line, for the line-based `--plain` mode and
/// the details window of VR and Multi-Paxos.
extension ViewChangeCaptions {
  /// A full description of the view change, one fact per line.
  package var lines: [String] {
    if let pbftFormatter {
      return pbftFormatter.lines(table.derivations) + [stagesLine] + oldLogLines
        + fateNotes(selecting: nil).map { $0.wordings[0] }
    }
    return formatter.leaderChangeTables(in: world).flatMap(\.plainLines)
      + notes(selecting: nil).map { $0.wordings[0] }
      + table.rows.flatMap(deliveryLines)
  }

  /// Describes the deliveries of a row's message in VR or Multi-Paxos.
  package func details(of id: ViewChangeTable.RowID) -> [String] {
    table.rows.filter { $0.id == id }.flatMap(deliveryLines)
  }

  private var stagesLine: String {
    let stages: [String] = stageNames[0].enumerated().map { index, name in
      let isPresent: Bool = table.hasBegun && index == table.completedStageCount
      let state: String = table.isAbandoned ? " (given up)" : " (now)"
      return name + (index < table.completedStageCount ? " (done)" : isPresent ? state : "")
    }
    return "stages: " + stages.joined(separator: ", ")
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
