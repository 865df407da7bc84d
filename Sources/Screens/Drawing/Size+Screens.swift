package import Cells

/// Parses and validates the screen size for screenshots and recordings, which are drawn without a
/// terminal.
extension Size {
  private static let largestScreen: Size = Size(columns: 400, rows: 200)

  /// The error message for an invalid screen size.
  package static var invalidScreenSizeMessage: String {
    "expected columns and rows like 100x28, from \(minimumBigModeSize.columns)x\(minimumBigModeSize.rows) "
      + "to \(largestScreen.columns)x\(largestScreen.rows)"
  }

  /// Parses a size such as `80x24`; fails if it is malformed or outside the supported range.
  package init?(ofScreen text: String) {
    let dimensions = text.split(separator: "x", omittingEmptySubsequences: false)
    guard dimensions.count == 2, let columns = Int(dimensions[0]), let rows = Int(dimensions[1]),
      (minimumBigModeSize.columns...Self.largestScreen.columns).contains(columns),
      (minimumBigModeSize.rows...Self.largestScreen.rows).contains(rows)
    else { return nil }
    self.init(columns: columns, rows: rows)
  }
}
