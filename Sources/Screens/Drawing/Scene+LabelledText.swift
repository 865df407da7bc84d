internal import Cells

/// Text that wraps beside a label.
extension Scene {
  /// The number of columns reserved for the label to the left of a text.
  static let labelColumnWidth: Int = 6

  /// Wraps a text into at most `size.rows` lines.
  ///
  /// If the text needs more, the last line is made too wide on purpose, so that it is drawn with an
  /// ellipsis.
  func wrap(_ spans: [Span], _ size: Size) -> [[Span]] {
    let lines: [[Span]] = size.rows > 0 ? spans.wrapped(width: size.columns) : []
    guard lines.count > size.rows else { return lines }
    return lines.prefix(size.rows - 1) + [lines[size.rows - 1] + [Span(" ")] + lines[size.rows]]
  }

  /// Draws a label on the left, and text that wraps in the space to its right.
  func drawLabelledText(
    _ buffer: inout CellBuffer, _ region: Region, _ name: String, _ spans: [Span]
  ) {
    guard region.rows > 0 else { return }
    buffer.put(name, at: region.origin.moved(right: 1), style: Style(.label, .bold))
    let area: Region = region.inset(left: Self.labelColumnWidth + 1, right: 1)
    putLines(&buffer, wrap(spans, area.size), in: area)
  }

  /// Returns the number of rows that `drawLabelledText` needs for a text in a region `columns`
  /// wide.
  func labelledTextHeight(of spans: [Span], _ columns: Int) -> Int {
    spans.wrapped(width: columns - Self.labelColumnWidth - 2).count
  }
}
