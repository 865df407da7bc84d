internal import Cells
internal import Simulation

/// Draws the row with the branch name, the step counter and the timeline bar.
struct TimelineRowDrawing: ClickableDrawing {
  let scene: Scene

  func target(at position: Position, _ region: Region) -> ClickTarget? {
    let bar: Region = timelineRowLayout(region).bar
    return bar.contains(position) ? .moment(timelineBar(bar).step(at: position.x - bar.x)) : nil
  }

  /// Lays out the row's left text, bar and right text, for both drawing and hit testing.
  func timelineRowLayout(_ region: Region) -> (left: [Span], bar: Region, right: [Span]) {
    let history = history
    // Pad the step number to a fixed width, so that the bar does not shift as the step changes.
    let end = "\(history.end)"
    let place = "\(history.step)".right(end.columns) + "/\(end)"
    let name = history.branches[history.branch].name
    // Shorten a long branch name, and the label of a long seed, to leave room for the bar.
    let nameWidth = max(min(18, region.columns / 6), 6)
    let short = name.cut(columns: nameWidth, ellipsis: text(glyphs.ellipsis))
    let word = region.columns >= 76 ? "step " : ""
    let seed = "\(world.configuration.seed)"
    let left = [
      Span(" \(short) ", Style(.label, .bold)), Span(word, .label),
      Span(place, Style(.plain, .bold)),
      Span(" "),
    ]
    let right: [Span] =
      !(display.wantsDetails ?? (region.columns >= 100 || display.showsDetails))
      ? [" "]
      : [
        Span(" \(stateHash)", .quiet), Span(seed.columns > 8 ? " s" : " seed ", .quiet),
        Span(seed + " ", .quiet),
      ]
    let rest = region.split(left: left.columns).rest
    return (left, rest.split(right: right.columns).rest, right)
  }

  /// A short hash of the state, which lets students check that two screens show the same state.
  private var stateHash: String { world.stateHash.short }

  /// Returns the timeline bar of the current branch.
  func timelineBar(_ region: Region) -> TimelineBar {
    TimelineBar(last: history.end, columns: region.columns)
  }

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    let places = timelineRowLayout(region)
    buffer.put(places.left, at: region.origin)
    buffer.put(places.right, endingAt: region.endX, y: region.y)
    let history = history
    drawLine(
      &buffer, places.bar, timelineBar(places.bar),
      painter: TimelinePainter(history, branch: history.branch), steps: 0...history.end,
      reached: history.step, here: history.step)
  }

  /// Draws the timeline of a branch over `steps`, with a heavy line up to the step `reached`.
  ///
  /// `start` is the glyph for the point at which the branch forks from its parent.
  func drawLine(
    _ buffer: inout CellBuffer, _ region: Region, _ bar: TimelineBar, painter: TimelinePainter,
    steps: ClosedRange<Int>, start: Unicode.Scalar? = nil, reached: Int?, here: Int?
  ) {
    guard region.columns > 0 else { return }
    let first = bar.cell(of: steps.lowerBound)
    // Keep the first cell for the start symbol; marks that fall there move to the second cell.
    let least = min(first + 1, region.columns - 1)
    let last = max(bar.cell(of: steps.upperBound), least)
    let heavy = reached.map { max(bar.cell(of: $0), first) } ?? first
    for cell in first...last {
      let lines = cell < heavy ? glyphs.heavy : glyphs.light
      let isFirst = cell == first
      let glyph =
        isFirst
        ? start ?? glyphs.light.teeRight : cell == last ? glyphs.light.teeLeft : lines.horizontal
      buffer[region.x + cell, region.y] = Cell(glyph, Style(cell < heavy ? .plain : .frame))
    }
    // Draw from right to left, so that a two-digit view number cannot overwrite the next mark.
    var free = last + 1
    for cell in (least...last).reversed() {
      guard let own = range(of: cell, least, bar, steps, isBranch: start != nil),
        let mark = painter.mark(in: own)
      else { continue }
      buffer.put(
        [span(mark, room: free - cell)], at: Position(x: region.x + cell, y: region.y),
        maxWidth: free - cell)
      free = cell
    }
    if let here {
      let cell = start == nil ? bar.cell(of: here) : max(bar.cell(of: here), least)
      buffer[region.x + cell, region.y] = Cell(glyphs.here, Style(.focus))
    }
  }

  /// Returns the steps whose marks a cell shows; `firstMarkCell` also covers the steps of the cell
  /// before it.
  private func range(
    of cell: Int, _ least: Int, _ bar: TimelineBar, _ steps: ClosedRange<Int>, isBranch: Bool
  ) -> ClosedRange<Int>? {
    let own = bar.steps(of: cell)
    guard cell == least else { return own }
    // A branch begins with the step after its fork.
    let lower = steps.lowerBound + (isBranch ? 1 : 0)
    let upper = min(own?.upperBound ?? bar.steps(of: cell - 1)?.upperBound ?? 0, steps.upperBound)
    return upper >= lower ? lower...upper : nil
  }

  /// Returns the styled symbol for a timeline mark.
  func span(_ mark: TimelineMark, room: Int = .max) -> Span {
    switch mark {
    case .here: Span(text(glyphs.here), Style(.focus))
    case .violation: Span("!", Style(.alarm))
    case .note: Span("\"", Style(.lesson))
    case .fault: Span(text(glyphs.refused), .fault)
    case .view(let number):
      Span("\(number)".columns <= room ? "\(number)" : "v", Style(.viewChange, .bold))
    case .fork: Span(text(glyphs.light.teeDown), Style(.label, .bold))
    case .viewChange: Span("V", Style(.viewChange))
    case .checkpoint: Span("C", Style(.upkeep))
    }
  }
}
