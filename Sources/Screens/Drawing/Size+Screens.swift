package import Cells

/// Parses and validates the screen size for screenshots and recordings, which are drawn without a
/// terminal.
extension Size {
  private static let largestScreen: Size = Size(columns: 400, rows: 200)

  /// The error text for an invalid screen size, which gives the expected format and range.
  package static var screenAdvice: String {
    "expected columns and rows like 100x28, from \(minimumBigModeSize.columns)x\(minimumBigModeSize.rows) "
      + "to \(largestScreen.columns)x\(largestScreen.rows)"
  }

  /// Reads a size such as `80x24`.
  package init?(ofScreen text: String) {
    let sides: [Int] = text.split(separator: "x", omittingEmptySubsequences: false).compactMap {
      Int($0)
    }
    guard sides.count == 2,
      (minimumBigModeSize.columns...Self.largestScreen.columns).contains(sides[0]),
      (minimumBigModeSize.rows...Self.largestScreen.rows).contains(sides[1])
    else { return nil }
    self.init(columns: sides[0], rows: sides[1])
  }
}
