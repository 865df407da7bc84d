import Cells
import Screens
import Testing

@Suite struct `Theme contrast in xterm's basic eight-colour palette` {
  @Test(arguments: [("light", 15), ("dark", 0), ("high-contrast", 0)] as [(String, UInt8)])
  func `every text colour has enough contrast with its theme's background`(
    _ name: String, _ background: UInt8
  ) throws {
    let theme: Theme = try #require(Themes.named(name))
    func contrast(_ index: UInt8) -> Double {
      let luminances: [Double] = [index, background].map { RGB(paletteIndex: $0).luminance + 0.05 }
      return max(luminances[0] / luminances[1], luminances[1] / luminances[0])
    }
    for (meaning, role) in Role.named {
      let ink: TextAttributes = theme.attributes(for: Style(role), depth: .sixteen)
      guard case .index(let index) = ink.foreground else { continue }
      // xterm draws bold text in the bright variant of its colour, and any role may be drawn bold.
      let shown: UInt8 = ink.emphasis.contains(.bold) ? index + 8 : index
      #expect(contrast(shown) >= 4.5, "\(name): \(meaning) has \(contrast(shown))")
      #expect(contrast(index + 8) >= 3, "\(name): bold \(meaning) has \(contrast(index + 8))")
    }
  }
}
