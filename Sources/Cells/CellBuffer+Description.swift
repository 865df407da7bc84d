extension CellBuffer {
  /// The rows from top to bottom, without their trailing blanks.
  package var text: String {
    (0..<size.rows).map { y in
      var line = String.UnicodeScalarView()
      for cell in row(y) { cell.write(to: &line) }
      let end = line.lastIndex { $0 != " " }.map(line.index(after:))
      return String(line[..<(end ?? line.startIndex)])
    }
    .joined(separator: "\n")
  }
}
