internal import Cells
internal import Language

/// Draws the `:` command prompt and its list of matching key bindings and completions.
struct PromptDrawing: Drawing {
  let scene: Scene
  let prompt: Prompt
  let paletteItems: [PaletteItem]
  let reconfigurationPreview: String?
  let commandForBinding: (KeyBinding) -> String?

  init(_ model: Model, _ scene: Scene) {
    (self.scene, prompt, paletteItems) = (scene, model.prompt, model.paletteItems)
    (reconfigurationPreview, commandForBinding) = (model.reconfigurationPreview, model.command(of:))
  }

  func drawPrompt(_ buffer: inout CellBuffer, _ region: Region) {
    let keyBindingItems = paletteItems.prefix { if case .key = $0 { true } else { false } }
    let completionItems = paletteItems.dropFirst(keyBindingItems.count)
    let neededRowCount = max(keyBindingItems.count, completionItems.count)
    // Wrap an error message instead of truncating it, because its advice comes at the end.
    let messageLines = [statusMessage(paletteItems.count)].wrapped(width: region.columns - 4)
      .prefix(max(region.rows - 4, 1))
    let listRowCount = min(neededRowCount, max(min(region.rows - messageLines.count - 4, 12), 0))
    let area = region.split(bottom: listRowCount + messageLines.count + 3).bottom
    buffer.fill(area)
    let innerRegion = buffer.drawBox(
      area, title: [Span(" Command ", Style(.focus))], lines: glyphs.heavyLines,
      style: Style(.focus))
    let listRegion = innerRegion.split(top: listRowCount).top.inset(horizontally: 1)
    let hasTwoColumns = !keyBindingItems.isEmpty && !completionItems.isEmpty
    let (left, right) = listRegion.split(
      left: hasTwoColumns ? listRegion.columns / 2 : listRegion.columns)
    drawSuggestions(&buffer, left, keyBindingItems, isFullWidth: !hasTwoColumns)
    drawSuggestions(
      &buffer, hasTwoColumns ? right : listRegion, completionItems, isFullWidth: !hasTwoColumns)
    for (row, line) in messageLines.enumerated() {
      buffer.put(line, at: Position(x: innerRegion.x + 1, y: innerRegion.y + listRowCount + row))
    }
    let availableWidth = max(innerRegion.columns - 4, 1)
    buffer.put(
      [Span(": ", Style(.label, .bold))] + prompt.editor.spans(columns: availableWidth, glyphs),
      at: Position(x: innerRegion.x + 1, y: innerRegion.y + listRowCount + messageLines.count),
      maxWidth: innerRegion.columns - 1)
  }

  /// Draws one column of the prompt's suggestions, scrolled so that the selected one is visible.
  private func drawSuggestions(
    _ buffer: inout CellBuffer, _ region: Region, _ suggestions: ArraySlice<PaletteItem>,
    isFullWidth: Bool
  ) {
    let selectedIndex = prompt.selectedIndex.flatMap { suggestions.indices.contains($0) ? $0 : nil }
    let minScrollOffset = selectedIndex.map { $0 - region.rows + 1 } ?? suggestions.startIndex
    let firstVisibleIndex = min(
      max(suggestions.startIndex, minScrollOffset), max(suggestions.endIndex - region.rows, 0))
    let visibleSuggestions = suggestions.dropFirst(
      max(firstVisibleIndex - suggestions.startIndex, 0)
    ).prefix(
      region.rows)
    let nameWidth = min(visibleSuggestions.map { suggestionName($0).columns }.max() ?? 0, 30)
    for (row, index) in visibleSuggestions.indices.enumerated() {
      buffer.put(
        suggestionLine(visibleSuggestions[index], nameWidth, isFullWidth: isFullWidth),
        at: Position(x: region.x, y: region.y + row), maxWidth: region.columns - 1,
        ellipsis: glyphs.ellipsis)
      if index == selectedIndex {
        scene.highlightSelectedRow(&buffer, region.row(row).inset(right: 1))
      }
    }
    if visibleSuggestions.endIndex < suggestions.endIndex,
      let lastVisibleIndex = visibleSuggestions.indices.last,
      region.columns > 2
    {
      let y = region.y + lastVisibleIndex - visibleSuggestions.startIndex
      buffer.put([Span(text(glyphs.arrowDown), .muted)], endingAt: region.endX, y: y)
    }
  }

  private func suggestionName(_ suggestion: PaletteItem) -> String {
    switch suggestion {
    case .key(let binding): binding.shortTitle
    case .completion(let completion): completion.text
    }
  }

  private func suggestionLine(_ suggestion: PaletteItem, _ width: Int, isFullWidth: Bool) -> [Span]
  {
    let name = Span(suggestionName(suggestion).leftAligned(width), Style(.key))
    switch suggestion {
    case .completion(let completion):
      return [name, Span("  " + scene.asciiIfNeeded(completion.explanation))]
    case .key(let binding):
      let label = scene.asciiIfNeeded(binding.firstLabel)
      let command = commandForBinding(binding).map { "  " + $0 } ?? ""
      let helpSpans =
        isFullWidth || command.isEmpty
        ? [Span("  " + scene.asciiIfNeeded(binding.helpText), .muted)] : []
      return [name, Span(" " + label.leftAligned(6)), Span(command, .label)] + helpSpans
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
    return Span(
      itemCount == 0
        ? "Enter: run  Esc: close"
        : scene.asciiIfNeeded("↑ ↓: select  Tab: complete  Enter: run  Esc: close"),
      .muted)
  }
}
