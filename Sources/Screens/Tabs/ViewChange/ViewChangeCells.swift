internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the entries of the view-change table, as the filled cells that the logs have.
///
/// One column on either side of a cell is kept for the brackets of a report, so that no cell moves
/// when its replica sends a VIEW-CHANGE.
struct ViewChangeCells: Drawing {
  typealias Row = ViewChangeTable.Row

  let scene: Scene
  private let table: ViewChangeTable
  private let style: EntryStyle
  private let cells: LogCellDrawing

  init(_ table: ViewChangeTable, style: EntryStyle, _ scene: Scene) {
    self.scene = scene
    self.table = table
    self.style = style
    let lastName: String = DigestShortNames.name(of: scene.world.requestLabels.count - 1)
    let nameWidth: Int = lastName.columns + (scene.settings.batchSize > 1 ? 2 : 0)
    let phaseWidth: Int =
      switch style {
      case .words: LogCellDrawing.wordWidth
      case .shortWords: LogCellDrawing.shortWordWidth
      case .symbols, .narrowSymbols: 1
      }
    cells = LogCellDrawing(scene: scene, width: nameWidth + 1 + phaseWidth, nameWidth: nameWidth)
  }

  /// The columns of a cell with its brackets.
  var width: Int { cells.width + 2 }

  /// Returns a row's entry: for a PBFT replica, its old log's cell and what it has reported.
  func entry(_ n: SequenceNumber, of row: Row, isPointedAt: Bool = false) -> [Span] {
    let marker: LogCellDrawing.Marker? = isPointedAt ? .pointer : nil
    guard case .viewChange = row.id else { return [" "] + proposal(row.entries[n], marker: marker) }
    guard let logs = table.requestFates?.oldLogs else {
      return entryWithoutOldLog(n, of: row, marker: marker)
    }
    var cell: LogCell = logs[n]?.cells[row.sender.index].beforeViewChange ?? LogCell(state: .unused)
    if case .preparedOrAccepted(let digest, _)? = row.entries[n], cell.digest == nil {
      // The log has discarded the entry since, or has never held what the report claims.
      guard world.executedDigest(at: n, by: row.sender) == digest else {
        return reportWithoutCell(row.entries[n], in: row).highlighted(if: isPointedAt)
      }
      cell = LogCell(state: .reached(.executed), digest: digest)
    }
    let logged: [Span] = spans(of: cell, disagreement: logs[n]?.disagreement, marker: marker)
    switch row.entries[n] {
    case .preparedOrAccepted(let digest, let view)?:
      // An entry that is only pre-prepared is from a later view than its report.
      guard cell.digest == digest, cell.state != .reached(.prePrepared) else {
        return [" "] + logged + reportWithoutCell(row.entries[n], in: row)
      }
      return bracketed(logged, digest, view, in: row)
    case .prePrepared(let digest)?:
      return [" "] + logged + (cell.digest == digest ? [] : [name(digest)]) + [Span("(Q)", .muted)]
    default: return [" "] + logged
    }
  }

  private func spans(
    of cell: LogCell, disagreement: LogGrid.Disagreement? = nil, marker: LogCellDrawing.Marker?
  ) -> [Span] {
    guard cell.state == .checkpointed else {
      return cells.lines(of: cell, disagreement: disagreement, marker: marker)[0]
    }
    let line: Span = Span.repeating(text(glyphs.log.checkpointed), cells.width, Style(.frame))
    return [line.highlighted(if: marker != nil)]
  }

  private func reportWithoutCell(_ entry: ViewChangeTable.Entry?, in row: Row) -> [Span] {
    guard case .preparedOrAccepted(let digest, let view)? = entry else { return [] }
    return bracketed([name(digest)], digest, view, in: row)
  }

  private func bracketed(_ spans: [Span], _ digest: Digest, _ view: View?, in row: Row) -> [Span] {
    // Before view 2, every report is from view 0.
    let showsView: Bool = table.view.numberInEpoch > 1 && !formatter.isUnproposedBogusDigest(digest)
    let viewText: String = showsView ? view?.description ?? "" : ""
    let style: Style = row.isUnusedByPrimary ? .muted : Style(.focus)
    return [Span.symbol(glyphs.log.reportStart, style)] + spans
      + [Span(text(glyphs.log.reportEnd) + viewText, style)]
  }

  /// Returns what a message of VR or Multi-Paxos carries, or else what its sender has executed.
  private func entryWithoutOldLog(_ n: SequenceNumber, of row: Row, marker: LogCellDrawing.Marker?)
    -> [Span]
  {
    let executed: Digest? = world.executedDigest(at: n, by: row.sender)
    guard case .preparedOrAccepted(let digest, let view)? = row.entries[n] else {
      let shown: Digest? = row.hasEntries ? nil : executed
      let cell: LogCell = LogCell(
        state: shown == nil ? .unused : .reached(.executed), digest: shown)
      return [" "] + spans(of: cell, marker: marker)
    }
    let firstPhase: Milestone =
      world.supports(.certificates) ? .prepared : Milestone.all(in: settings.protocol)[0]
    let cell: LogCell = LogCell(
      state: .reached(executed == digest ? .executed : firstPhase), digest: digest)
    return [" "] + spans(of: cell, marker: marker) + (view.map { [Span("(\($0.name))")] } ?? [])
  }

  /// Returns an entry of the NEW-VIEW.
  private func proposal(_ entry: ViewChangeTable.Entry?, marker: LogCellDrawing.Marker?) -> [Span] {
    func filled(_ texts: [String], _ fill: Style) -> [Span] {
      let name: String = firstFitting(cells.width, texts)
      let leftColumns: Int = (cells.width - name.columns) / 2
      // The fill is too pale for the usual marker, so a pointer inverts the name.
      return [
        Span.blank(leftColumns, fill), Span(name, fill).highlighted(if: marker != nil),
        Span.blank(cells.width - name.columns - leftColumns, fill),
      ]
    }
    switch entry {
    case .proposed(Batch.null.digest)?:
      return filled(["null request", "null"], Style(.newViewCell))
    case .proposed(let digest)?, .preparedOrAccepted(let digest, _)?, .prePrepared(let digest)?:
      return filled([scene.requestLabel(digest) + scene.forgeryMark(digest)], Style(.newViewCell))
    case .wrongProposal(let digest)?:
      let name: String = digest.map(scene.requestLabel) ?? "none"
      return filled([" ", ""].map { name + $0 + text(glyphs.rejected) }, Style(.alert))
    case .undecided?: return filled(["?"], Style(.missingCell))
    case nil: return filled([text(glyphs.empty)], Style(.freeCell))
    }
  }

  private func name(_ digest: Digest) -> Span {
    Span(scene.requestLabel(digest), Style(scene.requestColour(of: digest), .bold))
  }

  /// Returns the meanings of the marks in the cells of some sequence numbers.
  func legend(for numbers: [SequenceNumber]) -> [[Span]] {
    let entries: [ViewChangeTable.Entry] = table.viewChangeRows.flatMap { row in
      numbers.compactMap { row.entries[$0] }
    }
    var legend: [[Span]] = []
    let hasReport: Bool = entries.contains {
      if case .preparedOrAccepted = $0 { true } else { false }
    }
    if hasReport, table.requestFates != nil {
      let brackets: String = "\(text(glyphs.log.reportStart)) \(text(glyphs.log.reportEnd))"
      legend.append([Span(brackets, Style(.focus)), Span(" reported as prepared", .muted)])
    }
    if entries.contains(where: { if case .prePrepared = $0 { true } else { false } }) {
      legend.append([Span("(Q) reported as pre-prepared", .muted)])
    }
    guard !style.usesWords, !numbers.isEmpty else { return legend }
    return legend
      + states(at: numbers).map {
        [cells.symbol(of: $0), Span(" " + formatter.name(of: $0), .muted)]
      }
  }

  private func states(at numbers: [SequenceNumber]) -> [LogCell.State] {
    guard let logs = table.requestFates?.oldLogs else {
      return [.reached(Milestone.all(in: settings.protocol)[0]), .reached(.executed)]
    }
    let states: [LogCell.State] = numbers.flatMap { n in
      table.viewChangeRows.compactMap { logs[n]?.cells[$0.sender.index].beforeViewChange.state }
    }
    return states.uniqued().filter { $0 != .unused }
  }
}

extension LogCell {
  /// The cell as it was in the old view; a slot without an entry counts as unused.
  fileprivate var beforeViewChange: LogCell {
    var cell: LogCell = self
    cell.isHeldBack = false
    switch state {
    case .reachedInEarlierView(let phase): cell.state = .reached(phase)
    case .gap, .aboveHighWatermark: cell.state = .unused
    default: break
    }
    return cell
  }
}
