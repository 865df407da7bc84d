internal import CTerminal
internal import Cells

/// Maps `TextAttributes` to the colour numbers of a terminal with a limited number of colours.
struct AttributeTable {
  /// The number of colours that the terminal supports; 0 if it is monochrome.
  let colours: Int

  /// The terminal's colour depth, which determines the palette that a theme uses.
  var depth: ColourDepth {
    switch colours {
    case 256...: .indexed256
    case 8...: .sixteen
    default: .none
    }
  }

  /// Returns a blank terminal cell with these attributes.
  func cell(_ attributes: TextAttributes) -> CTCell {
    var emphasis = attributes.emphasis
    // An eight-colour terminal shows the bright colours 8 to 15 as bold versions of 0 to 7.
    if case .index(8..<16) = attributes.foreground, (8..<16).contains(colours) {
      emphasis.insert(.bold)
    }
    return CTCell(
      glyph: 32, marks: (0, 0, 0, 0), isWide: false, foreground: number(of: attributes.foreground),
      background: number(of: attributes.background), emphasis: UInt32(emphasis.rawValue))
  }

  private func number(of colour: Colour) -> Int32 {
    guard case .index(let index) = colour, colours >= 8 else { return -1 }
    // A direct-colour terminal takes RGB values, and would show the palette index 234 as blue.
    if colours > 256 { return Int32(bitPattern: RGB(paletteIndex: index).packed) }
    if Int(index) < colours { return Int32(index) }
    return index < 16 ? Int32(index) - 8 : -1
  }
}
