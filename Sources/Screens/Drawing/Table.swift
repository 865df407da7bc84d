internal import Cells

/// Rows of cells under headings, as wide as what stands in them; where that is too wide, the columns that matter
/// least are left out, then the columns stand closer, and at last their headings are cut.
struct Table {
  struct Column {
    let heading: String
    let cells: [Span]
    /// The higher, the sooner it is left out; 0 never is.
    var spare = 0
  }

  private let columns: [Column]
  /// The blanks between two columns.
  private let gap: Int

  init(_ columns: [Column], width: Int) {
    var columns = columns.filter { column in column.cells.contains { !$0.text.isEmpty } }
    var gap = 2
    func isTooWide() -> Bool { columns.reduce(-gap) { $0 + $1.width + gap } > width }
    while isTooWide(), let most = columns.map(\.spare).max(), most > 0,
      let place = columns.lastIndex(where: { $0.spare == most })
    {
      columns.remove(at: place)
    }
    if isTooWide() { gap = 1 }
    if isTooWide() {
      columns = columns.map { Column(heading: String($0.heading.prefix(3)), cells: $0.cells) }
    }
    self.columns = columns
    self.gap = gap
  }

  var heading: [Span] {
    columns.indices.map { Span(columns[$0].heading.left(room($0)), Style(.label, .bold)) }
  }

  /// One row; the blanks behind a cell are plain.
  func row(_ index: Int) -> [Span] {
    columns.indices.flatMap { place in
      let cell = columns[place].cells[index]
      return [cell, Span("".left(room(place) - cell.columns))]
    }
  }

  /// Of a column, with the blanks before the next one.
  private func room(_ place: Int) -> Int {
    columns[place].width + (place == columns.count - 1 ? 0 : gap)
  }
}

extension Table.Column {
  var width: Int { max(heading.columns, cells.map(\.columns).max() ?? 0) }
}
