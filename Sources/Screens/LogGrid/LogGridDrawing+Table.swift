internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The log grid for a web page.
extension LogGridDrawing {
  /// The heading and the rows as the cells of a table; each gap of the axis is a column too.
  var tableRows: [[[Span]]] {
    let heading: [[Span]] =
      [[Span("logs", .label)], [Span(formatter.terms.view, .label)], []]
      + axis.columns.indices.flatMap { [[self.heading(at: $0)], []] }
      + [[Span(world.supports(.checkpoints) ? "watermarks" : " ", .label)], [" "]]
    return [heading] + scene.logGrid.logs.map(tableRow)
  }

  private func tableRow(of log: ReplicaLog) -> [[Span]] {
    let row: LogRowDrawing = row(of: log)
    let brackets: (low: Int, high: Int)? = row.bracketPositions
    func bracketSpans(in range: Range<Int>) -> (low: [Span], high: [Span]) {
      guard let brackets else { return ([], []) }
      return (
        range.contains(brackets.low) ? [row.bracket(isLow: true)] : [],
        range.contains(brackets.high) ? [row.bracket(isLow: false)] : []
      )
    }
    var tableCells: [[Span]] = [
      [name(of: log)], [view(of: log)], bracketSpans(in: 0..<axis.columns[0].x).low,
    ]
    for (index, column) in axis.columns.enumerated() {
      var spans: [Span] = row.lines(at: index).first ?? []
      let checkpoint: [Span] = row.checkpointInGap(after: index).map { [$0] } ?? []
      let inside: (low: [Span], high: [Span]) = bracketSpans(
        in: column.x + checkpointShift(index, row)..<column.endX)
      let after: (low: [Span], high: [Span]) = bracketSpans(
        in: column.endX..<column.endX + 1 + checkpoint.count)
      // In a fold, the only blank span keeps the place of the opening bracket.
      if !inside.low.isEmpty, let blank = spans.firstIndex(of: Span.blank(1)) {
        spans[blank] = inside.low[0]
      }
      tableCells += [spans + inside.high, checkpoint + after.low + after.high]
    }
    let notes: [Span] = LogRowLabels(scene: scene, log: log).notes(isTall: false)
    return tableCells + [[row.watermarksLabel], Array(notes.prefix(1))]
  }

  /// A closing bracket that follows a checkpoint's mark belongs to the gap before this column.
  private func checkpointShift(_ index: Int, _ row: LogRowDrawing) -> Int {
    index > 0 && row.checkpointInGap(after: index - 1) != nil ? 1 : 0
  }
}
