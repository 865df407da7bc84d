/// A straight line from the middle of one cell to the middle of another.
package struct Segment: Hashable, Sendable {
  /// The stroke pattern of a line.
  package enum Pattern: Hashable, Sendable {
    case solid, dashed, dotted
  }

  package let start: Position
  package let end: Position

  package init(from start: Position, to end: Position) { (self.start, self.end) = (start, end) }

  /// Returns the cell at `fraction` along the segment, where 0 is the start and 1 is the end.
  package func cell(at fraction: Double) -> Position {
    let (x, y): (Int, Int) = brailleDotPosition(at: fraction)
    return Position(x: x >> 1, y: y >> 2)
  }

  /// Returns cells of the segment near a given point, the nearest first.
  ///
  /// Both arguments are fractions of the segment's length, which is sampled in steps of 0.1. For
  /// example, `cells(near: 0.5, within: 0.1)` returns the cells at 0.5, 0.6 and 0.4.
  package func cells(near fraction: Double, within distance: Double) -> [Position] {
    let offsetsInTenths: [Int] = (0...Int(distance * 10)).flatMap { [$0, -$0] }
    let offsets: [Double] = offsetsInTenths.map { Double($0) / 10 }
    return offsets.map { cell(at: min(max(fraction + $0, 0), 1)) }.reduce(into: []) {
      if !$0.contains($1) { $0.append($1) }
    }
  }

  /// Returns the segment with its ends shortened to lie outside both regions, or nil if nothing
  /// remains.
  package func trimmed(toExclude startRegion: Region, and endRegion: Region) -> Segment? {
    let cells: [Position] = cells.filter { !startRegion.contains($0) && !endRegion.contains($0) }
    guard let first = cells.first, let last = cells.last else { return nil }
    return Segment(from: first, to: last)
  }

  /// Whether the segment passes through a cell or its left or right neighbour.
  package func passesNear(_ position: Position) -> Bool {
    cells.contains { $0.y == position.y && abs($0.x - position.x) <= 1 }
  }

  private var cells: [Position] { (0...dotCount).map { cell(at: Double($0) / Double(dotCount)) } }

  /// The segment's width or height in braille dots, whichever is greater, and at least 1.
  ///
  /// A cell is two dots wide and four dots high.
  fileprivate var dotCount: Int { max(2 * abs(end.x - start.x), 4 * abs(end.y - start.y), 1) }

  fileprivate func brailleDotPosition(at fraction: Double) -> (x: Int, y: Int) {
    (
      Int((2 * (Double(start.x) + 0.5 + Double(end.x - start.x) * fraction)).rounded(.down)),
      Int((4 * (Double(start.y) + 0.5 + Double(end.y - start.y) * fraction)).rounded(.down))
    )
  }
}

/// The braille block of Unicode, used as a grid of dots.
package enum Braille {
  package static let codePoints: ClosedRange<UInt32> = 0x2800...0x28FF

  /// The bit for a dot in column 0 or 1 and row 0 to 3.
  package static func bit(column: Int, row: Int) -> UInt32 {
    1 << UInt32(row < 3 ? 3 * column + row : 6 + column)
  }
}

extension CellBuffer {
  /// Draws part of a line in braille dots, merged with any existing dots, or in ASCII characters if
  /// `isASCII` is set.
  ///
  /// With `isBehind`, the line is drawn only in blank cells and in those of its own style.
  package mutating func draw(
    _ segment: Segment, part: ClosedRange<Double> = 0...1, _ pattern: Segment.Pattern, style: Style,
    isASCII: Bool, isBehind: Bool = false
  ) {
    if isASCII { return drawASCII(segment, part, pattern, style, isBehind: isBehind) }
    for index in 0...segment.dotCount {
      let fraction: Double = Double(index) / Double(segment.dotCount)
      let isGap: Bool = pattern == .dashed && index % 5 >= 3 || pattern == .dotted && index % 3 != 0
      guard part.contains(fraction), !isGap else { continue }
      let (x, y): (Int, Int) = segment.brailleDotPosition(at: fraction)
      if isBehind, hides(style, x >> 1, y >> 2) { continue }
      let existingGlyph: UInt32 = self[x >> 1, y >> 2].glyph.value
      let mergedCodePoint: UInt32 =
        (Braille.codePoints.contains(existingGlyph) ? existingGlyph : Braille.codePoints.lowerBound)
        | Braille.bit(column: x & 1, row: y & 3)
      self[x >> 1, y >> 2] = Cell(whole: Unicode.Scalar(mergedCodePoint) ?? "?", style)
    }
  }

  private func hides(_ style: Style, _ x: Int, _ y: Int) -> Bool {
    !self[x, y].isBlank && self[x, y].style != style
  }

  private mutating func drawASCII(
    _ segment: Segment, _ part: ClosedRange<Double>, _ pattern: Segment.Pattern, _ style: Style,
    isBehind: Bool
  ) {
    let (width, height): (Int, Int) = (
      segment.end.x - segment.start.x, segment.end.y - segment.start.y
    )
    let isSteep: Bool = abs(width) <= 2 * abs(height)
    let stepCount: Int = max(isSteep ? abs(height) : abs(width), 1)
    let steepGlyph: Unicode.Scalar =
      2 * abs(width) < abs(height) ? "|" : width * height > 0 ? "\\" : "/"
    // A solid, nearly horizontal line is drawn with these characters. They are ordered by the
    // height at which the line crosses a cell, from top to bottom.
    let glyphsByHeight: [Unicode.Scalar] = ["'", "-", "-", "."]
    for index in 0...stepCount where part.contains(Double(index) / Double(stepCount)) {
      let (x, y): (Int, Int) = segment.brailleDotPosition(at: Double(index) / Double(stepCount))
      if isBehind, hides(style, x >> 1, y >> 2) { continue }
      let glyph: Unicode.Scalar =
        switch pattern {
        case .solid: isSteep ? steepGlyph : glyphsByHeight[y & 3]
        case .dashed: "~"
        case .dotted: "."
        }
      if pattern != .dotted || isSteep || index % 2 == 0 {
        self[x >> 1, y >> 2] = Cell(glyph, style)
      }
    }
  }
}
