internal import Cells
internal import Language

/// The command prompt, with its completions.
struct PromptDrawing: Drawing {
  let scene: Scene
  let prompt: Prompt
  let choices: [PaletteItem]
  let membersTold: String?
  let command: (KeyBinding) -> String?

  init(_ model: Model, _ scene: Scene) {
    (self.scene, prompt, choices) = (scene, model.prompt, model.choices)
    (membersTold, command) = (model.membersTold, model.command(of:))
  }

  func drawPalette(_ buffer: inout CellBuffer, _ region: Region) {
    let keys = choices.prefix { if case .key = $0 { true } else { false } }
    let words = choices.dropFirst(keys.count)
    let longer = max(keys.count, words.count)
    // Wrap an error message instead of truncating it, because its advice comes at the end.
    let message = [message(choices.count)].wrapped(width: region.columns - 4)
      .prefix(max(region.rows - 4, 1))
    let rows = min(longer, max(min(region.rows - message.count - 4, 12), 0))
    let area = region.split(bottom: rows + message.count + 3).bottom
    buffer.fill(area)
    let inside = buffer.box(
      area, title: [Span(" Command ", Style(.focus))], lines: glyphs.heavy, style: Style(.focus))
    let list = inside.split(top: rows).top.inset(horizontally: 1)
    let isShared = !keys.isEmpty && !words.isEmpty
    let (left, right) = list.split(left: isShared ? list.columns / 2 : list.columns)
    drawChoices(&buffer, left, keys, hasRoom: !isShared)
    drawChoices(&buffer, isShared ? right : list, words, hasRoom: !isShared)
    for (row, line) in message.enumerated() {
      buffer.put(line, at: Position(x: inside.x + 1, y: inside.y + rows + row))
    }
    let room = max(inside.columns - 4, 1)
    let shown = prompt.text.suffix(columns: room - 1)
    buffer.put(
      [Span(": ", Style(.label, .bold)), Span(shown), Span(text(glyphs.cursor), Style(.focus))],
      at: Position(x: inside.x + 1, y: inside.y + rows + message.count),
      maxWidth: inside.columns - 1)
  }

  /// Draws one column of choices, scrolled so that the selected choice is visible.
  private func drawChoices(
    _ buffer: inout CellBuffer, _ region: Region, _ choices: ArraySlice<PaletteItem>, hasRoom: Bool
  ) {
    let chosen = prompt.choice.flatMap { choices.indices.contains($0) ? $0 : nil }
    let least = chosen.map { $0 - region.rows + 1 } ?? choices.startIndex
    let first = min(max(choices.startIndex, least), max(choices.endIndex - region.rows, 0))
    let shown = choices.dropFirst(max(first - choices.startIndex, 0)).prefix(region.rows)
    let wordWidth = min(shown.map { name($0).columns }.max() ?? 0, 30)
    for (row, index) in shown.indices.enumerated() {
      buffer.put(
        line(shown[index], wordWidth, hasRoom: hasRoom),
        at: Position(x: region.x, y: region.y + row), maxWidth: region.columns - 1,
        ellipsis: glyphs.ellipsis)
      if index == chosen { scene.markChosen(&buffer, region.row(row).inset(right: 1)) }
    }
    if shown.endIndex < choices.endIndex, let last = shown.indices.last, region.columns > 2 {
      let y = region.y + last - shown.startIndex
      buffer.put([Span(text(glyphs.arrowDown), .quiet)], endingAt: region.endX, y: y)
    }
  }

  private func name(_ choice: PaletteItem) -> String {
    switch choice {
    case .key(let entry): entry.hint
    case .word(let word): word.text
    }
  }

  private func line(_ choice: PaletteItem, _ width: Int, hasRoom: Bool) -> [Span] {
    let name = Span(name(choice).left(width), Style(.key))
    switch choice {
    case .word(let word): return [name, Span("  " + scene.ascii(word.explanation))]
    case .key(let entry):
      let label = scene.ascii(entry.firstLabel)
      let command = command(entry).map { "  " + $0 } ?? ""
      let help = hasRoom || command.isEmpty ? [Span("  " + scene.ascii(entry.help), .quiet)] : []
      return [name, Span(" " + label.left(6)), Span(command, .label)] + help
    }
  }

  /// Returns the text above the input line: an error, a preview of a reconfiguration, or key hints.
  private func message(_ count: Int) -> Span {
    let remark = prompt.remark.map { " (\($0))" } ?? ""
    if let error = prompt.error {
      return Span(scene.ascii("column \(error.column): \(error.message)\(remark)"), .fault)
    }
    if let refusal = prompt.refusal { return Span(scene.ascii(refusal + remark), .fault) }
    if let told = membersTold { return Span(scene.ascii(told)) }
    return Span(
      count == 0
        ? "Enter: run  Esc: close" : "arrows: select  Tab: complete  Enter: run  Esc: close",
      .quiet)
  }
}
