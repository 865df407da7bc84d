internal import Cells
internal import PBFT

/// The row with the titles of the main tabs, that of the current tab, and a way to the others.
struct TabBarDrawing: ClickableDrawing {
  let scene: Scene

  static let mainTabs: [Tab] = [.cluster, .viewChange, .quorums, .network, .start]

  func target(at position: Position, _ region: Region) -> ClickTarget? {
    items(in: region).first { $0.region.contains(position) }.map { .action($0.action) }
  }

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    for item in items(in: region) { buffer.put(item.spans, at: item.region.origin) }
  }

  private var moreLabel: [Span] {
    let more: String = "more" + text(glyphs.ellipsis)
    let withKey: [Span] = scene.keyHints([(.listOtherTabs, more)])
    return [" "] + (withKey.isEmpty ? [Span(more, .muted)] : withKey)
  }

  /// Returns the tabs in a bar of this width; a narrow one leaves out the last main tabs.
  func listedTabs(width: Int) -> [Tab] {
    var tabs: [Tab] = (Self.mainTabs + [scene.tab]).uniqued()
    while tabs.flatMap(titleSpans).columns + moreLabel.columns > width,
      let index = tabs.lastIndex(where: { $0 != scene.tab })
    {
      tabs.remove(at: index)
    }
    return tabs
  }

  func items(in region: Region) -> [(action: Action, spans: [Span], region: Region)] {
    guard region.rows > 0 else { return [] }
    let titles: [(action: Action, spans: [Span])] =
      listedTabs(width: region.columns).map { (.showTab($0), titleSpans(of: $0)) }
      + [(.listOtherTabs, moreLabel)]
    var x: Int = region.x
    return titles.map { action, spans in
      defer { x += spans.columns }
      return (action, spans, Region(x: x, y: region.y, columns: spans.columns, rows: 1))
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
