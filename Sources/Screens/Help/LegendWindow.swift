internal import Cells
internal import Language

/// The window that explains the symbols and abbreviations.
struct LegendWindow: ScrollingWindow {
  var scrollOffset: Int = 0
  private var filter: SearchFilter = SearchFilter()

  private static let symbolWidth: Int = 13

  var search: SearchFilter? { filter }
  func keyHints(in scene: Scene) -> String { "type to search  " }

  func title(in scene: Scene) -> WindowTitle {
    filter.title("Symbols", placeholder: "", scene.glyphs)
  }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    if filter.text != self.filter.text { scrollOffset = 0 }
    self.filter = filter
    return true
  }

  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    let width: Int = max(min(region.columns - 6, 92) - Self.symbolWidth, 10)
    let sections: [[[Span]]] = LegendDrawing(scene: scene).legend.compactMap { section in
      let rows: [[Span]] = section.lines.filter {
        filter.matches("\($0.mark.text) \($0.meaning) \(section.title)")
      }
      .flatMap { mark, meaning in
        [Span(meaning)].wrapped(width: width).enumerated().map { row, text -> [Span] in
          let symbol: Span = row == 0 ? mark : ""
          return [symbol, .blank(Self.symbolWidth - symbol.columns)] + text
        }
      }
      return rows.isEmpty ? nil : [[Span(section.title, Style(.label, .bold))]] + rows
    }
    return sections.isEmpty
      ? [[Span(filter.noMatchMessage)]] : Array(sections.joined(separator: [[]]))
  }
}
