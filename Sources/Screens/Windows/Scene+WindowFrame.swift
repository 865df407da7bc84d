internal import Cells
internal import PBFT

/// Draws the border of a window that covers a tab.
extension Scene {
  /// Draws an empty window with its title and key hints, and returns the region inside the border.
  ///
  /// The border also warns about disabled rules if there is room.
  func drawFrame(
    _ buffer: inout CellBuffer, _ area: Region, _ title: WindowTitle, keys: String
  ) -> Region {
    buffer.fill(area)
    let innerRegion = buffer.drawBox(
      area, title: [Span(" \(title.text) ", Style(.focus))], lines: glyphs.heavyLines,
      style: Style(.focus),
      ellipsis: glyphs.ellipsis)
    let availableWidth = area.columns - 8 - title.text.columns
    if let warningText = disabledRulesWarnings.first(where: { $0.columns <= availableWidth }) {
      buffer.put([Span(warningText, Style(.alert))], endingAt: area.endX - 2, y: area.y)
    }
    buffer.put(
      [Span(" \(asciiIfNeeded(keys)) ", .label)],
      endingAt: area.endX - 2,
      y: area.endY - 1,
      maxWidth: area.columns - 4, ellipsis: glyphs.ellipsis)
    if let caretColumn = title.caretColumn {
      buffer.caret = Position(x: min(area.x + 3 + caretColumn, area.endX - 3), y: area.y)
    }
    return innerRegion
  }

  /// Alternative wordings of the warning about disabled protocol rules, longest first.
  ///
  /// The array is empty if the user has disabled no rule.
  var disabledRulesWarnings: [String] {
    let disabledRules = settings.rulesDisabledByUser
    guard let firstRule = disabledRules.first else { return [] }
    return disabledRules.count == 1
      ? [" RULE OFF: \(firstRule.name) ", " RULE OFF "] : [" \(disabledRules.count) RULES OFF "]
  }
}
