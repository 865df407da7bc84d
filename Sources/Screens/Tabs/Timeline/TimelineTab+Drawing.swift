internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The regions of the Timeline tab.
struct TimelineLayout {
  let heading, detail: Region
  let list: ListViewport
  /// The three columns of the list: branch names, timeline bars and summaries.
  let namesRegion, barsRegion, summariesRegion: Region
  let timelineBar: TimelineBar
}

/// Draws the Timeline tab: the tree of branches, with a timeline bar and a summary for each.
struct TimelineDrawing: ClickableDrawing {
  let scene: Scene
  let tab: TimelineTab

  func timelineTabLayout(_ region: Region, _ tree: BranchTree) -> TimelineLayout {
    let innerRegion = region.inset(horizontally: 2)
    let (heading, below) = innerRegion.split(top: 1)
    let (list, rest) = below.split(top: min(tree.rows.count, max(below.rows - 5, 1)))
    let nameWidths = tree.rows.map { scene.title(ofBranch: $0.branch).columns + $0.depth + 3 }
    // Keep the column wide enough for its heading even if all names are short.
    let nameColumnWidth = min(max(nameWidths.max() ?? 0, 9), max(innerRegion.columns * 2 / 5, 12))
    let (left, remainingRegion) = list.split(left: nameColumnWidth)
    let (right, middle) = remainingRegion.split(right: summaryWidth)
    let bars = middle.inset(right: 1)
    let selectedRow = tree.row(of: tab.selectedBranch)
    return TimelineLayout(
      heading: heading, detail: rest.split(top: 1).rest,
      list: ListViewport(list, count: tree.rows.count, centring: selectedRow), namesRegion: left,
      barsRegion: bars,
      summariesRegion: right,
      timelineBar: TimelineBar(lastStep: tree.maxStep, columns: bars.columns))
  }

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    let history = history
    let tree = BranchTree(history.branches)
    let layout = timelineTabLayout(region, tree)
    drawTreeHeading(&buffer, layout)
    let rowsWithTJunction = drawConnectingLines(&buffer, layout, tree)
    let currentPath = history.path(of: history.branch)
    for (row, line) in tree.rows[layout.list.visibleIndices].enumerated() {
      drawName(&buffer, layout.namesRegion.row(row), line)
      let segmentOnCurrentPath = currentPath.first { $0.branch == line.branch }
      let branch = history.branches[line.branch]
      let currentPosition = history.moment
      TimelineRowDrawing(scene: scene).drawTimeline(
        &buffer, layout.barsRegion.row(row), layout.timelineBar,
        markSelector: TimelineMarkSelector(history, branch: line.branch),
        steps: branch.forkStep...branch.end,
        forkGlyph: line.parentRowIndex == nil
          ? nil
          : rowsWithTJunction.contains(row)
            ? glyphs.lightLines.teeRight : glyphs.lightLines.bottomLeft,
        reachedStep: segmentOnCurrentPath.map { min($0.lastStep, history.step) },
        currentStep: currentPosition.branch == line.branch ? currentPosition.step : nil)
      buffer.put(
        summarySpans(line.branch), at: layout.summariesRegion.row(row).origin,
        maxWidth: summaryWidth)
    }
    scene.drawScrollArrows(
      &buffer, layout.list.region, from: layout.list.firstVisibleIndex, of: tree.rows.count)
    scene.drawDetails(&buffer, branchDetail(tab.selectedBranch), in: layout.detail, of: region)
  }

  /// Returns the action that selects the clicked branch; nil if the click is outside the list.
  ///
  /// A click on the branch's timeline bar also jumps to the step under the pointer.
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    let tree = BranchTree(history.branches)
    let layout = timelineTabLayout(region, tree)
    guard let row = layout.list.index(at: position) else { return nil }
    let index = tree.rows[row].branch
    let branch = history.branches[index]
    let clickedCell = position.x - layout.barsRegion.x
    let (firstCell, lastCell) = (
      layout.timelineBar.cell(of: branch.forkStep), layout.timelineBar.cell(of: branch.end)
    )
    guard layout.barsRegion.contains(position),
      firstCell...max(firstCell + 1, lastCell) ~= clickedCell
    else {
      return .action(.onTab(TimelineAction.selectBranch(index, step: nil)))
    }
    // A click on the last cell goes to the branch's end, even if that cell also covers earlier
    // steps.
    let step = clickedCell >= lastCell ? branch.end : layout.timelineBar.step(at: clickedCell)
    return .action(.onTab(TimelineAction.selectBranch(index, step: max(step, branch.forkStep))))
  }

  private func drawTreeHeading(_ buffer: inout CellBuffer, _ layout: TimelineLayout) {
    let y = layout.heading.y
    func put(_ text: String, _ x: Int) {
      buffer.put(text, at: Position(x: x, y: y), style: Style(.label, .bold))
    }
    put("  branch", layout.heading.x)
    put("0", layout.barsRegion.x)
    buffer.put(
      [Span("\(layout.timelineBar.lastStep)", Style(.label, .bold))],
      endingAt: layout.barsRegion.endX, y: y
    )
    put("   end \(formatter.terms.view)  exec safe", layout.summariesRegion.x)
  }

  /// Draws the vertical lines that connect branches to their parents.
  ///
  /// Returns the visible rows that need a T-junction (├) because a line continues down to another
  /// branch.
  private func drawConnectingLines(
    _ buffer: inout CellBuffer, _ layout: TimelineLayout, _ tree: BranchTree
  ) -> Set<Int> {
    let (list, firstVisibleRow): (Region, Int) = (layout.list.region, layout.list.firstVisibleIndex)
    var rowsWithTJunction: Set<Int> = []
    for (rowIndex, row) in tree.rows.enumerated() {
      guard let parentRowIndex = row.parentRowIndex, rowIndex > firstVisibleRow else { continue }
      let forkCell = layout.timelineBar.cell(of: history.branches[row.branch].forkStep)
      let top = max(parentRowIndex + 1 - firstVisibleRow, 0)
      for y in top..<max(min(rowIndex - firstVisibleRow, list.rows), top) {
        buffer[layout.barsRegion.x + forkCell, list.y + y] = Cell(
          glyphs.lightLines.vertical, Style(.frame))
        let otherBranch = tree.rows[firstVisibleRow + y].branch
        if layout.timelineBar.cell(of: history.branches[otherBranch].forkStep) == forkCell {
          rowsWithTJunction.insert(y)
        }
      }
    }
    return rowsWithTJunction
  }

  private func drawName(_ buffer: inout CellBuffer, _ region: Region, _ row: BranchTree.Row) {
    let isCurrent = row.branch == history.branch
    let isSelected = row.branch == tab.selectedBranch
    let mark = Span((isCurrent ? text(glyphs.currentPosition) : " ") + " ", Style(.focus))
    let name = scene.title(ofBranch: row.branch)
    // Reduce the indent rather than truncate the name; the connecting lines still show the tree's
    // structure.
    let maxIndent = max(region.columns - 3 - name.columns, 0)
    let indent = String(repeating: " ", count: min(row.depth, maxIndent))
    buffer.put(
      [mark, Span(indent), Span(name, isCurrent ? Style(.focus) : .plain)], at: region.origin,
      maxWidth: region.columns - 1, ellipsis: glyphs.ellipsis)
    if isSelected { scene.highlightSelectedRow(&buffer, region.inset(right: 1)) }
  }

  /// The width of the column that shows each branch's view (or Multi-Paxos ballot), including the
  /// leading space.
  private var viewColumnWidth: Int { formatter.terms.view.columns + 1 }
  private var summaryWidth: Int { 17 + viewColumnWidth }

  /// Formats the summary of a branch's final state in four columns: step, view, last executed
  /// sequence number and safety.
  private func summarySpans(_ branch: Int) -> [Span] {
    let summary = tab.summary(of: branch, in: scene)
    let end = history.branches[branch].end
    let safetyLabel =
      summary.violationCount == 0
      ? Span(text(glyphs.done).rightAligned(5), .success)
      : Span("!\(summary.violationCount)".rightAligned(5), .fault)
    return [
      Span("\(end)".rightAligned(6)),
      Span(
        (summary.view.map { formatter.shortLabel($0) } ?? "-").rightAligned(viewColumnWidth),
        Style(.viewChange)),
      Span("\(summary.lastExecuted.number)".rightAligned(6)), safetyLabel,
    ]
  }

  /// Returns the details of a branch: where it forked, how it ends, its notes and its questions.
  private func branchDetail(_ index: Int) -> [[Span]] {
    let history = history
    let branch = history.branches[index]
    let summary = tab.summary(of: index, in: scene)
    var originText = "the first branch"
    if let parent = branch.parent {
      originText = "branched from \(history.branches[parent].name) after step \(branch.forkStep)"
    }
    var lines = [
      [
        Span(scene.nameAndTitle(ofBranch: index), Style(.plain, .bold)),
        Span("  \(originText)", .label),
        Span(
          ", ends at step \(branch.end) (\(summary.time.roundedSecondsText) s): "
            + formatter.summary(summary)),
      ]
    ]
    lines.append(
      index == history.branch
        ? [Span("This is the current branch.", .muted)]
        : [
          Span("Enter ", Style(.key)), Span("goes to the end of this branch, "),
          Span("v ", Style(.key)),
          Span("compares branches"),
        ])
    // A follow-up repeats its question, so only the last copy is listed.
    let questions: [AskedQuestion] = zip(
      branch.questions, branch.questions.dropFirst().map(\.start) + [.max]
    )
    .filter { !$0.parts.isEmpty && $0.start != $1 }.map(\.0)
    for note in history.notes(along: history.path(of: index)) {
      let style = note.step == history.step ? Style(.lesson) : .plain
      lines.append([
        Span("\(note.step)".rightAligned(6) + "  ", .label), Span("\"\(note.text)\"", style),
      ])
    }
    return lines
      + questions.map {
        [
          Span("\($0.start + 1)".rightAligned(6) + "  what if: ", .label),
          Span(scene.description(of: $0.parts)),
        ]
      }
  }
}
