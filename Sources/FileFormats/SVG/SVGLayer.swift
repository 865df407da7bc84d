internal import Cells

/// The text, lines and shapes of an SVG image that share one colour and one font weight.
struct SVGLayer {
  let colour: String
  let isBold: Bool
  private var words: [Word] = []
  private var strokes: [Stroke] = []
  private var shapePathData = ""

  init(colour: String, isBold: Bool) {
    self.colour = colour
    self.isBold = isBold
  }

  /// A run of adjacent non-blank characters with the same width and writing direction.
  ///
  /// Each word is a separate `text` element, so that right-to-left text such as Hebrew is reordered
  /// only within its own columns.
  private struct Word {
    enum Kind {
      case narrow
      case wide
      case rightToLeft
    }

    let kind: Kind
    var text = ""
    let x: Int
    let y: Int
    var columnCount = 0
  }

  /// A horizontal or vertical line segment; segments of equal weight that touch on the same line
  /// are merged before output.
  private struct Stroke {
    let isHorizontal: Bool
    let weight: Int
    /// The y coordinate of a horizontal stroke or the x coordinate of a vertical one, in SVG units.
    let fixedCoordinate: Int
    var start: Int
    var end: Int

    /// The direction, weight and position, which must be equal for two strokes to be merged.
    var mergeKey: (Int, Int, Int) { (isHorizontal ? 0 : 1, weight, fixedCoordinate) }

    var path: String {
      isHorizontal ? "M\(start) \(fixedCoordinate)H\(end)" : "M\(fixedCoordinate) \(start)V\(end)"
    }
  }

  /// Draws a cell; the right half of a wide character is drawn together with the left half.
  mutating func draw(_ cell: Cell, _ rightHalf: Cell?, _ x: Int, _ y: Int) {
    let (left, top) = (x * CellMetrics.width, y * CellMetrics.height)
    if cell.isBlank || cell.isRightHalf { return }
    if !cell.hasCombiningMarks, let boxGlyph = BoxDrawingGlyph(cell.glyph) {
      draw(boxGlyph, left, top)
    } else if !cell.hasCombiningMarks, let shape = GlyphShapes.path(of: cell.glyph, left, top) {
      shapePathData += shape
    } else {
      appendText(cell, rightHalf, x, y)
    }
  }

  private mutating func appendText(_ cell: Cell, _ rightHalf: Cell?, _ x: Int, _ y: Int) {
    let kind: Word.Kind =
      rightHalf != nil ? .wide : cell.glyph.isRightToLeft ? .rightToLeft : .narrow
    let lastWord = words.last
    if lastWord?.kind != kind || lastWord?.y != y || lastWord.map({ $0.x + $0.columnCount }) != x {
      words.append(Word(kind: kind, x: x, y: y))
    }
    cell.write(to: &words[words.count - 1].text.unicodeScalars)
    rightHalf?.write(to: &words[words.count - 1].text.unicodeScalars)
    words[words.count - 1].columnCount += rightHalf == nil ? 1 : 2
  }

  private mutating func draw(_ boxGlyph: BoxDrawingGlyph, _ left: Int, _ top: Int) {
    let (centreX, centreY) = (left + CellMetrics.width / 2, top + CellMetrics.height / 2)
    func addStroke(_ isHorizontal: Bool, _ fixedCoordinate: Int, _ start: Int, _ end: Int) {
      strokes.append(
        Stroke(
          isHorizontal: isHorizontal, weight: boxGlyph.lineThickness,
          fixedCoordinate: fixedCoordinate,
          start: start, end: end))
    }
    let lineDirections = boxGlyph.lineDirections
    if boxGlyph.isDashed {
      let isHorizontal = lineDirections.contains(.left)
      let (fixedCoordinate, start) = isHorizontal ? (centreY, left) : (centreX, top)
      let length = isHorizontal ? CellMetrics.width : CellMetrics.height
      for dashStart in stride(from: start, to: start + length, by: 9) {
        addStroke(isHorizontal, fixedCoordinate, dashStart + 2, dashStart + 7)
      }
      return
    }
    if !lineDirections.isDisjoint(with: [.left, .right]) {
      addStroke(
        true, centreY, lineDirections.contains(.left) ? left : centreX,
        lineDirections.contains(.right) ? left + CellMetrics.width : centreX)
    }
    if !lineDirections.isDisjoint(with: [.up, .down]) {
      addStroke(
        false, centreX, lineDirections.contains(.up) ? top : centreY,
        lineDirections.contains(.down) ? top + CellMetrics.height : centreY)
    }
  }

  mutating func underline(_ x: Int, _ y: Int) {
    let left = x * CellMetrics.width
    strokes.append(
      Stroke(
        isHorizontal: true, weight: 2,
        fixedCoordinate: y * CellMetrics.height + CellMetrics.baseline + 4,
        start: left, end: left + CellMetrics.width))
  }

  /// The SVG elements of the layer, one per line.
  var lines: [String] {
    guard !(words.isEmpty && strokes.isEmpty && shapePathData.isEmpty) else { return [] }
    var lines = ["<g fill=\"\(colour)\"" + (isBold ? " font-weight=\"bold\">" : ">")]
    let strokesToDraw = mergedStrokes
    var weights: [Int] = []
    for stroke in strokesToDraw where !weights.contains(stroke.weight) {
      weights.append(stroke.weight)
    }
    for weight in weights {
      let path = strokesToDraw.filter { $0.weight == weight }.map(\.path).joined()
      lines.append(
        "<path d=\"\(path)\" fill=\"none\" stroke=\"\(colour)\" stroke-width=\"\(weight)\"/>")
    }
    if !shapePathData.isEmpty { lines.append("<path d=\"\(shapePathData)\"/>") }
    lines += words.map { word in
      let textLengthAttribute =
        word.columnCount > 1 ? " textLength=\"\(word.columnCount * CellMetrics.width)\"" : ""
      // A double-width character is drawn narrower than its two columns. Fill the difference with
      // letter spacing, because some viewers ignore `textLength`.
      let spacing =
        word.kind == .wide
        ? " letter-spacing=\"\(2 * CellMetrics.width - CellMetrics.fontSize)\"" : ""
      return "<text x=\"\(word.x * CellMetrics.width)\" "
        + "y=\"\(word.y * CellMetrics.height + CellMetrics.baseline)\"\(textLengthAttribute)\(spacing)>"
        + word.text.escapedForXML + "</text>"
    }
    lines.append("</g>")
    return lines
  }

  /// The strokes with touching segments merged, because a joint would show as a seam in an enlarged
  /// image.
  private var mergedStrokes: [Stroke] {
    let sorted = strokes.sorted { lhs, rhs in
      lhs.mergeKey == rhs.mergeKey ? lhs.start < rhs.start : lhs.mergeKey < rhs.mergeKey
    }
    return sorted.reduce(into: []) { result, stroke in
      if let last = result.last, last.mergeKey == stroke.mergeKey, stroke.start <= last.end {
        result[result.count - 1].end = max(last.end, stroke.end)
      } else {
        result.append(stroke)
      }
    }
  }
}

extension Unicode.Scalar {
  /// Whether the scalar belongs to a right-to-left script, such as Hebrew or Arabic.
  fileprivate var isRightToLeft: Bool {
    switch value {
    case 0x590..<0x900, 0xFB1D..<0xFE00, 0xFE70..<0xFF00, 0x10800..<0x11000, 0x1E800..<0x1F000: true
    default: false
    }
  }
}
