internal import CTerminal
internal import Cells

/// Maps `TextAttributes` to the colour numbers of a terminal with a limited number of colours.
struct AttributeTable {
  /// The number of colours that the terminal supports; 0 if it is monochrome.
  let colourCount: Int

  /// The terminal's colour depth, which determines the palette that a theme uses.
  var depth: ColourDepth {
    switch colourCount {
    case 256...: .indexed256
    case 8...: .sixteen
    default: .none
    }
  }

  /// Returns a blank terminal cell with these attributes.
  func cell(_ attributes: TextAttributes) -> CTCell {
    var emphasis = attributes.emphasis
    // An eight-colour terminal shows the bright colours 8 to 15 as bold versions of 0 to 7.
    if case .index(8..<16) = attributes.foreground, (8..<16).contains(colourCount) {
      emphasis.insert(.bold)
    }
    return CTCell(
      glyph: 32, marks: (0, 0, 0, 0), isWide: false,
      foreground: colourNumber(of: attributes.foreground),
      background: colourNumber(of: attributes.background), emphasis: UInt32(emphasis.rawValue))
  }

  private func colourNumber(of colour: Colour) -> Int32 {
    guard case .index(let index) = colour, colourCount >= 8 else { return -1 }
    // A terminal with more than 256 colours reads the number as an RGB value, so convert the
    // palette index. Otherwise index 234 (dark grey) would appear as 0x0000EA (blue).
    if colourCount > 256 { return Int32(bitPattern: RGB(paletteIndex: index).packed) }
    if Int(index) < colourCount { return Int32(index) }
    return index < 16 ? Int32(index) - 8 : -1
  }
}
