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
    for (roleName, role) in Role.allWithNames {
      let attributes: TextAttributes = theme.attributes(for: Style(role), depth: .sixteen)
      guard case .index(let index) = attributes.foreground else { continue }
      // xterm draws bold text in the bright variant of its colour. Any text may be bold, so check
      // that variant too.
      let effectiveIndex: UInt8 = attributes.emphasis.contains(.bold) ? index + 8 : index
      #expect(
        contrast(effectiveIndex) >= 4.5, "\(name): \(roleName) has \(contrast(effectiveIndex))")
      #expect(contrast(index + 8) >= 3, "\(name): bold \(roleName) has \(contrast(index + 8))")
    }
  }
}
