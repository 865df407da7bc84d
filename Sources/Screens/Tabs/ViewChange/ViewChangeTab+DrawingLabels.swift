internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

extension ViewChangeDrawing {
  /// Returns a row's name, such as `R1 ★`, or `R3 ◆ (2)` for a Byzantine replica's second
  /// VIEW-CHANGE.
  func rowName(_ row: ViewChangeTable.Row, in table: ViewChangeTable) -> String {
    var parts: [String] = ["\(row.sender)"] + statusSymbols(of: row.sender, in: table)
    if case .viewChange(_, let viewChangeIndex) = row.id,
      table.viewChangeRows.count(where: { $0.sender == row.sender }) > 1
    {
      parts.append("(\(viewChangeIndex + 1))")
    }
    return parts.joined(separator: " ")
  }

  /// Returns the symbols that mark a replica as the new primary, crashed or faulty.
  ///
  /// The array holds a single string with all the symbols, or is empty if none applies.
  func statusSymbols(of id: ReplicaID, in table: ViewChangeTable) -> [String] {
    let faultSymbol: Unicode.Scalar? =
      world.isCrashed(id) ? glyphs.crashed : world.isFaulty(id) ? glyphs.faulty : nil
    let symbolsText: String = [id == table.primary ? glyphs.primary : nil, faultSymbol].compactMap {
      $0.map(text)
    }.joined()
    return symbolsText.isEmpty ? [] : [symbolsText]
  }

  /// Returns the symbol for a delivery; a tick is left to mean that a request was executed.
  func symbol(of delivery: ViewChangeTable.Delivery) -> String {
    if delivery.laterView != nil { return text(glyphs.delivery.rightReorderingMark) }
    let category: DeliveryStatus.Category =
      delivery.needsAcknowledgement ? .kept : delivery.record.status.category
    return text(category == .counted ? glyphs.received : scene.glyph(of: category))
  }

  private func spans(of entry: ViewChangeTable.Entry, isWide: Bool) -> [Span] {
    let gap: String = isWide ? " " : ""
    return switch entry {
    // A bogus digest is displayed as "made-up". That label is long, so omit the view number to keep
    // the column narrow.
    case .preparedOrAccepted(let digest, _) where formatter.isUnproposedBogusDigest(digest):
      [name(digest)]
    case .preparedOrAccepted(let digest, let view):
      [name(digest)] + (view.map { [Span("\(gap)(\($0.name))")] } ?? [])
    case .prePrepared(let digest): [name(digest)]
    case .proposed(let digest):
      [
        digest == Batch.null.digest
          ? Span(scene.requestLabel(digest), .plain.bold)
          : scene.colouredLetter(digest, padded: false)
      ]
    case .wrongProposal(let digest):
      [Span((digest.map(scene.requestLabel) ?? "none") + gap + text(glyphs.rejected), .fault)]
    case .undecided: [Span("?", Style(.notice, .bold))]
    }
  }
}

extension ViewChangeDrawing {
  /// Returns a cell of the table: for a PBFT replica, its old log's entry and what it has reported.
  func cell(
    _ n: SequenceNumber, of row: ViewChangeTable.Row, in table: ViewChangeTable, style: EntryStyle
  ) -> [Span] {
    guard case .viewChange = row.id, let logs = table.requestFates?.oldLogs else {
      let executed: [Span] =
        row.hasEntries
        ? []
        : world.executedDigest(at: n, by: row.sender).map {
          [Span(scene.shortRequestLabel($0), .muted)]
        } ?? []
      let entry: [Span] =
        row.entries[n].map { spans(of: $0, isWide: style != .narrowSymbols) } ?? executed
      return entry.isEmpty ? [] : indent(in: table) + entry + executionMark(n, in: row)
    }
    let cell: LogCell? = logs[n]?.cells[row.sender.index]
    let logged: [Span] =
      (cell?.digest.map { [name($0)] } ?? [])
      + (cell?.stateBeforeViewChange.map {
        [phase($0, style: style, followsLetter: cell?.digest != nil)]
      } ?? [])
    switch row.entries[n] {
    case .preparedOrAccepted(let digest, let view)?:
      // An entry that is only pre-prepared is from a later view than its report.
      let isLogged: Bool =
        cell?.digest == digest && cell?.stateBeforeViewChange != .reached(.prePrepared)
      // Before view 2, every report is from view 0.
      let showsView: Bool =
        table.view.numberInEpoch > 1 && !formatter.isUnproposedBogusDigest(digest)
      let hasExecuted: Bool = cell?.state == .checkpointed && !executionMark(n, in: row).isEmpty
      let report: [Span] =
        [Span(text(glyphs.log.reportStart))]
        + (isLogged
          ? logged
          : [name(digest)]
            + (hasExecuted ? [phase(.reached(.executed), style: style, followsLetter: true)] : []))
        + [Span(text(glyphs.log.reportEnd) + (showsView ? view.map { "v" + $0.name } ?? "" : ""))]
      guard !isLogged, cell?.digest != nil else { return report }
      return [" "] + logged + (style.usesWords ? [" "] : []) + report
    case .prePrepared(let digest)?:
      return [" "] + logged + (cell?.digest == digest ? [] : [name(digest)]) + [Span("(Q)", .muted)]
    default: return logged.isEmpty ? [] : [" "] + logged
    }
  }

  /// Returns an entry's state as a word, or as the symbol that it has in the logs.
  private func phase(_ state: LogCell.State, style: EntryStyle, followsLetter: Bool) -> Span {
    let symbol: Span = LogColumnDrawing(scene: scene).symbol(of: state)
    guard style.usesWords else { return symbol }
    let isShortened: Bool = style == .shortWords && state == .reached(.prePrepared)
    let word: String = isShortened ? "pre-prep." : formatter.name(of: state)
    return Span((followsLetter ? " " : "") + word, symbol.style)
  }

  /// Returns the space that aligns a letter with those in brackets.
  func indent(in table: ViewChangeTable) -> [Span] { table.requestFates == nil ? [] : [" "] }

  /// Returns the meanings of the marks in the cells of some sequence numbers.
  func logLegend(_ numbers: [SequenceNumber], in table: ViewChangeTable, style: EntryStyle)
    -> [String]
  {
    guard let logs = table.requestFates?.oldLogs else { return [] }
    let entries: [ViewChangeTable.Entry] = table.viewChangeRows.flatMap { row in
      numbers.compactMap { row.entries[$0] }
    }
    let cells: [LogCell] = numbers.flatMap { n in
      table.viewChangeRows.compactMap { row in
        (logs[n]?.cells[row.sender.index]).flatMap {
          $0.digest != nil || row.entries[n] == nil ? $0 : nil
        }
      }
    }
    var legend: [String] = []
    if entries.contains(where: { if case .preparedOrAccepted = $0 { true } else { false } }) {
      legend.append(
        "\(text(glyphs.log.reportStart)) \(text(glyphs.log.reportEnd)) reported as prepared")
    }
    if entries.contains(where: { if case .prePrepared = $0 { true } else { false } }) {
      legend.append("(Q) reported as pre-prepared")
    }
    guard !style.usesWords else { return legend }
    return legend
      + cells.compactMap(\.stateBeforeViewChange).uniqued().map {
        "\(LogColumnDrawing(scene: scene).symbol(of: $0).text) \(formatter.name(of: $0))"
      }
  }

  private func name(_ digest: Digest) -> Span {
    Span(scene.requestLabel(digest), Style(scene.requestColour(of: digest), .bold))
  }

  /// Returns a mark if the row's replica has executed the request that the row shows.
  func executionMark(_ n: SequenceNumber, in row: ViewChangeTable.Row) -> [Span] {
    guard case .viewChange = row.id, let digest = world.executedDigest(at: n, by: row.sender) else {
      return []
    }
    let mark: [Span] = [Span(text(glyphs.done), .success)]
    if case .preparedOrAccepted(digest, _)? = row.entries[n] { return mark }
    return row.hasEntries ? [] : mark
  }
}

extension LogCell {
  /// The state as it was in the old view; nil if the log had nothing to show.
  fileprivate var stateBeforeViewChange: State? {
    switch state {
    case .reachedInEarlierView(let phase): .reached(phase)
    case .unused, .gap, .aboveHighWatermark: nil
    default: state
    }
  }
}
