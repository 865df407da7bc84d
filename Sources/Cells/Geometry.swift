/// The maximum magnitude of a coordinate or a length.
///
/// All values are clamped to it, so that sums and products of coordinates never overflow.
let coordinateLimit = 1 << 20

func clamped(_ value: Int, from lowest: Int = -coordinateLimit) -> Int {
  min(max(value, lowest), coordinateLimit)
}

/// Width and height in cells; neither is ever negative.
package struct Size: Hashable, Sendable {
  package let columns: Int
  package let rows: Int

  /// Creates a size; negative dimensions become zero.
  package init(columns: Int, rows: Int) {
    self.columns = clamped(columns, from: 0)
    self.rows = clamped(rows, from: 0)
  }

  package static let zero = Size(columns: 0, rows: 0)

  package var isEmpty: Bool { columns == 0 || rows == 0 }
}

/// The zero-based coordinates of a cell: `x` columns from the left and `y` rows from the top.
///
/// A position may be outside a buffer, even negative; drawing there is clipped.
package struct Position: Hashable, Sendable {
  package let x: Int
  package let y: Int

  package init(x: Int, y: Int) {
    self.x = clamped(x)
    self.y = clamped(y)
  }

  package static let zero = Position(x: 0, y: 0)

  /// Returns the position moved right by `columns` and down by `rows`; negative numbers move left
  /// and up.
  package func moved(right columns: Int = 0, down rows: Int = 0) -> Position {
    Position(x: x + clamped(columns), y: y + clamped(rows))
  }
}
