internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// A line of the page View change.
struct ViewChangeLine {
  var spans: [Span]
  /// The row that it belongs to; the first line of a row is where it is chosen.
  var item: ViewChangeItem?
  var isFirst = true
  /// What a click on some of its columns does, counted from its beginning.
  var links: [(columns: Range<Int>, action: ViewChangeAction)] = []

  init(_ spans: [Span], _ item: ViewChangeItem? = nil, isFirst: Bool = true) {
    (self.spans, self.item, self.isFirst) = (spans, item, isFirst)
  }

  static let blank = ViewChangeLine([])

  /// Wraps text into indented lines that continue the lines of an item, if there is one.
  static func wrapping(
    _ spans: [Span], width: Int, indent: Int = 0, under item: ViewChangeItem? = nil
  ) -> [ViewChangeLine] {
    spans.wrapped(width: max(width - indent, 10)).map {
      ViewChangeLine([Span("".left(indent))] + $0, item, isFirst: false)
    }
  }
}

/// A part of the page in several lengths, the longest first.
struct ViewChangeSection {
  let lengths: [[ViewChangeLine]]
  /// How much is missed at each length: less means that it gets its room first.
  let losses: [Int]
  var length: Int
  var lines: [ViewChangeLine] { lengths[length] }

  /// It begins with the shortest.
  init(_ lengths: [[ViewChangeLine]], losses: [Int]) {
    precondition(!lengths.isEmpty && losses.count >= lengths.count, "a loss for each length")
    (self.lengths, self.losses) = (lengths, losses)
    length = lengths.count - 1
  }
}

/// The regions of the View change tab, shared by drawing and hit testing.
struct ViewChangeLayout {
  let heading: Region
  let list: ListViewport
  let headingLines, lines: [ViewChangeLine]
}

/// How one view comes about.
extension Scene {
  private var past: ArraySlice<TraceEvent> { model.viewChange.memory.past(of: model.history) }

  var viewsAskedFor: (all: [View], latest: View?) { ViewChangeRecord.views(in: past) }

  /// The chosen view, as long as anybody has asked for it; otherwise the one that was begun last.
  var shownView: View? {
    let views = viewsAskedFor
    return model.viewChange.view.flatMap { views.all.contains($0) ? $0 : nil } ?? views.latest
  }

  /// The presenter for the view that is shown, or for the one that would come next.
  var viewChangePresenter: ViewChangePresenter {
    let past = past
    let view = shownView
    let coming = world.pbftReplicas.map(\.view).max() ?? View(0)
    let story = ViewChangeRecord(of: view ?? coming.next, past, in: world)
    let then = ViewChangeRecord(of: view ?? coming.next, past, in: before)
    return ViewChangePresenter(
      self, story: story, then: then, views: viewsAskedFor.all, hasBegun: view != nil)
  }

  /// The rows that can be chosen, from the top down.
  var viewChangeItems: [ViewChangeItem] {
    let size = model.size == .zero ? Size(columns: 80, rows: 24) : model.size
    return viewChangeLayout(bodyLayout(ScreenLayout(size).body).above).lines.compactMap {
      $0.isFirst ? $0.item : nil
    }
  }

  func viewChangeLayout(_ region: Region) -> ViewChangeLayout {
    let telling = viewChangePresenter
    let inside = region.inset(left: 1, right: 1)
    let headingLines = telling.heading(inside.columns)
    let (heading, list) = inside.split(top: min(headingLines.count, max(inside.rows - 4, 1)))
    let sections = telling.sections(inside.columns - 1).fitted(to: list.rows)
    let lines = sections.flatMap(\.lines)
    // The chosen row is seen to its end, and as much of what is above it as there is room for.
    var centre: Int = 0
    if let item = model.viewChange.item,
      let start = lines.firstIndex(where: { $0.item == item }),
      let end = lines.lastIndex(where: { $0.item == item })
    {
      centre = (start + min(end, start + list.rows - 1)) / 2
    }
    return ViewChangeLayout(
      heading: heading, list: ListViewport(list, count: lines.count, centring: centre),
      headingLines: headingLines, lines: lines)
  }

  func drawViewChangeTab(_ buffer: inout CellBuffer, _ region: Region) {
    let places = viewChangeLayout(region)
    put(&buffer, places.headingLines.map(\.spans), in: places.heading)
    let list: ListViewport = places.list
    put(&buffer, places.lines[list.visibleIndices].map(\.spans), in: list.region)
    for index in list.visibleIndices where places.lines[index].isFirst {
      guard let item = places.lines[index].item, item == model.viewChange.item else { continue }
      markChosen(&buffer, list.row(of: index).inset(right: 1))
    }
    drawMore(&buffer, list.region.inset(right: 1), from: list.first, of: list.count)
  }

  /// Where the page tells what has become of a copy; nil where that is not seen.
  func viewChangePlace(ofCopy id: Int, _ region: Region) -> Region? {
    let places = viewChangeLayout(region)
    let list: Region = places.list.region
    for (row, line) in places.lines[places.list.visibleIndices].enumerated() {
      for link in line.links {
        if case .choose(.copy(id)) = link.action {
          return Region(
            x: list.x + link.columns.lowerBound, y: list.y + row, columns: link.columns.count,
            rows: 1)
        }
      }
    }
    return nil
  }

  /// What can be clicked there.
  func viewChangeTarget(at position: Position, _ region: Region) -> ClickTarget? {
    let places = viewChangeLayout(region)
    let heading: ListViewport = ListViewport(
      places.heading, count: places.headingLines.count, offset: 0)
    let line: ViewChangeLine? =
      heading.index(at: position).map { places.headingLines[$0] }
      ?? places.list.index(at: position).map { places.lines[$0] }
    guard let line else { return nil }
    let x: Int = position.x - places.heading.x
    if let link = line.links.first(where: { $0.columns.contains(x) }) {
      return .action(.onTab(link.action))
    }
    return line.item.map { .action(.onTab(ViewChangeAction.choose($0))) }
  }
}

extension [ViewChangeSection] {
  /// Each section as long as there is room for: what is missed most gets the room first.
  func fitted(to rows: Int) -> [ViewChangeSection] {
    var sections = self
    var room = rows - sections.reduce(0) { $0 + $1.lines.count }
    while true {
      var best: (place: Int, length: Int, gain: Int)?
      for (place, section) in sections.enumerated() {
        for length in 0..<section.length {
          let cost = section.lengths[length].count - section.lines.count
          let worth = section.losses[section.length] - section.losses[length]
          // For each row, in hundredths; what takes no room comes first.
          let gain = cost > 0 ? worth * 100 / cost : worth * 10_000
          if cost <= room, gain > best?.gain ?? 0 { best = (place, length, gain) }
        }
      }
      guard let best else { return sections }
      room += sections[best.place].lines.count
      sections[best.place].length = best.length
      room -= sections[best.place].lines.count
    }
  }
}
