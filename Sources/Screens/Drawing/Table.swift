internal import Cells

/// A table with headings, whose columns are sized to their contents.
///
/// Empty columns are omitted. If the table is too wide, it first drops the least important columns,
/// then narrows the gaps, and finally shortens the headings.
struct Table {
  struct Column {
    let heading: String
    let cells: [Span]
    /// The order in which columns are dropped if the table is too wide: the highest value goes
    /// first, and 0 is never dropped.
    var dropPriority = 0
    /// A width that does not depend on the contents; such a column is kept even when it is empty.
    var fixedWidth: Int?
  }

  private let columns: [Column]
  /// The number of spaces between two columns.
  private let gap: Int

  init(_ columns: [Column], width: Int, gap preferredGap: Int = 2) {
    var columns = columns.filter { column in
      column.fixedWidth != nil || column.cells.contains { !$0.text.isEmpty }
    }
    var gap = preferredGap
    func isTooWide() -> Bool { columns.reduce(-gap) { $0 + $1.width + gap } > width }
    while isTooWide(), let maxDropPriority = columns.map(\.dropPriority).max(), maxDropPriority > 0,
      let columnIndex = columns.lastIndex(where: { $0.dropPriority == maxDropPriority })
    {
      columns.remove(at: columnIndex)
    }
    if isTooWide() { gap = 1 }
    if isTooWide() {
      columns = columns.map { Column(heading: String($0.heading.prefix(3)), cells: $0.cells) }
    }
    self.columns = columns
    self.gap = gap
  }

  var heading: [Span] {
    columns.indices.map {
      Span(columns[$0].heading.leftAligned(paddedWidth($0)), Style(.label, .bold))
    }
  }

  /// Returns one row, with each cell padded by unstyled spaces.
  func row(_ index: Int) -> [Span] {
    columns.indices.flatMap { columnIndex in
      var cell = columns[columnIndex].cells[index]
      if let width = columns[columnIndex].fixedWidth {
        cell.text = cell.text.truncated(toColumns: width, ellipsis: ".")
      }
      return [cell, Span("".leftAligned(paddedWidth(columnIndex) - cell.columns))]
    }
  }

  /// Returns the width of a column, including the gap before the next column.
  private func paddedWidth(_ columnIndex: Int) -> Int {
    columns[columnIndex].width + (columnIndex == columns.count - 1 ? 0 : gap)
  }
}

extension Table.Column {
  var width: Int { fixedWidth ?? max(heading.columns, cells.map(\.columns).max() ?? 0) }
}
