internal import Cells
internal import Language

/// Draws the `:` command prompt and its palette.
struct PromptDrawing: Drawing {
  let scene: Scene
  let prompt: Prompt
  let paletteItems: [PaletteItem]
  let reconfigurationPreview: String?

  init(_ model: Model, _ scene: Scene) {
    self.scene = scene
    prompt = model.prompt
    paletteItems = model.paletteItems
    reconfigurationPreview = model.reconfigurationPreview
  }

  func drawPrompt(_ buffer: inout CellBuffer, _ region: Region) {
    // Wrap an error message instead of truncating it, because its advice comes at the end.
    let messageLines = [statusMessage(paletteItems.count)].wrapped(width: region.columns - 4)
      .prefix(max(region.rows - 4, 1))
    let listRowCount = min(
      paletteItems.count, max(min(region.rows - messageLines.count - 4, 12), 0))
    let area = region.split(bottom: listRowCount + messageLines.count + 3).bottom
    buffer.fill(area)
    let innerRegion = buffer.drawBox(
      area, title: [Span(" Command ", Style(.focus))], lines: glyphs.heavyLines,
      style: Style(.focus))
    drawPalette(&buffer, innerRegion.split(top: listRowCount).top.inset(horizontally: 1))
    for (row, line) in messageLines.enumerated() {
      buffer.put(line, at: Position(x: innerRegion.x + 1, y: innerRegion.y + listRowCount + row))
    }
    let availableWidth = max(innerRegion.columns - 4, 1)
    buffer.put(
      [Span(": ", Style(.label, .bold))] + prompt.editor.spans(columns: availableWidth, glyphs),
      at: Position(x: innerRegion.x + 1, y: innerRegion.y + listRowCount + messageLines.count),
      maxWidth: innerRegion.columns - 1)
  }

  private func drawPalette(_ buffer: inout CellBuffer, _ region: Region) {
    let list = ListViewport(
      region.inset(right: 1), count: paletteItems.count, centring: prompt.selectedIndex ?? 0)
    let nameWidths: [Int] = paletteItems[list.visibleIndices].map {
      if case .completion(let completion) = $0 { completion.text.columns } else { 0 }
    }
    let nameWidth: Int = min(nameWidths.max() ?? 0, 30)
    scene.drawList(&buffer, list, selected: prompt.selectedIndex) {
      switch paletteItems[$0] {
      case .entry(let entry): entry.line(in: scene)
      case .completion(let completion):
        [
          Span(completion.text.leftAligned(nameWidth), Style(.key)),
          Span("  " + scene.asciiIfNeeded(completion.explanation)),
        ]
      }
    }
  }

  /// Returns the text above the input line: an error, a preview of a reconfiguration command, or
  /// keyboard hints.
  private func statusMessage(_ itemCount: Int) -> Span {
    let pasteFailureSuffix = prompt.pasteFailureNote.map { " (\($0))" } ?? ""
    if let error = prompt.error {
      return Span(
        scene.asciiIfNeeded("column \(error.column): \(error.message)\(pasteFailureSuffix)"), .fault
      )
    }
    if let rejection = prompt.rejectionReason {
      return Span(scene.asciiIfNeeded(rejection + pasteFailureSuffix), .fault)
    }
    if let preview = reconfigurationPreview { return Span(scene.asciiIfNeeded(preview)) }
    if let reason = prompt.reason { return Span(scene.asciiIfNeeded(reason), Style(.notice)) }
    if prompt.typedNote != nil { return Span("Enter: write the note  Esc: close", .muted) }
    if prompt.isExample {
      return Span("Enter: run  type to replace the arguments  Esc: close", .muted)
    }
    return Span(
      itemCount == 0
        ? "Enter: run  Esc: close"
        : scene.asciiIfNeeded("↑ ↓: select  Tab: complete  Enter: run  Esc: close"),
      .muted)
  }
}
