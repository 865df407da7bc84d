/// A table of text with a title and remarks.
///
/// The full-screen interface draws the table, and the line-based `--plain` mode prints the same
/// content.
package struct TextTable: Hashable, Sendable {
  package let title: String
  package let headings: [String]
  /// The rows, each with one cell per heading; a cell without a value is an empty string.
  package let rows: [[String]]
  package let remarks: [String]

  package init(
    _ title: String, _ headings: [String] = [], rows: [[String]] = [], remarks: [String] = []
  ) {
    (self.title, self.headings, self.rows, self.remarks) = (title, headings, rows, remarks)
  }

  /// The table as lines of text: the title, one line per row, and the remarks.
  ///
  /// A row starts with its first cell. Each further non-empty cell is labelled with its column
  /// heading.
  package var plainLines: [String] {
    [title]
      + rows.map { row in
        let labelledCells = zip(headings, row).dropFirst().filter { !$0.1.isEmpty }.map {
          "\($0) \($1)"
        }
        return ([row.first ?? ""] + labelledCells).joined(separator: ", ")
      } + remarks
  }
}
