internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// A column of the log grid as styled text.
struct DrawnLogColumn {
  let column: LogGrid.Column
  let heading: Span
  /// The text of each replica's cell.
  let cells: [[Span]]
  let cellWidth: Int
  /// The width including the space after the cells, in which watermarks and checkpoints are drawn.
  let width: Int
}

/// Turns the log grid's columns into text.
struct LogColumnDrawing: Drawing {
  let scene: Scene
  var minimumCellWidth: Int = 2
  var abbreviatesNull: Bool = false

  static let earlierViewMark: String = "*"

  var heldMark: Span { .symbol(glyphs.log.heldBack, Style(.notice, .bold)) }

  func drawn(_ column: LogGrid.Column) -> DrawnLogColumn {
    let heading: Span = heading(of: column)
    let n: SequenceNumber = column.sequences.upperBound
    let fillWidth: Int = max(minimumCellWidth, heading.columns)
    var (cellWidth, hasCheckpoint): (Int, Bool) = (fillWidth, false)
    var (cells, common): ([[Span]], [Span]) = ([], [])
    for (index, log) in scene.logGrid.logs.enumerated() {
      if index == 0 || column.cells[index] != column.cells[index - 1] {
        common = spans(column.cells[index], in: column, width: fillWidth)
        cellWidth = max(cellWidth, common.columns)
      }
      cells.append(emphasised(common, in: column, of: log))
      hasCheckpoint = hasCheckpoint || log.watermarks != nil && isCheckpoint(n, of: log)
    }
    return DrawnLogColumn(
      column: column, heading: heading, cells: cells, cellWidth: cellWidth,
      width: cellWidth + (hasCheckpoint ? 2 : 1))
  }

  /// Counts future checkpoints too, so that no column moves when one is taken.
  private func isCheckpoint(_ n: SequenceNumber, of log: ReplicaLog) -> Bool {
    n.number.isMultiple(of: world.settings.checkpointInterval) || n == log.stableCheckpoint
      || log.unstableCheckpoints.contains(n)
  }

  private func heading(of column: LogGrid.Column) -> Span {
    let n: SequenceNumber = column.sequences.upperBound
    if column.isRun { return Span("\(column.sequences.lowerBound.number)-\(n.number)", .muted) }
    return switch column.disagreement {
    case .fork: Span("\(n.number) FORK", Style(.alert))
    case .conflict: Span("\(n.number)" + text(glyphs.notEqualSign), Style(.alert))
    case nil: Span(String(n.number), n == scene.focusedSequence ? Style(.focus, .reverse) : .muted)
    }
  }

  private func spans(_ cell: LogCell, in column: LogGrid.Column, width: Int) -> [Span] {
    var symbol: Span = symbol(of: cell.state)
    var suffix: [Span] = cell.otherDigests.map {
      Span(text(glyphs.notEqualSign) + label($0), .fault)
    }
    if case .reachedInEarlierView = cell.state {
      suffix.insert(Span(Self.earlierViewMark, Style(.viewChange, .bold)), at: 0)
    }
    if cell.isHeldBack { suffix.append(heldMark) }
    guard let digest = cell.digest else {
      let fills: Bool = column.isRun || cell.state == .checkpointed || cell.state == .fetched
      symbol.text = String(repeating: symbol.text, count: fills ? width - suffix.columns : 1)
      return [symbol] + suffix
    }
    var name: String =
      label(digest) + (cell.batchSize.map { text(glyphs.log.times) + "\($0)" } ?? "")
    if name.columns + suffix.columns + 3 <= width { name += " " }
    if column.disagreement == .fork, cell.state == .reached(.executed) {
      symbol = .symbol(glyphs.log.violation, Style(.alert))
    } else if case .reached = cell.state, cell.isInProgress {
      symbol.text = String(
        repeating: symbol.text, count: max(width - name.columns - suffix.columns, 1))
    }
    let style: Style = Style(
      scene.requestColour(of: digest), column.disagreement == nil ? .bold : .reverse)
    return [Span(name, style), symbol] + suffix
  }

  /// Marks a selected or highlighted cell on its letter, because reverse video would invert a bar.
  private func emphasised(_ common: [Span], in column: LogGrid.Column, of log: ReplicaLog) -> [Span]
  {
    var spans: [Span] =
      log.status == .crashed ? common.map { Span($0.text, Style(.frame)) } : common
    let n: SequenceNumber = column.sequences.upperBound
    if n == scene.cursor.sequence, log.id == scene.replica {
      spans[0].style = Style(.focus, .reverse)
    }
    if scene.highlights.includes(.sequence(n), of: log.id)
      || scene.highlights.includes(.log, of: log.id) && column.cells[log.id.index].digest != nil
    {
      // A cell above the high watermark is blank.
      let isBlank: Bool = column.cells[log.id.index].state == .aboveHighWatermark
      spans[0] = (isBlank ? Span(">H", .muted) : spans[0]).highlighted(if: true)
    }
    return spans
  }

  private func label(_ digest: Digest) -> String {
    (abbreviatesNull ? scene.shortRequestLabel(digest) : scene.requestLabel(digest))
      + scene.forgeryMark(digest)
  }

  func symbol(of state: LogCell.State) -> Span {
    let symbols: LogGlyphs = glyphs.log
    return switch state {
    case .aboveHighWatermark: " "
    case .unused: .symbol(glyphs.empty, .muted)
    case .gap: .symbol(symbols.gap, Style(.notice))
    case .withheld: .symbol(symbols.withheld, .muted)
    case .incomplete: Span("?", Style(.notice, .bold))
    case .reached(.executed): .symbol(glyphs.done, .success)
    case .reached(.committed), .reached(.chosen): .symbol(symbols.committed, Style(.commit))
    case .reached(.prepared): .symbol(symbols.prepared, Style(.prepare))
    case .reached: .symbol(symbols.proposed, Style(.prePrepare))
    case .reachedInEarlierView(let phase): Span(symbol(of: .reached(phase)).text, .muted)
    case .tentative: .symbol(symbols.tentative, Style(.client, .bold))
    case .rolledBack: .symbol(symbols.rolledBack, Style(.notice, .bold))
    case .checkpointed: .symbol(symbols.checkpointed, Style(.frame))
    case .fetched: .symbol(symbols.fetched, Style(.maintenanceMessage))
    }
  }

  func checkpointMark(at n: SequenceNumber, in log: ReplicaLog) -> [Span] {
    guard n == log.stableCheckpoint || log.unstableCheckpoints.contains(n) else { return [] }
    return [checkpointSymbol(isStable: n == log.stableCheckpoint)].highlighted(
      if: scene.highlights.includes(.checkpoint, of: log.id))
  }

  /// Returns the bracket that follows `n` if it is a watermark, so that they enclose h < n ≤ H.
  func bracket(at n: SequenceNumber, in log: ReplicaLog) -> [Span] {
    guard let watermarks = log.watermarks, n == watermarks.lowerBound || n == watermarks.upperBound
    else { return [] }
    return [Span(n == watermarks.lowerBound ? "[" : "]", Style(.focus))].highlighted(
      if: scene.highlights.includes(.watermarks, of: log.id))
  }

  func checkpointSymbol(isStable: Bool) -> Span {
    .symbol(
      isStable ? glyphs.log.stableCheckpoint : glyphs.log.unstableCheckpoint,
      Style(.maintenanceMessage))
  }
}
