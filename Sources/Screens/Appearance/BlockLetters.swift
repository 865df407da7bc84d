internal import Cells

/// A large number drawn from block characters, five dots high, to be readable from the back of a
/// lecture room.
///
/// If there is enough space, each dot is scaled up to a roughly square group of cells.
struct BlockLetters {
  /// The text as a bitmap, from the top row to the bottom row; `true` is a filled dot.
  let rows: [[Bool]]

  /// Renders the text in block letters, leaving a gap for each character that the font lacks.
  init(_ text: String) {
    let glyphs = text.map { Self.font[$0] ?? ["    ", "    ", "    ", "    ", "    "] }
    rows = (0..<Self.height).map { row in
      Array(glyphs.map { Array($0[row]).map { $0 == "#" } }.joined(separator: [false]))
    }
  }

  /// The height of every letter in dots.
  static let height = 5

  /// The width of the text in dots.
  var width: Int { rows.first?.count ?? 0 }

  /// Returns the largest dot size in `scales` at which the text fits into `size`.
  ///
  /// `width` is the width of the text in dots. The result is nil if the text does not fit even with
  /// one cell per dot.
  static func scale(in size: Size, width: Int) -> (columns: Int, rows: Int)? {
    scales.last { width * $0.columns <= size.columns && height * $0.rows <= size.rows }
  }

  /// The possible sizes of one dot, in cells.
  ///
  /// Most look roughly square, since a cell is about twice as high as it is wide. Dots wider than
  /// eight columns would be no easier to read.
  private static let scales: [(columns: Int, rows: Int)] = [
    (1, 1), (2, 1), (3, 2), (4, 2), (6, 3), (8, 4),
  ]

  private static let font: [Character: [String]] = [
    "0": ["####", "#  #", "#  #", "#  #", "####"], "1": [" # ", "## ", " # ", " # ", "###"],
    "2": ["####", "   #", "####", "#   ", "####"], "3": ["####", "   #", " ###", "   #", "####"],
    "4": ["#  #", "#  #", "####", "   #", "   #"], "5": ["####", "#   ", "####", "   #", "####"],
    "6": ["####", "#   ", "####", "#  #", "####"], "7": ["####", "   #", "  # ", " #  ", " #  "],
    "8": ["####", "#  #", "####", "#  #", "####"], "9": ["####", "#  #", "####", "   #", "####"],
    ".": [" ", " ", " ", " ", "#"],
  ]
}

extension CellBuffer {
  /// Draws block letters in the middle of a region.
  mutating func put(
    _ letters: BlockLetters, in region: Region, scale: (columns: Int, rows: Int),
    dot: Unicode.Scalar, style: Style
  ) {
    let size = Size(
      columns: letters.width * scale.columns, rows: BlockLetters.height * scale.rows)
    let area = region.centred(size)
    for (y, row) in letters.rows.enumerated() {
      for (x, isSet) in row.enumerated() where isSet {
        let dotRegion = Region(
          x: area.x + x * scale.columns, y: area.y + y * scale.rows, columns: scale.columns,
          rows: scale.rows)
        fill(dotRegion, with: Cell(dot, style))
      }
    }
  }
}
