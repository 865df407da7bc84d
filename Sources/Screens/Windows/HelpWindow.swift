internal import Cells
internal import Language

/// The help window, which lists the key bindings and the legend of symbols.
struct HelpWindow: ScrollingWindow {
  /// The index of the first visible row.
  var scrollOffset: Int = 0
  var filter: SearchFilter = SearchFilter()

  var search: SearchFilter? { filter }
  func keyHints(in scene: Scene) -> String {
    "type to search  " + (filter.isEmpty ? "Tab: next section  " : "")
  }

  func title(in scene: Scene) -> WindowTitle {
    filter.title("Keys and legend", placeholder: "", scene.glyphs)
  }

  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    HelpTextBuilder(scene: scene).helpLines(width: HelpTextBuilder.helpWidth(region), filter)
  }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    if filter.text != self.filter.text { scrollOffset = 0 }
    self.filter = filter
    return true
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard filter.isEmpty, key == .tab || key == .backTab else { return scroll(with: key, &context) }
    let startRows: [Int] = HelpTextBuilder(scene: context.scene).helpSectionStartRows
    let next: Int? = startRows.first { $0 > scrollOffset }
    let previous: Int? = startRows.last { $0 < scrollOffset }
    scrollOffset = (key == .tab ? next : previous ?? startRows.last) ?? 0
    return true
  }
}

/// Builds the sections of the help window.
struct HelpTextBuilder: Drawing {
  let scene: Scene

  private var legend: [LegendSection] { LegendDrawing(scene: scene).legend }

  /// Returns the maximum width of a help line in a window over `region`.
  static func helpWidth(_ region: Region) -> Int { min(region.columns - 6, 92) }

  /// Returns the help lines that match the filter, starting with the essential keys and the
  /// current tab's.
  func helpLines(width: Int, _ filter: SearchFilter = SearchFilter()) -> [[Span]] {
    let helpSections: [[[Span]]] = matchingHelpSections(width: width, filter)
    return helpSections.isEmpty
      ? [[Span(filter.noMatchMessage)]] : Array(helpSections.joined(separator: [[]]))
  }

  /// The row at which each section of the help text begins.
  var helpSectionStartRows: [Int] {
    let width: Int = Self.helpWidth(
      Region(size: display.size.isEmpty ? Size(columns: 80, rows: 24) : display.size))
    var (row, starts) = (0, [Int]())
    for section in matchingHelpSections(width: width) {
      starts.append(row)
      row += section.count + 1
    }
    return starts
  }

  /// The row at which the legend begins.
  var legendStartRow: Int {
    let sectionStartRows = helpSectionStartRows
    return sectionStartRows[sectionStartRows.count - legend.count - 3]
  }

  private func matchingHelpSections(width: Int, _ filter: SearchFilter = SearchFilter())
    -> [[[Span]]]
  {
    let labelWidths = scene.keys.table.map { scene.asciiIfNeeded($0.label).columns }
    let keyWidth = (labelWidths.max() ?? 0) + 2
    let currentTabGroups = KeyBinding.Group.allCases.filter { $0.tab == scene.tab }
    let groups = currentTabGroups + KeyBinding.Group.allCases.filter { $0.tab != scene.tab }
    var helpSections = groups.compactMap { keyBindingSection($0, width: width, keyWidth, filter) }
    let columnHeadings: [Span] = [Span("Key".leftAligned(keyWidth) + "Action", .muted)]
    if !helpSections.isEmpty {
      helpSections[0].insert(
        contentsOf: appendingRightAligned(
          Span("Equivalent command", .muted), to: [columnHeadings], width),
        at: 0)
    }
    if filter.isEmpty {
      helpSections.insert(contentsOf: essentialSections(width: width, keyWidth), at: 0)
    }
    let inputDeviceSections: [LegendSection] = [
      ("Tab bar", tabBarHelp), ("Mouse", mouseHelp),
      ("Presentation remote", presentationRemoteHelp),
    ].map {
      title, lines in
      LegendSection(title: title, lines: lines.map { (Span($0.0, Style(.key)), $0.1) })
    }
    for section in legend + inputDeviceSections {
      let rows: [[Span]] = section.lines.filter {
        filter.matches("\($0.mark.text) \($0.meaning) \(section.title)")
      }
      .flatMap { entryRows($0.mark, [Span($0.meaning)], width, keyWidth) }
      if !rows.isEmpty { helpSections.append([Self.heading(section.title)] + rows) }
    }
    return helpSections
  }

  private func essentialSections(width: Int, _ keyWidth: Int) -> [[[Span]]] {
    KeyTable.essentials(scene.keys).map { section in
      [Self.heading(section.title)]
        + section.keys.flatMap {
          let key: Span = Span(scene.keyLabel($0.action), Style(.key))
          return entryRows(key, [Span(scene.asciiIfNeeded($0.text))], width, keyWidth)
        }
    }
  }

  private func keyBindingSection(
    _ group: KeyBinding.Group, width: Int, _ keyWidth: Int, _ filter: SearchFilter
  ) -> [[Span]]? {
    let entries = scene.keys.table.filter {
      $0.group == group
        && filter.matches("\($0.label) \($0.shortTitle) \($0.helpText) \($0.command ?? "")")
    }
    guard !entries.isEmpty else { return nil }
    return [Self.heading(group.title)]
      + entries.flatMap { entry -> [[Span]] in
        let rows: [[Span]] = entryRows(
          Span(scene.asciiIfNeeded(entry.label), Style(.key)), [Span(entry.helpText)], width,
          keyWidth)
        guard let command = entry.command else { return rows }
        return appendingRightAligned(Span(":\(command)", .label), to: rows, width)
      }
  }

  /// Adds a right-aligned text to the last row, or on a new row if it does not fit there.
  private func appendingRightAligned(_ span: Span, to rows: [[Span]], _ width: Int) -> [[Span]] {
    var rows: [[Span]] = rows
    if (rows.last?.columns ?? width) + 2 + span.columns > width { rows.append([]) }
    let lastIndex: Int = rows.count - 1
    let gap: Span = Span("".leftAligned(width - rows[lastIndex].columns - span.columns))
    rows[lastIndex].append(contentsOf: [gap, span])
    return rows
  }

  private static func heading(_ title: String) -> [Span] { [Span(title, Style(.label, .bold))] }

  /// Lays out a key or symbol next to its description, wrapping the description as needed.
  private func entryRows(
    _ keyOrSymbol: Span, _ meaning: [Span], _ width: Int, _ keyWidth: Int
  ) -> [[Span]] {
    meaning.wrapped(width: max(width - keyWidth, 10)).enumerated().map { row, text in
      row == 0
        ? [keyOrSymbol, Span("".leftAligned(keyWidth - keyOrSymbol.columns))] + text
        : [Span("".leftAligned(keyWidth))] + text
    }
  }

  private var tabBarHelp: [(String, String)] {
    let others = Tab.allCases.filter { !TabBarDrawing.mainTabs.contains($0) }
    let keys = others.map { "\(scene.keys.name(of: .showTab($0))) for \($0.title)" }
    return [
      ("more" + text(glyphs.ellipsis), "The other tabs: press \(keys.joinedAsList(with: "or"))")
    ]
  }

  private var mouseHelp: [(String, String)] {
    [
      (
        "click",
        "Select an item, open the actions of the selected one, or go to a step on the timeline bar"
      ),
      ("right click", "Open the actions of an item"),
      ("drag", "Move along the timeline bar"),
      ("wheel", "Scroll the pane under the pointer; over the Cluster tab's diagram, step"),
      (
        "Shift",
        "Hold to select text in the terminal, or press \(scene.keys.name(of: .toggleMouse)) to turn mouse support off"
      ),
    ]
  }

  private var presentationRemoteHelp: [(String, String)] {
    let lines: [(key: Key?, name: String, meaning: String)] = [
      (nil, "PgDn", "Step forward one event, or go to the lesson's next stop"),
      (nil, "PgUp", "Step back one event, or go to the lesson's previous stop"),
      (.character("."), ".", "Run or pause (the remote's blank-screen button)"),
      (
        .function(5), "F5 Esc",
        "Replay from the start, or close the open window (the remote's start button; never quits)"
      ),
    ]
    // The user may have bound the "." or F5 key to another action. If so, omit that key's line; the
    // list of key bindings shows the new action.
    return lines.filter { $0.key.map(scene.keys.defaultKey) == $0.key }.map {
      ($0.name, $0.meaning)
    }
  }
}
