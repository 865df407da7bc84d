extension CellBuffer {
  /// A copy of the buffer without the characters on whose width terminals disagree.
  ///
  /// A flag becomes two letters, a keycap becomes its digit, an emoji sequence becomes its first
  /// emoji, and decomposed Hangul becomes question marks.
  package var withPortableWidths: CellBuffer {
    var buffer = self
    for index in cells.indices where cells[index].hasAmbiguousWidth {
      switch cells[index].characterPart {
      case .whole: buffer.cells[index] = cells[index].narrowReplacement
      case .leftHalf:
        (buffer.cells[index], buffer.cells[index + 1]) = cells[index].wideReplacement
      case .rightHalf: break
      }
    }
    return buffer
  }
}

extension Cell {
  private var scalars: [Unicode.Scalar] { (0..<Self.maxScalars).compactMap { self[$0] } }

  /// The cell's visible combining marks, without the keycap mark.
  private var combiningMarks: [Unicode.Scalar] {
    scalars.dropFirst().filter {
      $0.isCombiningMark && !$0.properties.isDefaultIgnorableCodePoint && $0.value != 0x20E3
    }
  }

  /// The cell that replaces a one-column character on whose width terminals disagree.
  fileprivate var narrowReplacement: Cell {
    glyph.width == .one
      ? Cell([glyph] + combiningMarks, .whole, hasAmbiguousWidth: false, style)
      : Cell(whole: "?", style)
  }

  /// The two cells that replace a two-column character on whose width terminals disagree.
  fileprivate var wideReplacement: (Cell, Cell) {
    if glyph.isRegionalIndicator {
      func letter(_ indicator: Unicode.Scalar?) -> Cell {
        let letter = indicator.flatMap { Unicode.Scalar($0.value - 0x1F1E6 + 0x41) }
        return Cell(whole: letter ?? " ", style)
      }
      return (letter(glyph), letter(self[1]))
    }
    if glyph.width == .one { return (Cell(whole: glyph, style), Cell(whole: " ", style)) }
    if glyph.joinsNeighbours || scalars.contains(where: \.isHangulVowelOrFinalConsonant) {
      return (Cell(whole: "?", style), Cell(whole: "?", style))
    }
    let grapheme = Grapheme(wide: [glyph] + combiningMarks, hasAmbiguousWidth: false, style)
    return (grapheme.firstCell, grapheme.secondCell ?? Cell(whole: " ", style))
  }
}
