extension CellBuffer {
  /// The picture as every terminal shows it, in the same columns.
  ///
  /// Terminals give different widths to flags, keycaps, emoji of several parts and syllables in pieces. In their
  /// place stands what all agree on: two letters, the digit, the first emoji, question marks.
  package var portable: CellBuffer {
    var buffer = self
    for index in cells.indices where cells[index].isDisputed {
      switch cells[index].part {
      case .whole: buffer.cells[index] = cells[index].agreed
      case .left:
        (buffer.cells[index], buffer.cells[index + 1]) = cells[index].agreedHalves
      case .right: break
      }
    }
    return buffer
  }
}

extension Cell {
  private var scalars: [Unicode.Scalar] { (0..<Self.most).compactMap { self[$0] } }

  /// The marks that are seen.
  private var marks: [Unicode.Scalar] {
    scalars.dropFirst().filter {
      $0.isMark && !$0.properties.isDefaultIgnorableCodePoint && $0.value != 0x20E3
    }
  }

  fileprivate var agreed: Cell {
    glyph.width == .one
      ? Cell([glyph] + marks, .whole, isDisputed: false, style) : Cell(whole: "?", style)
  }

  fileprivate var agreedHalves: (Cell, Cell) {
    if glyph.isRegionalIndicator {
      func letter(_ indicator: Unicode.Scalar?) -> Cell {
        let letter = indicator.flatMap { Unicode.Scalar($0.value - 0x1F1E6 + 0x41) }
        return Cell(whole: letter ?? " ", style)
      }
      return (letter(glyph), letter(self[1]))
    }
    if glyph.width == .one { return (Cell(whole: glyph, style), Cell(whole: " ", style)) }
    if glyph.joinsNeighbours || scalars.contains(where: \.isJoiningJamo) {
      return (Cell(whole: "?", style), Cell(whole: "?", style))
    }
    let letter = Grapheme(wide: [glyph] + marks, isDisputed: false, style)
    return (letter.left, letter.right ?? Cell(whole: " ", style))
  }
}
