extension CellBuffer {
  /// Where typed text is inserted; nil if no text field is open.
  ///
  /// The terminal's cursor belongs there, because input methods compose text at the cursor.
  package var caret: Position? {
    get {
      cells.firstIndex { $0.style.emphasis.contains(.caret) }.map {
        Position(x: $0 % size.columns, y: $0 / size.columns)
      }
    }
    set {
      for index in cells.indices { cells[index].style.emphasis.remove(.caret) }
      guard let newValue else { return }
      restyle(Region(x: newValue.x, y: newValue.y, columns: 1, rows: 1)) { $0.adding(.caret) }
    }
  }
}
