internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Builds the lines of a view-change table for a given screen width.
///
/// The rows for the replicas' VIEW-CHANGEs come first, then a separator, then the rows for the
/// NEW-VIEW. It is a class because copies of its large properties would overflow a small stack.
final class ViewChangeGrid {
  typealias TextSegment = ViewChangeLine.TextSegment
  typealias Row = ViewChangeTable.Row

  let drawing: ViewChangeDrawing
  var scene: Scene { drawing.scene }
  let table: ViewChangeTable
  let captions: ViewChangeCaptions
  let selectedItem: ViewChangeItem?
  let width: Int
  let columns: ViewChangeColumns
  let cells: ViewChangeCells
  /// The recipients that have a column, unless it is scrolled out of sight.
  let recipients: [ViewChangeTable.Column]

  /// The width of a label such as `R1 ★◆ timed out`, so that a change of status moves no column.
  private static let usualSenderWidth: Int = 16

  init(
    _ drawing: ViewChangeDrawing, _ table: ViewChangeTable, _ captions: ViewChangeCaptions,
    selectedItem: ViewChangeItem?, recipients: [ViewChangeTable.Column], width: Int,
    maxSequenceAreaWidth: Int = .max
  ) {
    self.drawing = drawing
    self.table = table
    self.captions = captions
    self.selectedItem = selectedItem
    self.width = width
    self.recipients = recipients
    let cells: ViewChangeCells = ViewChangeCells(table, drawing.scene)
    self.cells = cells
    let isPBFT: Bool = drawing.world.supports(.certificates)
    let labelWidths: [Int] = table.viewChangeRows.map {
      drawing.rowName($0, in: table).columns + 1 + captions.statusLabel(for: $0).columns
    }
    let widths: ViewChangeColumns.Widths = ViewChangeColumns.Widths(
      sender: (labelWidths + captions.senderHeading.map(\.columns)).reduce(
        isPBFT ? Self.usualSenderWidth : "R0 ★ timed out".columns, max),
      checkpoint: drawing.showsCheckpoints(in: table)
        ? captions.checkpointOrViewHeading.map(\.columns).max() ?? 0 : 0,
      cell: cells.widthLimits,
      statusSymbol: (recipients.count > 8 || width < 56) && table.members.count <= 10 ? 2 : 3,
      // A backup's column comes and goes, and must not move the sequence numbers.
      deliveries: isPBFT && !drawing.display.showsDetails
        ? max(width / 5 - 1, ViewChangeColumns.statusTextWidth + 1) : nil,
      maxSequenceArea: maxSequenceAreaWidth)
    // Scroll to the selected sequence number. With no selection, scroll to the lowest disputed one,
    // such as one for which the VIEW-CHANGEs conflict.
    let sequenceToShow: SequenceNumber? =
      if case .sequence(let n) = selectedItem { n } else {
        drawing.scene.pointedItems.sequences.first ?? captions.disputedSequence
      }
    let selectedColumn: ViewChangeTable.Column? =
      if case .delivery(_, let column) = selectedItem { column } else { nil }
    columns = ViewChangeColumns(
      table, recipients: recipients, widths, width: width, sequence: sequenceToShow,
      column: selectedColumn)
  }

  var divider: TextSegment {
    let line: Span = Span(Screens.text(scene.glyphs.lightLines.vertical), Style(.frame))
    return TextSegment(
      columns: columns.dividerX..<columns.dividerX + 1, spans: [line], filler: [line])
  }
  var sequenceColumnsRange: Range<Int> {
    let start: Int =
      columns.checkpointColumnRange.isEmpty
      ? columns.checkpointColumnRange.lowerBound : columns.checkpointColumnRange.upperBound + 1
    return min(start, columns.dividerX)..<columns.dividerX
  }

  func clickTarget(_ item: ViewChangeItem) -> ClickTarget {
    .selectableItem(.onTab(ViewChangeAction.choose(item)))
  }

  /// Returns whether the lesson points at the row's message as a whole.
  func isHighlighted(_ row: Row) -> Bool {
    guard !scene.highlights.isEmpty else { return false }
    let kinds: [Message.Kind] = table.deliveryColumns.compactMap { row.deliveries[$0]?.kind }
    let isNewView: Bool = table.newViewRows.contains { $0.id == row.id }
    return (isNewView ? kinds + [.newView] : row.hasEntries ? kinds : []).contains {
      scene.highlights.includesMulticast($0, table.view, from: row.sender)
    }
  }

  private func isHighlighted(_ part: HighlightTarget.ReplicaPart, in row: Row) -> Bool {
    if isHighlighted(row) { return true }
    guard case .viewChange = row.id else { return scene.highlights.includes(.replicas([], part)) }
    return scene.highlights.includes(part, of: row.sender)
  }

  /// Returns the table line for one replica: its name and status, its VIEW-CHANGE's contents, and
  /// the replicas that received that message.
  func viewChangeLine(for row: ViewChangeTable.Row) -> ViewChangeLine {
    let name: String = drawing.rowName(row, in: table)
    let isCrashedOrFaulty: Bool =
      scene.world.isCrashed(row.sender) || scene.world.isFaulty(row.sender)
    let isSelected: Bool = selectedItem == nil && scene.isSelected(row.sender)
    let style: Style =
      isCrashedOrFaulty ? .fault : row.sender == table.primary ? Style(.leader, .bold) : .plain.bold
    let statusStyle: Style =
      row.isFalsified
      ? .fault : row.hasEntries && !row.isUnusedByPrimary ? Style(.viewChange) : .muted
    let label: [Span] = [
      Span(name, isSelected ? style.reverse : style).highlighted(
        if: scene.highlights.includes(.name, of: row.sender)), " ",
      Span(
        captions.statusLabel(for: row),
        statusStyle.markedAsChanged(if: row.step == scene.world.step)),
    ]
    var segments: [TextSegment] = [
      TextSegment(
        columns: columns.senderColumnRange, spans: label.highlighted(if: isHighlighted(row)),
        target: .replica(row.sender)),
      divider,
    ]
    segments +=
      row.hasEntries
      ? messageContentCells(of: row)
      : cellsWithoutMessage(row)
    return ViewChangeLine(segments + deliveryCells(of: row))
  }

  /// A replica that has sent nothing shows its log and its timer, as far as there is room for both.
  private func cellsWithoutMessage(_ row: Row) -> [TextSegment] {
    func timer(in range: Range<Int>) -> [TextSegment] {
      [TextSegment(columns: range, spans: timerSpans(row, width: range.count))]
    }
    if table.requestFates != nil, !table.sequences.isEmpty {
      return sequenceCells(of: row)
        + (row.deliveries.isEmpty ? timer(in: columns.deliveryRange) : [])
    }
    let showsTimer: Bool =
      scene.viewChangeTimer(of: row.sender) != nil
      || scene.pointedItems.includes(.timers, of: row.sender)
      || columns.sequenceColumns.allSatisfy {
        scene.world.executedDigest(at: $0.n, by: row.sender) == nil
      }
    return showsTimer ? timer(in: columns.contentColumnsRange) : sequenceCells(of: row)
  }

  private func sequenceCells(of row: Row) -> [TextSegment] {
    boxes { n, width in
      let isSelected: Bool = selectedItem == .sequence(n) && row.id == .newView(0)
      let isPointedAt: Bool = isHighlighted(.sequence(n), in: row)
      return cells.entry(
        n, of: row, width: width, marker: isPointedAt ? .pointer : isSelected ? .selection : nil)
    }
  }

  /// Returns a cell for each visible sequence number, given the number and the cell's width.
  func boxes(_ box: (SequenceNumber, Int) -> ViewChangeCells.Box) -> [TextSegment] {
    columns.sequenceColumns.map { n, span in
      let box: ViewChangeCells.Box = box(n, span.count)
      return TextSegment(
        columns: span, spans: box.spans, target: clickTarget(.sequence(n)),
        filler: [Span.blank(span.count, box.fill)])
    }
  }

  /// Returns the view-change timer of a replica that has yet to join the view change.
  ///
  /// The result is empty for other replicas, or if the view change was abandoned.
  private func timerSpans(_ row: Row, width: Int) -> [Span] {
    guard row.status == .notStarted, !table.isAbandoned else { return [] }
    let availableWidth: Int = width - 1
    let prefix: String =
      availableWidth >= 21 ? "times out in " : availableWidth >= 14 ? "timer " : ""
    let bar: Span = scene.timerBar(row.sender, width: min(availableWidth - prefix.columns, 16))
    guard bar.text.isEmpty else { return [Span(prefix), bar] }
    let (terms, status): (Terminology, ViewStatus?) = (
      scene.formatter.terms, scene.world.viewStatus(of: row.sender)
    )
    let timerOffLabels: [String] =
      if scene.world.summary(of: row.sender).isRecovering {
        ["recovering"]
      } else if let status, !status.isActive {
        ["changing to \(terms.view) \(status.view.name)", "to \(terms.view) \(status.view.name)"]
      } else {
        scene.world.isLeading(row.sender) ? ["\(terms.primary), timer off"] : []
      }
    return [
      Span(firstFitting(availableWidth, timerOffLabels + ["timer off"]), .muted).highlighted(
        if: scene.highlights.includes(.timers, of: row.sender))
    ]
  }

  func messageContentCells(of row: Row) -> [TextSegment] {
    // Unlike X, the set O has no checkpoint.
    let isSetO: Bool = if case .newView = row.id { !scene.settings.usesMACs } else { false }
    let checkpointOrViewText: String =
      row.checkpoint.map { isSetO ? "" : "\($0.number)" } ?? row.lastNormalView?.name ?? ""
    // A PROMISE leaves out what the candidate has already executed.
    let emptyText: String =
      scene.settings.protocol.hasBallots
        && scene.world.lastExecuted(of: scene.settings.primary(of: table.view)) > .zero
      ? "nothing new" : "nothing"
    let placeholder: [TextSegment] =
      table.sequences.isEmpty
      ? [
        TextSegment(
          columns: sequenceColumnsRange,
          spans: [
            Span(firstFitting(sequenceColumnsRange.count, [emptyText, ""]), .muted).highlighted(
              if: isHighlighted(row))
          ])
      ] : []
    return [
      TextSegment(
        columns: columns.checkpointColumnRange,
        spans: [
          Span(checkpointOrViewText, row.isUnusedByPrimary ? .muted : .plain).highlighted(
            if: isHighlighted(.checkpoint, in: row))
        ])
    ]
      + sequenceCells(of: row) + placeholder
  }

  func deliveryCells(of row: Row) -> [TextSegment] {
    columns.recipientColumns.compactMap { column, span in
      deliveryCell(of: row, to: column, in: span, usesWords: columns.showsDeliveryStatusAsText)
    }
  }

  func deliveryCell(
    of row: Row, to column: ViewChangeTable.Column, in span: Range<Int>, usesWords: Bool
  ) -> TextSegment? {
    guard let delivery = row.deliveries[column] else { return nil }
    let statusWord: String = captions.statusLabel(for: delivery)
    guard !statusWord.isEmpty else { return nil }
    let isOwnMessage: Bool = delivery.record.status == .own
    let symbol: String = isOwnMessage ? "-" : drawing.symbol(of: delivery)
    let label: String = usesWords ? firstFitting(span.count, [statusWord, symbol]) : symbol
    let copy: MessageCopy = MessageCopy(
      id: delivery.record.id, kind: delivery.kind, from: .replica(row.sender),
      to: .replica(column.recipient))
    let isNew: Bool = delivery.record.step == scene.world.step && !isOwnMessage
    let isPointedAt: Bool =
      !isOwnMessage && !isHighlighted(row) && scene.highlights.includes(copy, table.view, nil)
    let item: ViewChangeItem = .delivery(row.id, column)
    return TextSegment(
      columns: span,
      spans: [
        Span(label, style(of: delivery).markedAsChanged(if: isNew)).highlighted(if: isPointedAt)
      ],
      target: row.hasSentMessage(in: column) ? clickTarget(item) : nil,
      isSelected: selectedItem == item)
  }

  private func style(of delivery: ViewChangeTable.Delivery) -> Style {
    let category: DeliveryStatus.Category = delivery.record.status.category
    if delivery.record.status == .own || category == .notNeeded { return .muted }
    if delivery.needsAcknowledgement || delivery.laterView != nil { return Style(.notice) }
    if category == .counted { return .success }
    return category.isPending || category == .kept ? .plain.bold : .fault
  }
}
