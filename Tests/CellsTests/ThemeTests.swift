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
    let proposal = Style(Role(1))

    #expect(
      theme.attributes(for: proposal, depth: .indexed256)
        == TextAttributes(.index(75), on: .index(234)))
    #expect(theme.attributes(for: proposal, depth: .sixteen) == TextAttributes(.index(4)))
    #expect(theme.attributes(for: proposal, depth: .none) == TextAttributes(emphasis: .reverse))
  }

  @Test func `a style that the theme does not define is drawn as plain text`() {
    #expect(theme.attributes(for: Style(Role(200)), depth: .indexed256).foreground == .index(255))
    #expect(Theme(name: "none").attributes(for: Style(Role(200)), depth: .sixteen) == .standard)
  }

  @Test func `applying reverse video to a style that is already reversed cancels it`() {
    let alarm = Style(Role(1))

    #expect(theme.attributes(for: alarm.reverse, depth: .none).emphasis == [])
    #expect(theme.attributes(for: Style.plain.reverse, depth: .none).emphasis == .reverse)
    #expect(theme.attributes(for: alarm.bold, depth: .none).emphasis == [.bold, .reverse])
  }

  @Test func `a cell takes sixteen bytes and needs no reference counting`() {
    #expect(MemoryLayout<Cell>.stride == 16)
    #expect(_isPOD(Cell.self))
  }

  @Test func `the 256-colour palette matches xterm's colour cube and greys`() {
    #expect(RGB(paletteIndex: 75).packed == 0x5F_AFFF)
    #expect(RGB(paletteIndex: 16).packed == 0)
    #expect(RGB(paletteIndex: 231).packed == 0xFF_FFFF)
    #expect(RGB(paletteIndex: 234).packed == 0x1C_1C1C)
  }

  @Test func `ASCII glyphs are all ASCII, and Unicode glyphs are one column wide`() {
    func allScalars(_ glyphs: Glyphs) -> [Unicode.Scalar] {
      ([glyphs, glyphs.light, glyphs.heavy] as [Any]).flatMap { Mirror(reflecting: $0).children }
        .compactMap { $0.value as? Unicode.Scalar }
    }
    #expect(allScalars(.ascii).count > 2 * 11)
    #expect(allScalars(.ascii).allSatisfy { $0.isASCII && $0 != " " })
    #expect(allScalars(.unicode).allSatisfy { $0.isOneColumnWide && !$0.properties.isEmoji })
  }

  @Test(arguments: [Glyphs.unicode, .ascii])
  func `glyphs that can appear in the same position are distinct`(glyphs: Glyphs) {
    let votes = [glyphs.received, glyphs.kept, glyphs.empty, glyphs.refused, glyphs.done]
    #expect(Set(votes).count == votes.count)
    let replicas = [glyphs.primary, glyphs.crashed, glyphs.faulty]
    #expect(Set(replicas).count == replicas.count)
    let envelopes = [glyphs.delivery.kept, glyphs.held, glyphs.delivery.lost, glyphs.arrowRight]
    #expect(Set(envelopes).count == envelopes.count)
    #expect(glyphs.running != glyphs.paused && glyphs.currentPosition != glyphs.mark)
  }

  @Test func `a box drawn with the ASCII glyphs contains only ASCII`() {
    var buffer = CellBuffer(size: Size(columns: 6, rows: 3))
    buffer.box(buffer.region, lines: Glyphs.ascii.heavy)
    #expect(buffer.text.allSatisfy { $0.isASCII })
    buffer[1, 1] = Cell(Glyphs.unicode.received)
    #expect(!buffer.text.allSatisfy { $0.isASCII })
  }
}
