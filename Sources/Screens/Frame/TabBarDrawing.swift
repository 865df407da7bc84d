internal import Cells

/// The row with the titles of the tabs.
struct TabBarDrawing: ClickableDrawing {
  let scene: Scene

  func target(at position: Position, _ region: Region) -> ClickTarget? {
    tabTitleRegions(region).first { $0.region.contains(position) }.map {
      .action(.showTab($0.page))
    }
  }

  /// The tabs to hide when the bar is too narrow, in the order in which they are hidden.
  private static let dispensable: [Tab] = [
    .rules, .message, .ladder, .timeline, .start, .viewChange, .quorums, .diagram, .compare,
  ]

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    for name in tabTitleRegions(region) { buffer.put(name.spans, at: name.region.origin) }
  }

  /// Lays out the tab titles; if some are hidden, a final `more` item links to the next hidden tab.
  func tabTitleRegions(_ region: Region) -> [(page: Tab, spans: [Span], region: Region)] {
    guard region.rows > 0 else { return [] }
    // The Compare tab is listed only while it is open or the scenario compares protocols; its key
    // always works.
    let all: [Tab] = Tab.allCases.filter {
      $0 != .compare || scene.tab == .compare || scene.comparesProtocols
    }
    let more: Span = Span(" more" + text(glyphs.ellipsis), .quiet)
    var width: Int = all.reduce(0) { $0 + name(of: $1).columns }
    var hidden: [Tab] = []
    for page in Self.dispensable where all.contains(page) && page != scene.tab {
      guard width + (hidden.isEmpty ? 0 : more.columns) > region.columns else { break }
      hidden.append(page)
      width -= name(of: page).columns
    }
    var names: [(page: Tab, spans: [Span])] = all.filter { !hidden.contains($0) }.map {
      ($0, name(of: $0))
    }
    if let next = (all.drop { $0 != scene.tab } + all).first(where: hidden.contains) {
      names.append((next, [more]))
    }
    var x: Int = region.x
    return names.map { page, spans in
      defer { x += spans.columns }
      return (page, spans, Region(x: x, y: region.y, columns: spans.columns, rows: 1))
    }
  }

  private func name(of page: Tab) -> [Span] {
    guard page != scene.tab else {
      return [Span(" \(page.title) ", Style(.plain, [.reverse, .bold]))]
    }
    // Highlight the tab's shortcut letter only if the user has not rebound that key.
    let isKey: Bool = scene.keys.action(for: .character(page.letter)) == .showTab(page)
    let key: Span = Span(String(page.letter), isKey ? Style(.key, .bold) : .label)
    guard page.title.first == page.letter else {
      return [Span(" \(page.title) (", .label), key, Span(") ", .label)]
    }
    return [" ", key, Span(String(page.title.dropFirst()), .label), " "]
  }
}
