internal import Language
internal import Cells
internal import Evidence
internal import PBFT
internal import Scenarios
internal import Simulation

/// Draws the Quorums tab: the votes that each replica holds for one sequence number.
struct QuorumsDrawing: ClickableDrawing {
  let scene: Scene
  let tab: QuorumsTab
  /// The sequence number that the user selected; nil to show a default one.
  let sequence: SequenceNumber?

  var shownSequence: SequenceNumber { sequence ?? scene.focus.sequenceToInspect }

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    let content = quorumsContent
    let layout = quorumsLayout(region, content)
    scene.putLines(&buffer, layout.title, in: region.inset(horizontally: 1))
    drawHeading(&buffer, layout, content.table)
    // Build the previous step's table too, so that changes can be highlighted.
    let previousTable: QuorumTable = QuorumTable(
      content.table.sequence, in: scene.previousWorld, using: tab.voteAndReplyEvents)
    for (row, line) in layout.lines.enumerated() {
      drawLine(
        &buffer, layout, line, y: layout.tableBody.y + row, content.table, since: previousTable)
    }
    drawOverflowArrows(&buffer, layout, content)
    drawPredicates(&buffer, layout.predicatesArea)
    let selectedVoteText = voteStatusText(content)
    scene.drawLabelledText(
      &buffer, layout.missingVotesArea, selectedVoteText == nil ? "now" : "vote",
      selectedVoteText ?? missingVotesText(content))
    scene.drawLabelledText(
      &buffer, layout.messageCountArea, "cost",
      [Span(firstFitting(region.columns - 8, messageCountTexts(content)))].highlighted(
        if: scene.highlights.includes(.cluster(.cost)))
    )
  }

  /// The regions of the Quorums tab, shared by drawing and hit testing.
  struct QuorumsLayout {
    let title: [[Span]]
    /// The row of replica names, and perhaps a row of their views.
    let heading: Region
    let tableBody: Region
    let lines: [QuorumLine]
    let labelWidth: Int
    let cellWidth: Int
    /// The indices of the replica columns that fit on the screen.
    let visibleColumns: Range<Int>
    let predicatesArea, missingVotesArea, messageCountArea: Region

    func columnStartX(_ index: Int) -> Int {
      tableBody.x + labelWidth + (index - visibleColumns.lowerBound) * cellWidth
    }
  }

  func quorumsLayout(_ region: Region, _ content: QuorumsContent) -> QuorumsLayout {
    let width = max(region.columns - 2, 0)
    // Outside lessons, each part has a fixed height, so that a step moves no heading.
    let isFixed: Bool = !scene.isInLesson
    let titleRows: Int = region.rows < (isFixed ? 20 : 12) ? 1 : 2
    let title = titleLines(content, width: width, atMost: titleRows)
    var remainingRegion = region.inset(left: 1, top: isFixed ? titleRows : title.count, right: 1)
    let fitsViewBesideName: Bool = (width - 18) / scene.totalReplicaCount >= 15
    let viewNumberRowCount =
      (isFixed ? fitsViewBesideName : content.table.areAllActiveInSameView) ? 0 : 1
    let (heading, below) = remainingRegion.split(top: 1 + viewNumberRowCount)
    remainingRegion = below
    let showsCost: Bool = region.rows >= 11 && scene.shownParts.cluster(.cost)
    let (messageCountArea, regionAboveCounts) = remainingRegion.split(bottom: showsCost ? 1 : 0)
    // The texts below the table are about one replica, which a stop must have chosen itself.
    let hasTexts: Bool =
      !scene.followsScript
      || scene.lessonDisplay.selectedReplica != nil && scene.screenOfStop == nil
    let tableHeight =
      content.prePrepareRows.count + content.replyRows.count
      + content.sections.reduce(0) { $0 + 1 + $1.rows.count }
    let explanationHeight = scene.labelledTextHeight(
      of: voteStatusText(content) ?? missingVotesText(content), region.columns)
    // Leave room for the explanation below the table, even if that hides part of the table.
    let maxExplanationHeight = max(regionAboveCounts.rows - tableHeight, region.rows < 10 ? 1 : 2)
    let (missingVotesArea, regionAboveText) = regionAboveCounts.split(
      bottom: isFixed
        ? min(region.rows / 10 + 1, 3)
        : min(explanationHeight, maxExplanationHeight, hasTexts ? 3 : 0))
    let (predicatesArea, list) = regionAboveText.split(
      bottom: hasTexts ? predicateRowCount(content, in: regionAboveText, tableRows: tableHeight) : 0
    )
    let columnCount = content.table.columns.count
    let labelWidth =
      (width - 21) / columnCount >= 20 ? 21 : (width - 18) / columnCount >= 8 ? 18 : 12
    let cellWidth = min(max((width - labelWidth) / columnCount, columnCount < 14 ? 5 : 6), 26)
    let visibleColumnCount = min(max((width - labelWidth) / cellWidth, 1), columnCount)
    // Keep the selected replica's column visible.
    let firstVisibleColumn = ListViewport.startIndex(
      centring: scene.replica.index, of: columnCount, in: visibleColumnCount)
    func widened(_ region: Region) -> Region {
      Region(x: region.x - 1, y: region.y, columns: region.columns + 2, rows: region.rows)
    }
    return QuorumsLayout(
      title: title, heading: heading, tableBody: list,
      lines: content.lines(list.rows, selected: tab.selectedVoteRow, keepsFirstSection: isFixed),
      labelWidth: labelWidth,
      cellWidth: cellWidth,
      visibleColumns: firstVisibleColumn..<firstVisibleColumn + visibleColumnCount,
      predicatesArea: widened(predicatesArea), missingVotesArea: widened(missingVotesArea),
      messageCountArea: widened(messageCountArea))
  }

  // MARK: The heading

  private func drawHeading(
    _ buffer: inout CellBuffer, _ layout: QuorumsLayout, _ table: QuorumTable
  ) {
    let y = layout.heading.y
    let sequenceNumbers = QuorumTable.sequenceNumbers(in: world)
    let (first, last) = (
      sequenceNumbers[0].number, sequenceNumbers[sequenceNumbers.count - 1].number
    )
    let arrows = text(glyphs.arrowUp) + text(glyphs.arrowDown)
    let rangeText = "\(arrows) seq \(first)-\(last)"
    let keyHints = scene.followsScript ? [] : [rangeText, "\(arrows) \(first)-\(last)", arrows]
    buffer.put(
      firstFitting(layout.labelWidth - 1, keyHints),
      at: layout.heading.origin, style: .label)
    for index in layout.visibleColumns {
      let column = table.columns[index]
      let nameWidth: Int = buffer.put(
        columnHeading(column, width: layout.cellWidth - 1),
        at: Position(x: layout.columnStartX(index), y: y), maxWidth: layout.cellWidth)
      let indent: Int = layout.heading.rows > 1 ? 0 : nameWidth + 1
      guard indent == 0 || !table.areAllActiveInSameView,
        let replica = world.replicaState(of: column)
      else { continue }
      let viewDescription = column.isActive ? "\(column.view)" : "\(column.view) to \(replica.view)"
      let viewText = Screens.firstFitting(
        layout.cellWidth - 1 - indent, ["in \(viewDescription)", viewDescription, "\(column.view)"])
      let hasViewChanged = scene.hasChanged { $0.views(of: column) }
      buffer.put(
        [
          Span(
            viewText,
            Style(column.isActive ? .label : .viewChange).markedAsChanged(if: hasViewChanged))
        ],
        at: Position(x: layout.columnStartX(index) + indent, y: layout.heading.endY - 1),
        maxWidth: layout.cellWidth - indent)
    }
    let columnCount = table.columns.count
    if layout.visibleColumns.count < columnCount {
      let scrollArrows = [
        layout.visibleColumns.lowerBound > 0 ? text(glyphs.arrowLeft) : " ",
        layout.visibleColumns.upperBound < columnCount ? text(glyphs.arrowRight) : " ",
      ]
      buffer.put([Span(scrollArrows.joined(), .label)], endingAt: layout.heading.endX + 1, y: y)
    }
  }

  /// Returns a column's replica name and status symbols; the selected replica's name is in
  /// brackets.
  private func columnHeading(_ column: QuorumColumn, width: Int) -> [Span] {
    let id = column.replica
    let isFocused = id == scene.replica && !column.isTwin && !scene.followsScript
    var spans = [
      Span(
        isFocused ? "[\(id)]" : " \(column.name)",
        isFocused && scene.isSelected(id) ? Style(.focus, .reverse) : .plain.bold)
    ]
    func appendSymbol(_ glyph: Unicode.Scalar, _ style: Style, if condition: Bool) {
      guard condition, spans.columns < width else { return }
      spans.append(Span(text(glyph), style))
    }
    if spans.columns + 3 < width { spans.append(Span(" ")) }
    appendSymbol(glyphs.crashed, .fault, if: world.isCrashed(id))
    appendSymbol(glyphs.faulty, .fault, if: world.isFaulty(id))
    appendSymbol(glyphs.primary, Style(.leader), if: world.isLeading(id))
    return spans.highlighted(if: scene.highlights.includes(.name, of: id))
  }

  // MARK: Table lines

  private func drawLine(
    _ buffer: inout CellBuffer, _ layout: QuorumsLayout, _ line: QuorumLine, y: Int,
    _ table: QuorumTable, since previousTable: QuorumTable
  ) {
    buffer.put(
      label(line, table, width: layout.labelWidth - 1), at: Position(x: layout.tableBody.x, y: y),
      maxWidth: layout.labelWidth)
    for index in layout.visibleColumns {
      let availableWidth = layout.cellWidth - 1
      var span: Span = cell(line, column: index, table, width: availableWidth)
      switch line {
      case .header(let kind):
        let hasTallyChanged =
          !previousTable.columns.indices.contains(index)
          || table.columns[index].tally(kind) != previousTable.columns[index].tally(kind)
        span.style = span.style.markedAsChanged(if: hasTallyChanged)
      case .voteStatuses(let row):
        let voteStatus = table.voteStatus(row, in: index)
        span.style = span.style.markedAsChanged(
          if: voteStatus != previousTable.voteStatus(row, in: index))
        if row == tab.selectedVoteRow, index == scene.replica.index {
          span = Span(span.text.isEmpty ? " " : span.text, span.style.reverse)
        }
      }
      buffer.put(
        [span], at: Position(x: layout.columnStartX(index), y: y), maxWidth: availableWidth,
        ellipsis: glyphs.ellipsis)
    }
  }

  /// Returns the table's state digests if `kind` is CHECKPOINT, and its request digests otherwise.
  ///
  /// The list is used to colour each vote by its digest.
  func digests(of kind: Message.Kind, _ table: QuorumTable) -> [Digest] {
    guard kind == .checkpoint else { return table.digests }
    return table.checkpoints.rows.flatMap { $0.statuses.compactMap(\.digest) }.uniqued()
  }

  /// Returns the label at the left of a table line.
  func label(_ line: QuorumLine, _ table: QuorumTable, width: Int) -> [Span] {
    switch line {
    case .header(let kind):
      let requirement = requirementText(kind, at: table.sequence)
      let checkpointSuffix: String = kind == .checkpoint ? " \(table.checkpoint.number)" : ""
      let name: String = kind.messageKind.rawValue
      let longName: String = kind == .checkpoint ? "\(name) \(table.checkpoint.label)" : name
      // If space is short, show `2f` instead of `2f=2`. The cells in this row still show how many
      // votes are needed.
      let formula: Substring = requirement.prefix { $0 != "=" }
      let labels: [String] = [
        "\(longName) \(requirement)", "\(name)\(checkpointSuffix) \(requirement)",
        "\(name)\(checkpointSuffix) \(formula)", longName,
        name + checkpointSuffix, kind.messageKind.abbreviation + checkpointSuffix,
      ]
      return [Span(firstFitting(width, labels), Style(Role(kind.messageKind), .bold))]
    case .voteStatuses(.vote(.prePrepare, let sender)):
      return [
        Span(
          firstFitting(width, ["PRE-PREPARE \(sender)", "PP \(sender)"]), Style(.prePrepare, .bold))
      ]
    case .voteStatuses(.vote(_, let sender)): return [Span("  \(sender)", .label)]
    case .voteStatuses(.reply(let request)):
      let labels = table.replies.map { row in
        let tallyText = "\(min(row.tally.have, row.tally.need))/\(row.tally.need)"
        let kind: Message.Kind = row.isReadOnlyRequest ? .read : .reply
        return [
          "\(kind.rawValue) \(row.request) \(tallyText)",
          "\(kind.abbreviation) \(row.request) \(tallyText)",
          "\(kind.abbreviation) \(row.request)", "\(kind.abbreviation) \(tallyText)",
        ]
      }
      guard let index = table.replies.firstIndex(where: { $0.request == request }) else {
        return []
      }
      let row: ReplyRow = table.replies[index]
      if !row.isAccepted, row.countedReplies?.hasOnlyDigests == true {
        let digestOnlyLabels: [String] = [
          "\(request) digests only", "\(request) \(row.tally.have) digests", "digests only",
          "digests",
        ]
        return [Span(firstFitting(width, digestOnlyLabels), Style(.client, .bold))]
      }
      // Use the same format for all replies: the longest one in which every label fits.
      let formatIndices = 0..<4
      let fittingFormatIndex =
        formatIndices.first { formatIndex in
          labels.allSatisfy { $0[formatIndex].columns <= width }
        } ?? 3
      return [Span(labels[index][fittingFormatIndex], Style(.client, .bold))]
    }
  }

  /// Returns the number of votes needed, as a formula such as `2f=2`, or as `need 2` if no formula
  /// of the paper gives that number.
  private func requirementText(_ kind: VoteKind, at n: SequenceNumber) -> String {
    let settings = world.settings(at: n)
    let requirement: VoteRequirement
    switch kind {
    case .prePrepare: return "need 1"
    case .prepare: requirement = settings.voteRequirement(for: .prepares)
    case .commit: requirement = settings.voteRequirement(for: .quorum)
    case .checkpoint: requirement = settings.voteRequirement(for: .stable)
    }
    return requirement.compactFormula ?? "need \(requirement.effectiveCount)"
  }

  /// Draws an arrow beside each visible section header whose section has hidden vote rows.
  private func drawOverflowArrows(
    _ buffer: inout CellBuffer, _ layout: QuorumsLayout, _ content: QuorumsContent
  ) {
    for section in content.sections {
      let visibleRows = section.rows.filter { layout.lines.contains(.voteStatuses($0)) }
      guard visibleRows.count < section.rows.count,
        let headerIndex = layout.lines.firstIndex(of: .header(section.kind))
      else { continue }
      let y = layout.tableBody.y + headerIndex
      let hasMoreBelow = visibleRows.last != section.rows.last
      let arrow = visibleRows.isEmpty || hasMoreBelow ? glyphs.arrowDown : glyphs.arrowUp
      buffer[layout.tableBody.endX, y] = Cell(arrow, .label)
    }
  }
}

extension QuorumTable {
  /// Whether all members of the cluster are in the same view, and no replica is changing view.
  var areAllActiveInSameView: Bool { hasSingleView && columns.allSatisfy(\.isActive) }
}

/// The click targets of the Quorums tab.
extension QuorumsDrawing {
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    let content = quorumsContent
    let layout = quorumsLayout(region, content)
    guard
      let index = layout.visibleColumns.first(where: {
        (layout.columnStartX($0)..<layout.columnStartX($0) + layout.cellWidth).contains(position.x)
      })
    else { return nil }
    let column = content.table.columns[index]
    let id = column.replica
    if column.isTwin { return .replica(id) }
    if layout.heading.contains(position) { return .replica(id) }
    let row = position.y - layout.tableBody.y
    guard layout.tableBody.contains(position), layout.lines.indices.contains(row) else {
      return nil
    }
    switch layout.lines[row] {
    case .voteStatuses(let row):
      return .selectableItem(.onTab(QuorumsAction.selectVote(row, at: id)))
    case .header(let kind):
      let n = content.table.sequence
      guard let phase = kind.resultingPhase, world.queryableSequences(at: id).contains(n.number)
      else {
        return .replica(id)
      }
      return .phaseCell(id, PhaseGridCell(n, phase))
    }
  }
}

extension VoteKind {
  /// The phase that a replica reaches once it has enough votes of this kind.
  ///
  /// It is nil for CHECKPOINTs, which cover many sequence numbers.
  var resultingPhase: Milestone? {
    switch self {
    case .prePrepare: .prePrepared
    case .prepare: .prepared
    case .commit: .committed
    case .checkpoint: nil
    }
  }
}
