internal import Cells

/// The row with the titles of the tabs.
struct TabBarDrawing: ClickableDrawing {
  let scene: Scene

  func target(at position: Position, _ region: Region) -> ClickTarget? {
    tabTitleRegions(region).first { $0.region.contains(position) }.map {
      .action(.showTab($0.tab))
    }
  }

  /// The tabs to hide when the bar is too narrow, in the order in which they are hidden.
  private static let tabHidingOrder: [Tab] = [
    .rules, .message, .ladder, .timeline, .start, .viewChange, .quorums, .diagram, .compare,
  ]

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    for title in tabTitleRegions(region) { buffer.put(title.spans, at: title.region.origin) }
  }

  /// Lays out the tab titles; if some are hidden, a final `more` item links to the next hidden tab.
  func tabTitleRegions(_ region: Region) -> [(tab: Tab, spans: [Span], region: Region)] {
    guard region.rows > 0 else { return [] }
    // List the Compare tab only while it is open or the scenario compares protocols. Its shortcut
    // key works even when it is not listed.
    let listedTabs: [Tab] = Tab.allCases.filter {
      $0 != .compare || scene.tab == .compare || scene.comparesProtocols
    }
    let moreLabel: Span = Span(" more" + text(glyphs.ellipsis), .muted)
    var titles: [(tab: Tab, spans: [Span])] = listedTabs.map { ($0, titleSpans(of: $0)) }
    var width: Int = titles.reduce(0) { $0 + $1.spans.columns }
    var hiddenTabs: [Tab] = []
    for tab in Self.tabHidingOrder where listedTabs.contains(tab) && tab != scene.tab {
      guard width + (hiddenTabs.isEmpty ? 0 : moreLabel.columns) > region.columns else { break }
      hiddenTabs.append(tab)
      width -= titleSpans(of: tab).columns
    }
    titles.removeAll { hiddenTabs.contains($0.tab) }
    if let nextHiddenTab = (listedTabs.drop { $0 != scene.tab } + listedTabs).first(
      where: hiddenTabs.contains)
    {
      titles.append((nextHiddenTab, [moreLabel]))
    }
    var x: Int = region.x
    return titles.map { tab, spans in
      defer { x += spans.columns }
      return (tab, spans, Region(x: x, y: region.y, columns: spans.columns, rows: 1))
    }
  }

  private func titleSpans(of tab: Tab) -> [Span] {
    guard tab != scene.tab else {
      return [Span(" \(tab.title) ", Style(.plain, [.reverse, .bold]))]
    }
    // Highlight the tab's shortcut letter only if the user has not rebound that key.
    let keyOpensTab: Bool = scene.keys.action(for: .character(tab.shortcutKey)) == .showTab(tab)
    let keySpan: Span = Span(String(tab.shortcutKey), keyOpensTab ? Style(.key, .bold) : .label)
    guard tab.title.first == tab.shortcutKey else {
      return [Span(" \(tab.title) (", .label), keySpan, Span(") ", .label)]
    }
    return [" ", keySpan, Span(String(tab.title.dropFirst()), .label), " "]
  }
}
