import Cells
import Testing

@testable import Screens

@Suite struct `The scroll arrows of a list` {
  @Test(arguments: [(0, 3, "   "), (0, 4, "  ▼"), (1, 4, "▲  "), (1, 5, "▲ ▼")])
  func `an arrow shows even a single hidden item`(first: Int, count: Int, arrows: String) throws {
    let list = Region(x: 0, y: 0, columns: 1, rows: 3)
    var buffer = CellBuffer(size: Size(columns: 2, rows: 3))
    try ScreenDriver("").scene.drawScrollArrows(&buffer, list, from: first, of: count)
    #expect(String((0..<3).map { Character(buffer[list.endX, $0].glyph) }) == arrows)
  }
}
