internal import Cells
internal import Explanations
internal import Language
internal import PBFT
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
    let showsNames: Bool =
      scene.showsBranchNames || scene.pointedItems.includes(.cluster(.branches))
    let words: String? = scene.words(forBranch: history.branch, isBrief: true)
    let name: String = words ?? (showsNames ? history.branches[history.branch].name : "")
    // To leave room for the bar, truncate a long branch name, and write `s` instead of `seed`
    // before a long seed. Half a phrase could mislead, so a long one is left out.
    let isPhrase = name != history.branches[history.branch].name
    let nameWidth = isPhrase ? min(40, region.columns / 3) : max(min(18, region.columns / 6), 6)
    let shortName =
      isPhrase
      ? firstFitting(nameWidth, [name, ""])
      : name.truncated(toColumns: nameWidth, ellipsis: text(glyphs.ellipsis))
    let stepPrefix = region.columns >= 76 ? "step " : ""
    let seed = "\(world.configuration.seed)"
    let left = [
      Span(shortName.isEmpty ? " " : " \(shortName)\(isPhrase ? "," : "") ", Style(.label, .bold))
        .highlighted(
          if: scene.highlights.includes(.cluster(.branches))), Span(stepPrefix, .label),
      Span(stepCounter, Style(.plain, .bold)),
      Span(" "),
    ]
    let showsHashAndSeed: Bool =
      display.showsDetails || scene.tab == .timeline && region.columns >= 100
    let right: [Span] =
      !showsHashAndSeed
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
    var marks: [(cell: Int, mark: TimelineMark)] = []
    for cell in firstEventCell...lastCell {
      guard
        let cellSteps = stepRange(of: cell, firstEventCell, bar, steps, isBranch: forkGlyph != nil),
        let mark = markSelector.mark(in: cellSteps)
      else { continue }
      marks.append((cell, mark))
    }
    drawMarks(&buffer, marks, in: region, cells: firstEventCell..<lastCell)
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

  /// Draws the symbols, and then the names of the views where they cover no other mark.
  private func drawMarks(
    _ buffer: inout CellBuffer, _ marks: [(cell: Int, mark: TimelineMark)], in region: Region,
    cells: Range<Int>
  ) {
    let symbols: [(cell: Int, mark: TimelineMark)] = marks.filter { !$0.mark.isView }
    for (cell, mark) in symbols {
      buffer.put([styledSymbol(mark)], at: region.origin.moved(right: cell))
    }
    var placer: LabelPlacer = LabelPlacer(
      Region(x: region.x + cells.lowerBound, y: region.y, columns: cells.count, rows: 1),
      obstacles: symbols.map { Region(x: region.x + $0.cell, y: region.y, columns: 1, rows: 1) })
    // The latest views matter most.
    for (cell, mark) in marks.reversed() where mark.isView {
      let label: Span = styledSymbol(mark)
      let position: Position = region.origin.moved(right: min(cell, cells.upperBound - 1))
      if let place = placer.reserve(width: label.columns, over: position, leftFraction: 0) {
        buffer.put([label], at: place.origin)
      }
    }
  }

  /// Returns the styled text that marks an event or the current step on the timeline.
  func styledSymbol(_ mark: TimelineMark) -> Span {
    switch mark {
    case .currentStep: Span(text(glyphs.currentPosition), Style(.focus))
    case .violation: Span("!", Style(.alert))
    case .note: Span("\"", Style(.lesson))
    case .repair: Span(text(glyphs.done), .success)
    case .fault: Span(text(glyphs.rejected), .fault)
    case .viewEntered(let view): Span("\(formatter.terms.view) \(view.name)", Style(.viewChange))
    case .fork: Span(text(glyphs.lightLines.teeDown), Style(.label, .bold))
    }
  }
}
