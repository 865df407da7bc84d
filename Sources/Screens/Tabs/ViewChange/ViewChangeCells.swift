internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the entries of the view-change table, as the filled cells that the logs have.
struct ViewChangeCells: Drawing {
  typealias Row = ViewChangeTable.Row

  /// The line of a cell that has its text, and the fill of any further lines.
  struct Box {
    let spans: [Span]
    let fill: Style
  }

  let scene: Scene
  private let table: ViewChangeTable
  private let nameWidth: Int
  /// The columns beside a cell of Multi-Paxos, for the ballot of its entry.
  private let ballotWidth: Int

  /// The fill of a report that has no say in the NEW-VIEW.
  static let faint: Style = Style(.freeCell)

  init(_ table: ViewChangeTable, _ scene: Scene) {
    self.scene = scene
    self.table = table
    let lastName: String = DigestShortNames.name(of: scene.world.requestLabels.count - 1)
    nameWidth = lastName.columns + (scene.settings.batchSize > 1 ? 2 : 0)
    ballotWidth = scene.settings.protocol.hasBallots ? "(\(table.view.name))".columns : 0
  }

  /// From the width of `A v0` to that of `A in view 0, executed` with margins.
  var widthLimits: ClosedRange<Int> {
    let widest: Int = nameWidth + (world.supports(.certificates) ? 22 : 14)
    return nameWidth + 3 + ballotWidth...widest + ballotWidth
  }

  private func logCells(width: Int) -> LogCellDrawing {
    LogCellDrawing(scene: scene, width: width - ballotWidth, nameWidth: nameWidth)
  }

  /// Returns a row's entry: what its message has at `n`, or else what its sender's log has.
  func entry(_ n: SequenceNumber, of row: Row, width: Int, marker: LogCellDrawing.Marker?) -> Box {
    guard case .viewChange = row.id else { return proposal(row.entries[n], width, marker: marker) }
    guard world.supports(.certificates) else {
      return crashTolerantEntry(n, of: row, width, marker)
    }
    let column: LogGrid.Column? = table.requestFates?.oldLogs[n]
    let cell: LogCell = loggedCell(n, of: row)
    switch (row.entries[n], cell.digest) {
    case (.preparedOrAccepted(let digest, let view?)?, _):
      let isFurther: Bool = cell.digest == digest && cell.isBeyondPrepared
      let fill: Style = LogCellDrawing.fill(
        of: isFurther ? cell.state : .reached(.prepared), in: column?.disagreement)
      return box(
        digest, reportTexts(digest, in: view, logged: cell),
        table.isOverruled(n, in: row) ? Self.faint : fill, width, marker)
    case (_, let digest?) where row.hasEntries && cell.isPrepared && n > row.checkpoint ?? .zero:
      return box(digest, [" not reported", " omitted", "?"], Self.faint, width, marker)
    case (.prePrepared(let digest)?, _) where digest != cell.digest:
      return box(LogCell(state: .reached(.prePrepared), digest: digest), width, marker)
    default: return box(cell, width, marker, column?.disagreement)
    }
  }

  private func loggedCell(_ n: SequenceNumber, of row: Row) -> LogCell {
    if let column = table.requestFates?.oldLogs[n] {
      return column.cells[row.sender.index].beforeViewChange
    }
    return LogCell(state: n <= row.checkpoint ?? .zero ? .checkpointed : .unused)
  }

  /// Returns what follows the request's name in a report, longest first.
  ///
  /// Where there is room, it adds what the sender's log has beyond the report.
  private func reportTexts(_ digest: Digest, in view: View, logged cell: LogCell) -> [String] {
    let long = " in view \(view.name)"
    let short = " \(view)"
    guard let logged = cell.digest, logged != digest || cell.isBeyondPrepared else {
      return [" prepared" + long, long, short, "\(view)"]
    }
    let rival: String = logged == digest ? "" : scene.requestLabel(logged) + " "
    let mark: String = rival + logCells(width: 1).mark(of: cell.state)
    return [
      "\(long), \(rival)\(formatter.name(of: cell.state))", "\(long) \(mark)", long,
      "\(short) \(mark)", short, "\(view)",
    ]
  }

  private func box(
    _ digest: Digest, _ texts: [String], _ fill: Style, _ width: Int,
    _ marker: LogCellDrawing.Marker?
  ) -> Box {
    let names: [String] = [
      scene.requestLabel(digest) + scene.forgeryMark(digest),
      digest == Batch.null.digest ? text(glyphs.log.nullRequest) : scene.requestLabel(digest),
    ]
    let name: String = firstFitting(width - (texts.last?.columns ?? 0), names)
    let rest: String = firstFitting(width - name.columns, texts + [""])
    let spareColumns: Int = width - name.columns - rest.columns
    // The text stands where a log cell of this width has it: in the middle, or at the left in words.
    let margin: Int = width > nameWidth + 1 + LogCellDrawing.wordWidth ? min(spareColumns, 1) : 0
    let indent: Int = logCells(width: width).spellsPhases ? margin : max(spareColumns, 0) / 2
    let nameStyle: Style = marker.map { LogCellDrawing.style(of: $0, on: fill) } ?? fill
    let spans: [Span] = [
      Span(name.rightAligned(name.columns + indent), nameStyle), Span(rest, fill),
      Span.blank(spareColumns - indent, fill),
    ]
    return Box(spans: spans, fill: fill)
  }

  func box(
    _ cell: LogCell, _ width: Int, _ marker: LogCellDrawing.Marker? = nil,
    _ disagreement: LogGrid.Disagreement? = nil
  ) -> Box {
    let cells: LogCellDrawing = logCells(width: width)
    guard cell.state == .checkpointed else {
      let spans: [Span] = cells.lines(of: cell, disagreement: disagreement, marker: marker)[0]
      return Box(spans: spans, fill: LogCellDrawing.fill(of: cell.state, in: disagreement))
    }
    let line: String = String(repeating: text(glyphs.log.checkpointed), count: cells.width)
    let word: String = firstFitting(cells.width, [formatter.name(of: cell.state), line])
    return Box(spans: [cells.centred(word, .muted).highlighted(if: marker != nil)], fill: .plain)
  }

  /// Returns what a message of VR or Multi-Paxos carries, or else what its sender has executed.
  private func crashTolerantEntry(
    _ n: SequenceNumber, of row: Row, _ width: Int, _ marker: LogCellDrawing.Marker?
  ) -> Box {
    let executed: Digest? = world.executedDigest(at: n, by: row.sender)
    guard case .preparedOrAccepted(let digest, let ballot)? = row.entries[n] else {
      let shown: Digest? = row.hasEntries ? nil : executed
      let state: LogCell.State = shown == nil ? .unused : .reached(.executed)
      return box(LogCell(state: state, digest: shown), width, marker)
    }
    let phase: Milestone = executed == digest ? .executed : Milestone.all(in: settings.protocol)[0]
    let cell: Box = box(LogCell(state: .reached(phase), digest: digest), width, marker)
    return Box(spans: cell.spans + (ballot.map { [Span("(\($0.name))")] } ?? []), fill: cell.fill)
  }

  /// Returns an entry of the NEW-VIEW.
  private func proposal(
    _ entry: ViewChangeTable.Entry?, _ width: Int, marker: LogCellDrawing.Marker?
  )
    -> Box
  {
    let width: Int = width - ballotWidth
    func filled(_ texts: [String], _ fill: Style) -> Box {
      let name: String = firstFitting(width, texts)
      let leftColumns: Int = (width - name.columns) / 2
      // The fill is too pale for the usual marker, so a marker inverts the name.
      let spans: [Span] = [
        Span.blank(leftColumns, fill), Span(name, fill).highlighted(if: marker != nil),
        Span.blank(width - name.columns - leftColumns, fill),
      ]
      return Box(spans: spans, fill: fill)
    }
    switch entry {
    case .proposed(Batch.null.digest)?:
      return filled(["null request", "null"], Style(.newViewCell))
    case .proposed(let digest)?, .preparedOrAccepted(let digest, _)?, .prePrepared(let digest)?:
      return filled([scene.requestLabel(digest) + scene.forgeryMark(digest)], Style(.newViewCell))
    case .wrongProposal(let digest)?:
      let name: String = digest.map(scene.requestLabel) ?? "none"
      return filled([" ", ""].map { name + $0 + text(glyphs.rejected) } + [name], Style(.alert))
    case .undecided?: return filled(["?"], Style(.missingCell))
    case nil: return filled([text(glyphs.empty)], Style(.freeCell))
    }
  }

  /// Returns the meanings of the marks that the cells have no room to spell out.
  func legend(for columns: ViewChangeColumns, reportNoun: String) -> [[Span]] {
    var views: [View] = []
    var states: [LogCell.State] = []
    for (n, span) in columns.sequenceColumns {
      let spellsPhases: Bool = logCells(width: span.count).spellsPhases
      for row in table.viewChangeRows where world.supports(.certificates) {
        let cell: LogCell = loggedCell(n, of: row)
        guard case .preparedOrAccepted(let digest, let view?)? = row.entries[n] else {
          if !spellsPhases { states.append(cell.state) }
          continue
        }
        guard span.count < nameWidth + reportTexts(digest, in: view, logged: cell)[0].columns
        else { continue }
        views.append(view)
        if cell.isBeyondPrepared, !table.isOverruled(n, in: row) { states.append(cell.state) }
      }
      if !world.supports(.certificates), !spellsPhases {
        states += [.reached(Milestone.all(in: settings.protocol)[0]), .reached(.executed)]
      }
    }
    let reports: [[Span]] = views.prefix(1).map { view in
      let isLong: Bool = columns.narrowestCellWidth >= nameWidth + " in view \(view.name)".columns
      return [
        Span(isLong ? "in view \(view.name)" : "\(view)", Style(.preparedCell)),
        Span(" \(reportNoun) from that view", .muted),
      ]
    }
    return reports
      + states.uniqued().filter { $0 != .unused }.map {
        [logCells(width: 1).symbol(of: $0), Span(" " + formatter.name(of: $0), .muted)]
      }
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

  fileprivate var isPrepared: Bool { state == .reached(.prepared) || isBeyondPrepared }

  fileprivate var isBeyondPrepared: Bool {
    [.reached(.committed), .reached(.executed), .tentative].contains(state)
  }
}
