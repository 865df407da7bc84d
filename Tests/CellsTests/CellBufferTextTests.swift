import Cells
import Testing

@Suite struct `Text in a buffer` {
  @Test func `drawing text at a position returns the number of columns used`() {
    var buffer = CellBuffer(size: Size(columns: 12, rows: 3))

    let usedColumns = buffer.put("R0 primary", at: Position(x: 1, y: 1))

    #expect(usedColumns == 10)
    #expect(buffer.text == "\n R0 primary\n")
  }

  @Test func `text is clipped at the edges of the buffer`() {
    var buffer = CellBuffer(size: Size(columns: 4, rows: 1))

    #expect(buffer.put("abcdef", at: Position(x: -1, y: 0)) == 5)
    #expect(buffer.put("xyz", at: Position(x: 3, y: 0)) == 1)
    #expect(buffer.put("above", at: Position(x: 0, y: -1)) == 4)

    #expect(buffer.text == "bcdx")
  }

  @Test(arguments: [
    (10, "primary   |"), (7, "primary   |"), (6, "prima~    |"), (1, "~         |"),
    (0, "          |"), (-3, "          |"),
  ])
  func `truncated text ends in an ellipsis`(width: Int, expected: String) {
    var buffer = CellBuffer(size: Size(columns: 11, rows: 1))
    buffer[10, 0] = Cell("|")

    buffer.put("primary", at: .zero, maxWidth: width, ellipsis: "~")

    #expect(buffer.text == expected)
  }

  @Test func `each piece of styled text keeps its own style when drawn`() {
    var buffer = CellBuffer(size: Size(columns: 12, rows: 1))
    let voteStyle = Style(Role(3))

    buffer.put(["n1 ", Span("●●", voteStyle), Span("○", voteStyle.bold)], at: .zero)

    #expect(buffer.text == "n1 ●●○")
    #expect(
      buffer.row(0).prefix(7).map(\.style) == [
        .plain, .plain, .plain, voteStyle, voteStyle, voteStyle.bold, .plain,
      ])
  }

  @Test func `text can be right-aligned`() {
    var buffer = CellBuffer(size: Size(columns: 16, rows: 1))

    let usedColumns = buffer.put(["? help", "  q quit"], endingAt: 16, y: 0)

    #expect(usedColumns == 14)
    #expect(buffer.text == "  ? help  q quit")
  }

  @Test func `text wraps between words, and each word keeps its style`() {
    let highlightStyle = Style(Role(1))
    let spans: [Span] = ["R1 has 2 of ", Span("2f = 2 matching", highlightStyle), " PREPAREs"]

    let lines = spans.wrapped(width: 14)

    #expect(lines.map(\.text) == ["R1 has 2 of", "2f = 2", "matching", "PREPAREs"])
    #expect(lines[1] == [Span("2f = 2", highlightStyle)])
    #expect(spans.wrapped(width: 18)[0] == ["R1 has 2 of ", Span("2f = 2", highlightStyle)])
    #expect([Span("abcdefgh")].wrapped(width: 3).map(\.text) == ["abc", "def", "gh"])
    #expect([Span("  two words")].wrapped(width: 5).map(\.text) == ["  two", "words"])
    #expect([Span("any")].wrapped(width: 0).isEmpty)
  }

  @Test func `wrapping keeps a formula such as 2f + 1 = 3 on one line if it fits`() {
    let text = [Span("it has 2f + 1 = 3 votes")]
    #expect(text.wrapped(width: 12).map(\.text) == ["it has", "2f + 1 = 3", "votes"])
    #expect(text.wrapped(width: 7).map(\.text) == ["it has", "2f + 1", "= 3", "votes"])
  }

  @Test func `Chinese text wraps between characters, but not before closing punctuation`() {
    #expect(
      [Span("主节点崩溃，然后 R1 领导。")].wrapped(width: 10).map(\.text) == ["主节点崩", "溃，然后", "R1 领导。"])
  }

  @Test func `an ellipsis replaces a whole wide character, never half of one`() {
    var buffer = CellBuffer(size: Size(columns: 9, rows: 1))

    #expect(buffer.put("主节点", at: .zero, maxWidth: 4, ellipsis: "~") == 4)
    #expect(buffer.put("主节点", at: Position(x: 4, y: 0), maxWidth: 5, ellipsis: "~") == 5)

    #expect(buffer.text == "主~ 主节~")
  }
}
