import Cells
import Testing

@Suite struct `Drawing in a cell buffer` {
  @Test func `drawBox draws a titled frame and returns the region inside it`() {
    var buffer = CellBuffer(size: Size(columns: 20, rows: 8))

    let innerRegion = buffer.drawBox(
      Region(x: 0, y: 0, columns: 20, rows: 4), title: ["R1 ★ primary"],
      lines: Glyphs.unicode.lightLines)
    buffer.put("v1 h0 H10", at: innerRegion.origin)
    buffer.drawBox(
      Region(x: 0, y: 4, columns: 10, rows: 4), title: ["too long for it"],
      lines: Glyphs.unicode.heavyLines, ellipsis: "…")
    buffer.drawBox(Region(x: 10, y: 4, columns: 10, rows: 4), lines: Glyphs.ascii.lightLines)

    #expect(
      buffer.text == """
        ┌─R1 ★ primary─────┐
        │v1 h0 H10         │
        │                  │
        └──────────────────┘
        ┏━too l…━┓+--------+
        ┃        ┃|        |
        ┃        ┃|        |
        ┗━━━━━━━━┛+--------+
        """)
  }

  @Test(arguments: -1...4, -1...4)
  func `a box of any size can be drawn`(columns: Int, rows: Int) {
    var buffer = CellBuffer(size: Size(columns: 3, rows: 3))

    let innerRegion = buffer.drawBox(
      Region(x: 1, y: 1, columns: columns, rows: rows), title: ["title"],
      lines: Glyphs.ascii.lightLines)

    #expect(innerRegion.columns == max(columns - 2, 0) || rows < 1)
    #expect(buffer[0, 0] == .blank)
  }

  @Test func `restyling a row does not change its text`() {
    var buffer = CellBuffer(size: Size(columns: 4, rows: 2))
    buffer.put("abcd", at: .zero, style: Style(Role(2)))

    buffer.restyle(Region(x: 0, y: 0, columns: 2, rows: 1)) { $0.reverse }

    #expect(buffer.text == "abcd\n")
    let style = Style(Role(2))
    #expect(buffer.row(0).map(\.style) == [style.reverse, style.reverse, style, style])
  }

  @Test(arguments: [0, 1, 3, 200], [0, 1, 2, 60])
  func `drawing never traps, at any buffer size or position`(columns: Int, rows: Int) {
    var buffer = CellBuffer(size: Size(columns: columns, rows: rows), filledWith: Cell("x"))
    let coordinates = [Int.min, -3, 0, 1, 59, Int.max]
    for x in coordinates {
      for y in coordinates {
        let position = Position(x: x, y: y)
        let region = Region(x: x, y: y, columns: y, rows: x)
        buffer.put("text", at: position, ellipsis: "~")
        buffer.fill(region)
        buffer.drawBox(region.inset(by: x), title: ["t"], lines: Glyphs.ascii.lightLines)
        buffer.drawHorizontalLine(at: position, length: y, glyph: "-")
        buffer.drawVerticalLine(at: position, length: x, glyph: "|")
        buffer[x, y] = .blank
      }
    }

    #expect(buffer.cells.count == columns * rows)
    #expect(buffer.row(rows).isEmpty && buffer.row(-1).isEmpty)
  }
}
