internal import Language
internal import Cells
internal import Simulation

/// Draws the row with the branch name, the step counter and the timeline bar.
struct TimelineRowDrawing: ClickableDrawing {
  let scene: Scene

  func target(at position: Position, _ region: Region) -> ClickTarget? {
    let bar: Region = timelineRowLayout(region).bar
    return bar.contains(position)
      ? .timelineStep(timelineBar(bar).step(at: position.x - bar.x)) : nil
  }

  /// Lays out the row's left text, bar and right text, for both drawing and hit testing.
  func timelineRowLayout(_ region: Region) -> (left: [Span], bar: Region, right: [Span]) {
    let history = history
    // Pad the step number to a fixed width, so that the bar does not shift as the step changes.
    let endStepText = "\(history.end)"
    let stepCounter = "\(history.step)".rightAligned(endStepText.columns) + "/\(endStepText)"
    let name = scene.title(ofBranch: history.branch)
    // To leave room for the bar, truncate a long branch name, and write `s` instead of `seed`
    // before a long seed.
    let nameWidth =
      name == history.branches[history.branch].name
      ? max(min(18, region.columns / 6), 6) : min(40, region.columns / 3)
    let shortName = name.truncated(toColumns: nameWidth, ellipsis: text(glyphs.ellipsis))
    let stepPrefix = region.columns >= 76 ? "step " : ""
    let seed = "\(world.configuration.seed)"
    let left = [
      Span(" \(shortName) ", Style(.label, .bold)).highlighted(
        if: scene.highlights.includes(.cluster(.branches))), Span(stepPrefix, .label),
      Span(stepCounter, Style(.plain, .bold)),
      Span(" "),
    ]
    let right: [Span] =
      !(display.wantsDetails ?? (region.columns >= 100))
      ? [" "]
      : [
        Span(" \(stateHash)", .muted), Span(seed.columns > 8 ? " s" : " seed ", .muted),
        Span(seed + " ", .muted),
      ]
    let remainingRegion = region.split(left: left.columns).rest
    return (left, remainingRegion.split(right: right.columns).rest, right)
  }

  /// A short hash of the state, which lets students check that two screens show the same state.
  private var stateHash: String { world.stateHash.short }

  /// Returns the timeline bar of the current branch.
  func timelineBar(_ region: Region) -> TimelineBar {
    TimelineBar(lastStep: history.end, columns: region.columns)
  }

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    let layout = timelineRowLayout(region)
    buffer.put(layout.left, at: region.origin)
    buffer.put(layout.right, endingAt: region.endX, y: region.y)
    let history = history
    drawTimeline(
      &buffer, layout.bar, timelineBar(layout.bar),
      markSelector: TimelineMarkSelector(history, branch: history.branch), steps: 0...history.end,
      reachedStep: history.step, currentStep: history.step)
  }

  /// Draws the timeline of a history branch over `steps`, with a heavy line up to `reachedStep`.
  ///
  /// `forkGlyph` marks the point at which the branch forks from its parent.
  func drawTimeline(
    _ buffer: inout CellBuffer, _ region: Region, _ bar: TimelineBar,
    markSelector: TimelineMarkSelector,
    steps: ClosedRange<Int>, forkGlyph: Unicode.Scalar? = nil, reachedStep: Int?, currentStep: Int?
  ) {
    guard region.columns > 0 else { return }
    let firstCell = bar.cell(of: steps.lowerBound)
    // The first cell is reserved for the symbol that starts the timeline, so event symbols begin in
    // the second cell.
    let firstEventCell = min(firstCell + 1, region.columns - 1)
    let lastCell = max(bar.cell(of: steps.upperBound), firstEventCell)
    let heavyLineEndCell = reachedStep.map { max(bar.cell(of: $0), firstCell) } ?? firstCell
    for cell in firstCell...lastCell {
      let lineGlyphs = cell < heavyLineEndCell ? glyphs.heavyLines : glyphs.lightLines
      let isFirst = cell == firstCell
      let glyph =
        isFirst
        ? forkGlyph ?? glyphs.lightLines.teeRight
        : cell == lastCell ? glyphs.lightLines.teeLeft : lineGlyphs.horizontal
      buffer[region.x + cell, region.y] = Cell(
        glyph, Style(cell < heavyLineEndCell ? .plain : .frame))
    }
    // Draw from right to left, so that a two-digit view number cannot overwrite the event symbol to
    // its right.
    var nextEventCell = lastCell + 1
    for cell in (firstEventCell...lastCell).reversed() {
      guard
        let cellSteps = stepRange(of: cell, firstEventCell, bar, steps, isBranch: forkGlyph != nil),
        let mark = markSelector.mark(in: cellSteps)
      else { continue }
      buffer.put(
        [styledSymbol(mark, availableWidth: nextEventCell - cell)],
        at: Position(x: region.x + cell, y: region.y),
        maxWidth: nextEventCell - cell)
      nextEventCell = cell
    }
    if let currentStep {
      let cell =
        forkGlyph == nil
        ? bar.cell(of: currentStep) : max(bar.cell(of: currentStep), firstEventCell)
      buffer[region.x + cell, region.y] = Cell(glyphs.currentPosition, Style(.focus))
    }
  }

  /// Returns the steps that one cell of the timeline bar represents; nil if there are none.
  ///
  /// The bar's first cell is reserved for the start symbol, so its steps are added to the next
  /// cell, `firstEventCell`.
  private func stepRange(
    of cell: Int, _ firstEventCell: Int, _ bar: TimelineBar, _ steps: ClosedRange<Int>,
    isBranch: Bool
  ) -> ClosedRange<Int>? {
    let cellSteps = bar.steps(of: cell)
    guard cell == firstEventCell else { return cellSteps }
    // The step at which a branch forks belongs to the parent branch, so skip it.
    let firstStep = steps.lowerBound + (isBranch ? 1 : 0)
    let lastStep = min(
      cellSteps?.upperBound ?? bar.steps(of: cell - 1)?.upperBound ?? 0, steps.upperBound)
    return lastStep >= firstStep ? firstStep...lastStep : nil
  }

  /// Returns the styled symbol that marks an event or the current step on the timeline.
  func styledSymbol(_ mark: TimelineMark, availableWidth: Int = .max) -> Span {
    switch mark {
    case .currentStep: Span(text(glyphs.currentPosition), Style(.focus))
    case .violation: Span("!", Style(.alert))
    case .note: Span("\"", Style(.lesson))
    case .fault: Span(text(glyphs.rejected), .fault)
    case .viewEntered(let number):
      Span("\(number)".columns <= availableWidth ? "\(number)" : "v", Style(.viewChange, .bold))
    case .fork: Span(text(glyphs.lightLines.teeDown), Style(.label, .bold))
    case .viewChange: Span("V", Style(.viewChange))
    case .checkpoint: Span("C", Style(.maintenanceMessage))
    }
  }
}
