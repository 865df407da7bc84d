internal import Cells
internal import Language

/// Draws the `:` command prompt and its list of matching key bindings and completions.
struct PromptDrawing: Drawing {
  let scene: Scene
  let prompt: Prompt
  let choices: [PaletteItem]
  let reconfigurationPreview: String?
  let command: (KeyBinding) -> String?

  init(_ model: Model, _ scene: Scene) {
    (self.scene, prompt, choices) = (scene, model.prompt, model.choices)
    (reconfigurationPreview, command) = (model.reconfigurationPreview, model.command(of:))
  }

  func drawPalette(_ buffer: inout CellBuffer, _ region: Region) {
    let keys = choices.prefix { if case .key = $0 { true } else { false } }
    let words = choices.dropFirst(keys.count)
    let longerColumnCount = max(keys.count, words.count)
    // Wrap an error message instead of truncating it, because its advice comes at the end.
    let message = [message(choices.count)].wrapped(width: region.columns - 4)
      .prefix(max(region.rows - 4, 1))
    let rows = min(longerColumnCount, max(min(region.rows - message.count - 4, 12), 0))
    let area = region.split(bottom: rows + message.count + 3).bottom
    buffer.fill(area)
    let inside = buffer.box(
      area, title: [Span(" Command ", Style(.focus))], lines: glyphs.heavy, style: Style(.focus))
    let list = inside.split(top: rows).top.inset(horizontally: 1)
    let hasTwoColumns = !keys.isEmpty && !words.isEmpty
    let (left, right) = list.split(left: hasTwoColumns ? list.columns / 2 : list.columns)
    drawChoices(&buffer, left, keys, isFullWidth: !hasTwoColumns)
    drawChoices(&buffer, hasTwoColumns ? right : list, words, isFullWidth: !hasTwoColumns)
    for (row, line) in message.enumerated() {
      buffer.put(line, at: Position(x: inside.x + 1, y: inside.y + rows + row))
    }
    let availableWidth = max(inside.columns - 4, 1)
    let visibleText = prompt.text.suffix(columns: availableWidth - 1)
    buffer.put(
      [
        Span(": ", Style(.label, .bold)), Span(visibleText),
        Span(text(glyphs.cursor), Style(.focus)),
      ],
      at: Position(x: inside.x + 1, y: inside.y + rows + message.count),
      maxWidth: inside.columns - 1)
  }

  /// Draws one column of the prompt's suggestions, scrolled so that the selected one is visible.
  private func drawChoices(
    _ buffer: inout CellBuffer, _ region: Region, _ choices: ArraySlice<PaletteItem>,
    isFullWidth: Bool
  ) {
    let chosen = prompt.choice.flatMap { choices.indices.contains($0) ? $0 : nil }
    let minFirstIndex = chosen.map { $0 - region.rows + 1 } ?? choices.startIndex
    let first = min(max(choices.startIndex, minFirstIndex), max(choices.endIndex - region.rows, 0))
    let visibleChoices = choices.dropFirst(max(first - choices.startIndex, 0)).prefix(region.rows)
    let wordWidth = min(visibleChoices.map { name($0).columns }.max() ?? 0, 30)
    for (row, index) in visibleChoices.indices.enumerated() {
      buffer.put(
        line(visibleChoices[index], wordWidth, isFullWidth: isFullWidth),
        at: Position(x: region.x, y: region.y + row), maxWidth: region.columns - 1,
        ellipsis: glyphs.ellipsis)
      if index == chosen { scene.highlightSelectedRow(&buffer, region.row(row).inset(right: 1)) }
    }
    if visibleChoices.endIndex < choices.endIndex, let last = visibleChoices.indices.last,
      region.columns > 2
    {
      let y = region.y + last - visibleChoices.startIndex
      buffer.put([Span(text(glyphs.arrowDown), .quiet)], endingAt: region.endX, y: y)
    }
  }

  private func name(_ choice: PaletteItem) -> String {
    switch choice {
    case .key(let entry): entry.hint
    case .word(let word): word.text
    }
  }

  private func line(_ choice: PaletteItem, _ width: Int, isFullWidth: Bool) -> [Span] {
    let name = Span(name(choice).leftAligned(width), Style(.key))
    switch choice {
    case .word(let word): return [name, Span("  " + scene.ascii(word.explanation))]
    case .key(let entry):
      let label = scene.ascii(entry.firstLabel)
      let command = command(entry).map { "  " + $0 } ?? ""
      let help =
        isFullWidth || command.isEmpty ? [Span("  " + scene.ascii(entry.help), .quiet)] : []
      return [name, Span(" " + label.leftAligned(6)), Span(command, .label)] + help
    }
  }

  /// Returns the text above the input line: an error, a preview of the typed membership change, or
  /// key hints.
  private func message(_ count: Int) -> Span {
    let remark = prompt.remark.map { " (\($0))" } ?? ""
    if let error = prompt.error {
      return Span(scene.ascii("column \(error.column): \(error.message)\(remark)"), .fault)
    }
    if let rejection = prompt.rejection { return Span(scene.ascii(rejection + remark), .fault) }
    if let preview = reconfigurationPreview { return Span(scene.ascii(preview)) }
    return Span(
      count == 0
        ? "Enter: run  Esc: close" : "arrows: select  Tab: complete  Enter: run  Esc: close",
      .quiet)
  }
}
