internal import Cells
internal import Evidence
internal import Explanations
internal import Language

/// A scrollable text window that is sized to fit its lines.
protocol ScrollingWindow: Window {
  var scrollOffset: Int { get set }
  func title(in scene: Scene) -> WindowTitle
  func lines(for region: Region, _ scene: Scene) -> [[Span]]
  /// The keyboard shortcuts specific to this window, shown in its bottom border.
  func keyHints(in scene: Scene) -> String
}

extension ScrollingWindow {
  func keyHints(in scene: Scene) -> String { "" }

  func draw(_ buffer: inout CellBuffer, _ region: Region, _ scene: Scene) {
    let (area, wrappedLines, maxScroll) = windowLayout(region, lines(for: region, scene))
    let moreIndicator: String =
      scrollOffset < maxScroll ? "\(text(scene.glyphs.arrowDown)) more  " : ""
    let innerRegion: Region = scene.drawFrame(
      &buffer, area, title(in: scene), keys: "\(moreIndicator)\(keyHints(in: scene))Esc: close")
    scene.putLines(
      &buffer, Array(wrappedLines.dropFirst(min(scrollOffset, maxScroll))),
      in: innerRegion.inset(horizontally: 1))
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    scroll(with: key, &context)
  }

  /// Scrolls the window in response to `key`, and returns whether the key was handled.
  ///
  /// In a window that shows the current step, Home moves through the history instead. So do Page Up
  /// and Page Down, if the whole text is visible.
  mutating func scroll(with key: Key, _ context: inout ActionContext) -> Bool {
    switch key {
    case .up: scroll(by: -1, &context)
    case .down, .character("j"): scroll(by: 1, &context)
    case .pageUp, .pageDown:
      if showsCurrentStep, maxScrollOffset(in: context) == 0 { return false }
      scroll(by: key == .pageUp ? -10 : 10, &context)
    case .home where !showsCurrentStep: scroll(by: -Int.max, &context)
    default: return false
    }
    return true
  }

  mutating func handleWheel(by distance: Int, _ context: inout ActionContext) {
    scroll(by: distance, &context)
  }

  private mutating func scroll(by rows: Int, _ context: inout ActionContext) {
    let maxOffset = maxScrollOffset(in: context)
    let offset = min(scrollOffset, maxOffset)
    scrollOffset = min(max(offset + rows, 0), maxOffset)
    if scrollOffset == offset {
      context.showError("this is the \(rows < 0 ? "start" : "end") of the text; Esc closes it")
    }
  }

  private func maxScrollOffset(in context: ActionContext) -> Int {
    let region = context.layout.tabArea
    return windowLayout(region, lines(for: region, context.scene)).maxScroll
  }

  /// Returns the window's region, its wrapped lines, and the maximum scroll offset.
  private func windowLayout(
    _ region: Region, _ lines: [[Span]]
  ) -> (area: Region, wrapped: [[Span]], maxScroll: Int) {
    let innerWidth = min(max(lines.map(\.columns).max() ?? 0, 40), region.columns - 6)
    let wrappedLines = lines.flatMap { $0.isEmpty ? [[]] : $0.wrapped(width: innerWidth) }
    let size: Size = Size(columns: innerWidth + 4, rows: wrappedLines.count + 2)
    let area: Region = region.centred(size)
    return (area, wrappedLines, max(wrappedLines.count - max(area.rows - 2, 0), 0))
  }
}

/// A window with fixed text, such as the output of `help crash`.
struct TextWindow: ScrollingWindow {
  let title: String
  let lines: [String]
  /// Whether each element of `lines` is a paragraph.
  ///
  /// Paragraphs are separated by blank lines. Unlike ordinary lines, they are not passed through
  /// `asciiIfNeeded`.
  var linesAreParagraphs: Bool = false
  var scrollOffset: Int = 0

  func title(in scene: Scene) -> WindowTitle { WindowTitle(title.escapingControlCharacters) }

  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    linesAreParagraphs
      ? Array(lines.map { [[Span($0.escapingControlCharacters)]] }.joined(separator: [[]]))
      : lines.map { [Span(scene.asciiIfNeeded($0.escapingControlCharacters))] }
  }
}

/// A window that answers a query typed at the prompt, and updates as the step changes.
struct QueryWindow: ScrollingWindow {
  let query: Query
  var scrollOffset: Int = 0
  let showsCurrentStep: Bool = true

  func title(in scene: Scene) -> WindowTitle { WindowTitle(query.text) }

  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    scene.formatter.answer(
      query, in: scene.world, from: diagnosisSubject(in: scene).map(scene.diagnosis)
    ).map { [Span($0)] }
  }

  func diagnosisSubject(in scene: Scene) -> Diagnosis.Subject? { query.subject(in: scene.world) }
}
