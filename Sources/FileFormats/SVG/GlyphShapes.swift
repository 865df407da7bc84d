internal import Cells

/// A Unicode box-drawing character, such as `┌` or `─`, described by the lines that it consists of.
struct BoxDrawingGlyph {
  /// The directions in which lines extend from the centre of the cell.
  struct LineDirections: OptionSet {
    let rawValue: Int
    static let up = LineDirections(rawValue: 1)
    static let down = LineDirections(rawValue: 2)
    static let left = LineDirections(rawValue: 4)
    static let right = LineDirections(rawValue: 8)
  }

  let lineDirections: LineDirections
  /// The line thickness in SVG units; it is even, so that half of it is an integer.
  let lineThickness: Int
  var isDashed = false

  /// The thin box-drawing characters, in the same order as `heavyGlyphs` and
  /// `directionsByGlyphIndex`.
  private static let lightGlyphs = Array("─│┌┐└┘├┤┬┴┼╵╷╴╶".unicodeScalars)
  private static let heavyGlyphs = Array("━┃┏┓┗┛┣┫┳┻╋╹╻╸╺".unicodeScalars)
  private static let directionsByGlyphIndex: [LineDirections] = [
    [.left, .right], [.up, .down], [.right, .down], [.left, .down], [.right, .up], [.left, .up],
    [.up, .down, .right], [.up, .down, .left], [.left, .right, .down], [.left, .right, .up],
    [.up, .down, .left, .right], .up, .down, .left, .right,
  ]

  /// Looks up a light, heavy or dashed box-drawing character; returns nil if the character is not
  /// supported.
  init?(_ glyph: Unicode.Scalar) {
    if let index = Self.lightGlyphs.firstIndex(of: glyph) {
      (lineDirections, lineThickness) = (Self.directionsByGlyphIndex[index], 2)
    } else if let index = Self.heavyGlyphs.firstIndex(of: glyph) {
      (lineDirections, lineThickness) = (Self.directionsByGlyphIndex[index], 4)
    } else if "╌┄┈".unicodeScalars.contains(glyph) {
      (lineDirections, lineThickness, isDashed) = ([.left, .right], 2, true)
    } else if "╎┆┊".unicodeScalars.contains(glyph) {
      (lineDirections, lineThickness, isDashed) = ([.up, .down], 2, true)
    } else {
      return nil
    }
  }
}

/// The glyphs that are drawn as SVG paths rather than text, because some fonts lack them or draw
/// them at the wrong width.
enum GlyphShapes {
  /// Returns the SVG path of a glyph in the cell with this top-left corner, or nil if this type has
  /// no shape for the glyph.
  static func path(of glyph: Unicode.Scalar, _ left: Int, _ top: Int) -> String? {
    let (width, height) = (CellMetrics.width, CellMetrics.height)
    let (x, y) = (left + width / 2, top + height / 2)
    return switch glyph {
    case "●": circlePath(x, y, 7)
    case "•": circlePath(x, y, 5)
    case "·": circlePath(x, y, 2)
    case "○": circlePath(x, y, 7) + circularHolePath(x, y, 5)
    case "◦": circlePath(x, y, 5) + circularHolePath(x, y, 3)
    case "⊘":
      circlePath(x, y, 8) + circularHolePath(x, y, 6) + "M\(x - 6) \(y + 4)l10 -10l2 2l-10 10z"
    case "■": rectanglePath(left + 2, y - 7, 14, 14)
    case "▪": rectanglePath(left + 5, y - 4, 8, 8)
    case "□": rectanglePath(left + 2, y - 7, 14, 14) + "M\(left + 4) \(y - 5)v10h10v-10z"
    case "◆": "M\(x) \(y - 9)l8 9l-8 9l-8 -9z"
    case "◇": "M\(x) \(y - 9)l8 9l-8 9l-8 -9zM\(x) \(y - 6)l-5 6l5 6l5 -6z"
    // A left or right arrowhead spans the full width of its cell, so that it touches the line in
    // the adjacent cell.
    case "►", "▶", "▸": "M\(left) \(y - 7)l\(width) 7l-\(width) 7z"
    case "◄", "◀", "◂": "M\(left + width) \(y - 7)l-\(width) 7l\(width) 7z"
    case "▲": "M\(x) \(y - 8)l8 16h-16z"
    case "▼": "M\(x) \(y + 8)l8 -16h-16z"
    case "★": starPath(x, y)
    case "✓": "M\(left + 2) \(y + 1)l2 -2l4 4l7 -12l2 1l-8 16h-1z"
    case "✗": "M\(left + 2) \(y - 6)l2 -2l5 6l5 -6l2 2l-5 6l5 6l-2 2l-5 -6l-5 6l-2 -2l5 -6z"
    case "█": rectanglePath(left, top, width, height)
    case "▌": rectanglePath(left, top, width / 2, height)
    case "▐": rectanglePath(x, top, width / 2, height)
    case "▀": rectanglePath(left, top, width, height / 2)
    case "▄": rectanglePath(left, y, width, height / 2)
    case "░": dotPatternPath(left, top, every: 6)
    case "▒": dotPatternPath(left, top, every: 4)
    case _ where Braille.codePoints.contains(glyph.value): braillePath(glyph.value, left, top)
    default: nil
    }
  }

  private static func braillePath(_ dots: UInt32, _ left: Int, _ top: Int) -> String {
    var path: String = ""
    for row in 0..<4 {
      for column in 0..<2 where dots & Braille.bit(column: column, row: row) != 0 {
        path += circlePath(
          left + (2 * column + 1) * CellMetrics.width / 4,
          top + (2 * row + 1) * CellMetrics.height / 8, 3)
      }
    }
    return path
  }

  private static func circlePath(_ x: Int, _ y: Int, _ radius: Int) -> String {
    "M\(x - radius) \(y)a\(radius) \(radius) 0 1 1 \(2 * radius) 0"
      + "a\(radius) \(radius) 0 1 1 -\(2 * radius) 0z"
  }

  /// Returns a circle drawn in the opposite direction to `circlePath`, so that it cuts a hole in
  /// the filled shape.
  private static func circularHolePath(_ x: Int, _ y: Int, _ radius: Int) -> String {
    "M\(x - radius) \(y)a\(radius) \(radius) 0 1 0 \(2 * radius) 0"
      + "a\(radius) \(radius) 0 1 0 -\(2 * radius) 0z"
  }

  private static func rectanglePath(_ x: Int, _ y: Int, _ width: Int, _ height: Int) -> String {
    "M\(x) \(y)h\(width)v\(height)h-\(width)z"
  }

  /// Returns the path of a five-pointed star with a radius of 9 units, with its vertices rounded to
  /// integers.
  private static func starPath(_ x: Int, _ y: Int) -> String {
    "M\(x) \(y - 9)l2 6h7l-5 5l2 6l-6 -4l-6 4l2 -6l-5 -5h7z"
  }

  private static func dotPatternPath(_ left: Int, _ top: Int, every distance: Int) -> String {
    var path = ""
    for y in stride(from: 0, to: CellMetrics.height, by: distance) {
      let shift = y / distance % 2 * distance / 2
      for x in stride(from: shift, to: CellMetrics.width, by: distance) {
        path += rectanglePath(left + x, top + y, 2, 2)
      }
    }
    return path
  }
}
