internal import Cells

/// Letters five rows high, made of full blocks: what can be read from the back row.
///
/// A terminal has one size of letters; these are drawn. Where there is room each dot is several cells wide and
/// high, about as wide as it is high.
struct BlockLetters {
  /// The rows of the text from top to bottom; a dot that is set is `true`.
  let rows: [[Bool]]

  /// A text in block letters; a character that the font lacks leaves a gap.
  init(_ text: String) {
    let glyphs = text.map { Self.font[$0] ?? ["    ", "    ", "    ", "    ", "    "] }
    rows = (0..<Self.height).map { row in
      Array(glyphs.map { Array($0[row]).map { $0 == "#" } }.joined(separator: [false]))
    }
  }

  /// The rows of every letter.
  static let height = 5

  /// How many dots it is wide.
  var width: Int { rows.first?.count ?? 0 }

  /// How many cells a dot takes for a text this many dots wide; nil if it does not fit.
  static func scale(in size: Size, width: Int) -> (columns: Int, rows: Int)? {
    scales.last { width * $0.columns <= size.columns && height * $0.rows <= size.rows }
  }

  /// A cell is about twice as high as it is wide; more than eight columns a dot tell nothing more.
  private static let scales: [(columns: Int, rows: Int)] = [
    (1, 1), (2, 1), (3, 2), (4, 2), (6, 3), (8, 4),
  ]

  private static let font: [Character: [String]] = [
    "0": ["####", "#  #", "#  #", "#  #", "####"], "1": [" # ", "## ", " # ", " # ", "###"],
    "2": ["####", "   #", "####", "#   ", "####"], "3": ["####", "   #", " ###", "   #", "####"],
    "4": ["#  #", "#  #", "####", "   #", "   #"], "5": ["####", "#   ", "####", "   #", "####"],
    "6": ["####", "#   ", "####", "#  #", "####"], "7": ["####", "   #", "  # ", " #  ", " #  "],
    "8": ["####", "#  #", "####", "#  #", "####"], "9": ["####", "#  #", "####", "   #", "####"],
    "A": [" ## ", "#  #", "####", "#  #", "#  #"], "B": ["### ", "#  #", "### ", "#  #", "### "],
    "C": [" ###", "#   ", "#   ", "#   ", " ###"], "D": ["### ", "#  #", "#  #", "#  #", "### "],
    "E": ["####", "#   ", "### ", "#   ", "####"], "F": ["####", "#   ", "### ", "#   ", "#   "],
    "G": [" ###", "#   ", "# ##", "#  #", " ###"], "H": ["#  #", "#  #", "####", "#  #", "#  #"],
    "I": ["###", " # ", " # ", " # ", "###"], "J": ["   #", "   #", "   #", "#  #", " ## "],
    "K": ["#  #", "# # ", "##  ", "# # ", "#  #"], "L": ["#   ", "#   ", "#   ", "#   ", "####"],
    "M": ["#   #", "## ##", "# # #", "#   #", "#   #"],
    "N": ["#  #", "## #", "# ##", "#  #", "#  #"],
    "O": [" ## ", "#  #", "#  #", "#  #", " ## "], "P": ["### ", "#  #", "### ", "#   ", "#   "],
    "Q": [" ## ", "#  #", "#  #", "# # ", " # #"], "R": ["### ", "#  #", "### ", "# # ", "#  #"],
    "S": [" ###", "#   ", " ## ", "   #", "### "], "T": ["###", " # ", " # ", " # ", " # "],
    "U": ["#  #", "#  #", "#  #", "#  #", " ## "], "V": ["# #", "# #", "# #", "# #", " # "],
    "W": ["#   #", "#   #", "# # #", "## ##", "#   #"], "X": ["# #", "# #", " # ", "# #", "# #"],
    "Y": ["# #", "# #", " # ", " # ", " # "], "Z": ["####", "   #", " ## ", "#   ", "####"],
    ".": [" ", " ", " ", " ", "#"],
    "-": ["    ", "    ", "####", "    ", "    "],
    "✗": ["#   #", " # # ", "  #  ", " # # ", "#   #"],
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
        let cell = Region(
          x: area.x + x * scale.columns, y: area.y + y * scale.rows, columns: scale.columns,
          rows: scale.rows)
        fill(cell, with: Cell(dot, style))
      }
    }
  }
}
