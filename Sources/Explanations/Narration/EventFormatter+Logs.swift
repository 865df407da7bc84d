package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Puts the log grid into words.
extension EventFormatter {
  package func name(of state: LogCell.State) -> String {
    switch state {
    case .aboveHighWatermark: "above the high watermark"
    case .unused: "unused"
    case .gap: "missing"
    case .withheld: "own entry not sent"
    case .incomplete: "request missing or unverified"
    case .reached(let phase): phase.name
    case .reachedInEarlierView(let phase): "\(phase.name) in an old \(terms.view)"
    case .tentative: "tentative"
    case .rolledBack: "rolled back"
    case .checkpointed: "checkpointed"
    case .fetched: "fetched"
    }
  }

  package func name(of status: ReplicaLog.Status) -> String {
    switch status {
    case .crashed: "crashed"
    case .fetchingState: "fetching"
    case .behind(let count): "\(count) behind"
    case .gap(let n): "gap at \(n.number)"
    case .full: "log full"
    }
  }

  /// Returns two lines for each replica, and one for each conflict or fork.
  package func lines(of grid: LogGrid) -> [String] {
    let columns: [LogGrid.Column] = grid.runs().flatMap { run -> [LogGrid.Column] in
      let numbers: ClosedRange<Int> =
        run.sequences.lowerBound.number...run.sequences.upperBound.number
      return numbers.count > 10 ? [run] : numbers.map { grid.column(SequenceNumber($0)) }
    }
    return grid.logs.flatMap { [heading(of: $0), "  " + entriesText(of: $0.id, in: columns)] }
      + columns.compactMap(disagreementText)
  }

  private func heading(of log: ReplicaLog) -> String {
    let facts: [String?] = [
      log.status.map(name), "last executed \(log.lastExecuted.label)",
      log.watermarks.map { "watermarks \($0.lowerBound.number) to \($0.upperBound.number)" },
      log.stableCheckpoint.map { "checkpoint \($0.number) stable" },
    ]
    return "\(log.id): "
      + (facts.compactMap(\.self)
      + log.unstableCheckpoints.map { "checkpoint \($0.number) not stable" })
      .joined(separator: ", ")
  }

  func entriesText(of id: ReplicaID, in columns: [LogGrid.Column]) -> String {
    var entries: [(first: Int, last: Int, cell: LogCell)] = []
    for column in columns {
      let cell: LogCell = column.cells[id.index]
      let first: Int =
        entries.last?.cell == cell ? entries.removeLast().first : column.sequences.lowerBound.number
      entries.append((first, column.sequences.upperBound.number, cell))
    }
    let texts: [String] = entries.filter {
      ![.unused, .aboveHighWatermark].contains($0.cell.state) || $0.cell.isHeldBack
    }
    .map { first, last, cell in
      let words: [String?] = [
        first == last ? "seq \(first)" : "seq \(first) to \(last)", cell.digest.map(name),
        cell.batchSize.map { "(\($0) requests)" }, name(of: cell.state),
        cell.isHeldBack ? "(messages held back)" : nil,
      ]
      return (words.compactMap(\.self) + cell.otherDigests.map { "(also \(name(of: $0)))" })
        .joined(separator: " ")
    }
    return texts.isEmpty ? "empty" : texts.joined(separator: "; ")
  }

  private func disagreementText(_ column: LogGrid.Column) -> String? {
    column.disagreement.map {
      let names: [String] = column.cells.flatMap {
        [$0.digest].compactMap(\.self) + $0.otherDigests
      }
      .uniqued().map(name)
      return "\($0 == .fork ? "FORK" : "conflict") at \(column.sequences.lowerBound.label): "
        + names.joined(separator: " against ")
    }
  }
}
