internal import Cells

/// One row of the View change tab, as segments of text, some of which can be clicked.
struct ViewChangeLine {
  struct TextSegment {
    let columns: Range<Int>
    var spans: [Span]
    var target: ClickTarget?
    var isSelected: Bool = false
    /// What continues the segment downwards in a tall row, such as the fill of a cell.
    var filler: [Span] = []
  }

  var segments: [TextSegment] = []

  init(_ segments: [TextSegment] = []) { self.segments = segments }

  init(text spans: [Span], width: Int) {
    segments = [TextSegment(columns: 0..<width, spans: spans)]
  }

  /// Returns the line, and below it the further lines of cells that are `height` rows tall.
  func stretched(to height: Int) -> [ViewChangeLine] {
    let below: ViewChangeLine = ViewChangeLine(
      segments.map { TextSegment(columns: $0.columns, spans: $0.filler, target: $0.target) })
    return [self] + Array(repeating: below, count: height - 1)
  }
}
