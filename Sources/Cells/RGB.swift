/// A colour with red, green and blue components from 0 to 255.
package struct RGB: Hashable, Sendable {
  package let red: UInt8
  package let green: UInt8
  package let blue: UInt8

  package init(_ red: UInt8, _ green: UInt8, _ blue: UInt8) {
    self.red = red
    self.green = green
    self.blue = blue
  }

  /// The 24 bits in one number, `0xRRGGBB`.
  package var packed: UInt32 { UInt32(red) << 16 | UInt32(green) << 8 | UInt32(blue) }

  /// Creates the colour for an index in the 256-colour palette.
  ///
  /// Indices from 16 up are standard: a 6x6x6 colour cube, then 24 greys. The first sixteen are
  /// user-configurable, so xterm's defaults are used.
  package init(paletteIndex index: UInt8) {
    switch index {
    case 0..<16: self = Self.xtermDefaultColours[Int(index)]
    case 16..<232:
      let cubeIndex = index - 16
      let channelValue = { (level: UInt8) in level == 0 ? 0 : 55 + 40 * level }
      self.init(
        channelValue(cubeIndex / 36), channelValue(cubeIndex / 6 % 6), channelValue(cubeIndex % 6))
    default:
      let grey = 8 + 10 * (index - 232)
      self.init(grey, grey, grey)
    }
  }

  private static let xtermDefaultColours = [
    RGB(0, 0, 0), RGB(205, 0, 0), RGB(0, 205, 0), RGB(205, 205, 0),
    RGB(0, 0, 238), RGB(205, 0, 205), RGB(0, 205, 205), RGB(229, 229, 229),
    RGB(127, 127, 127), RGB(255, 0, 0), RGB(0, 255, 0), RGB(255, 255, 0),
    RGB(92, 92, 255), RGB(255, 0, 255), RGB(0, 255, 255), RGB(255, 255, 255),
  ]
}
