import Cells
import Testing

@Suite struct `Themes and glyphs` {
  let theme = Theme(
    name: "dark",
    indexed256: [
      TextAttributes(.index(255), on: .index(234)), TextAttributes(.index(75), on: .index(234)),
    ],
    sixteen: [.standard, TextAttributes(.index(4))], monochrome: [[], .reverse])

  @Test func `a theme picks a style's colours according to the terminal's colour depth`() {
    let style = Style(Role(1))

    #expect(
      theme.attributes(for: style, depth: .indexed256)
        == TextAttributes(.index(75), on: .index(234)))
    #expect(theme.attributes(for: style, depth: .sixteen) == TextAttributes(.index(4)))
    #expect(theme.attributes(for: style, depth: .none) == TextAttributes(emphasis: .reverse))
  }

  @Test func `a style that the theme does not define is drawn as plain text`() {
    #expect(theme.attributes(for: Style(Role(200)), depth: .indexed256).foreground == .index(255))
    #expect(Theme(name: "none").attributes(for: Style(Role(200)), depth: .sixteen) == .standard)
  }

  @Test func `reverse video applied twice gives normal video`() {
    let styleReversedByTheme = Style(Role(1))

    #expect(theme.attributes(for: styleReversedByTheme.reverse, depth: .none).emphasis == [])
    #expect(theme.attributes(for: Style.plain.reverse, depth: .none).emphasis == .reverse)
    #expect(
      theme.attributes(for: styleReversedByTheme.bold, depth: .none).emphasis == [.bold, .reverse])
  }

  @Test func `a screen cell occupies 16 bytes of memory and needs no reference counting`() {
    #expect(MemoryLayout<Cell>.stride == 16)
    #expect(_isPOD(Cell.self))
  }

  @Test func `the 256-colour palette matches xterm's colour cube and greys`() {
    #expect(RGB(paletteIndex: 75).packed == 0x5F_AFFF)
    #expect(RGB(paletteIndex: 16).packed == 0)
    #expect(RGB(paletteIndex: 231).packed == 0xFF_FFFF)
    #expect(RGB(paletteIndex: 234).packed == 0x1C_1C1C)
  }

  @Test func `the ASCII glyph set has no non-ASCII character, and the Unicode set has no wide one`()
  {
    func allScalars(_ glyphs: Glyphs) -> [Unicode.Scalar] {
      ([glyphs, glyphs.lightLines, glyphs.heavyLines] as [Any]).flatMap {
        Mirror(reflecting: $0).children
      }
      .compactMap { $0.value as? Unicode.Scalar }
    }
    #expect(allScalars(.ascii).count > 2 * 11)
    #expect(allScalars(.ascii).allSatisfy { $0.isASCII && $0 != " " })
    #expect(allScalars(.unicode).allSatisfy { $0.isOneColumnWide && !$0.properties.isEmoji })
  }

  @Test(arguments: [Glyphs.unicode, .ascii])
  func `different states of a vote, replica or message have different glyphs`(glyphs: Glyphs) {
    let voteGlyphs = [
      glyphs.received, glyphs.incomplete, glyphs.empty, glyphs.rejected, glyphs.done,
    ]
    #expect(Set(voteGlyphs).count == voteGlyphs.count)
    let replicaGlyphs = [glyphs.primary, glyphs.crashed, glyphs.faulty]
    #expect(Set(replicaGlyphs).count == replicaGlyphs.count)
    let messageGlyphs = [
      glyphs.delivery.stored, glyphs.held, glyphs.delivery.lost, glyphs.arrowRight,
    ]
    #expect(Set(messageGlyphs).count == messageGlyphs.count)
    #expect(glyphs.running != glyphs.paused && glyphs.currentPosition != glyphs.bullet)
  }

  @Test func `a box drawn with the ASCII glyphs contains only ASCII`() {
    var buffer = CellBuffer(size: Size(columns: 6, rows: 3))
    buffer.drawBox(buffer.region, lines: Glyphs.ascii.heavyLines)
    #expect(buffer.text.allSatisfy { $0.isASCII })
    buffer[1, 1] = Cell(Glyphs.unicode.received)
    #expect(!buffer.text.allSatisfy { $0.isASCII })
  }
}
