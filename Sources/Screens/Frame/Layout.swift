internal import Cells
internal import PBFT

/// Where the parts of a screen are: for drawing and for clicking alike, so that they cannot disagree.
struct Layout {
  /// The names of the pages; without rows where there is no room for them.
  let pages: Region
  let header, body, timeline, footer: Region

  init(_ size: Size) {
    let (top, underHeader) = Region(size: size).split(top: 1)
    let (names, below) = underHeader.split(top: size.rows >= 22 ? 1 : 0)
    pages = names
    let (bottom, middle) = below.split(bottom: 1)
    let (line, rest) = middle.split(bottom: 1)
    (header, body, timeline, footer) = (top, rest, line, bottom)
  }
}

/// What can be clicked.
enum Target: Hashable, Sendable {
  case replica(ReplicaID)
  /// The number of a message on its way.
  case message(Int)
  case action(Action)
  /// A step of the present line.
  case moment(Int)
  /// A line of a window, which it is then chosen in.
  case line(Overlay)
  /// What a number has reached at a replica, and why.
  case why(ReplicaID, WhyCell)
}

extension Scene {
  /// What stands around every page.
  func frameParts(_ layout: Layout, of shown: Scene) -> [PicturePart] {
    [
      PicturePart("header", layout.header) { shown.drawHeader(&$0, layout.header) },
      PicturePart(
        "pages", layout.pages,
        click: { scene, position in
          scene.pageNamePlaces(layout.pages).first { $0.region.contains(position) }
            .map { .action(.page($0.page)) }
        }
      ) { drawPageBar(&$0, layout.pages) },
      PicturePart(
        "timeline", layout.timeline,
        click: { scene, position in
          let bar = scene.timelinePlaces(layout.timeline).bar
          return bar.contains(position)
            ? .moment(scene.timelineBar(bar).step(at: position.x - bar.x)) : nil
        }
      ) { drawTimeline(&$0, layout.timeline) },
      PicturePart(
        "footer", layout.footer,
        click: { scene, position in
          scene.hintPlaces(layout.footer).first { $0.region.contains(position) }
            .map { .action($0.action) }
        }
      ) { drawFooter(&$0, layout.footer) },
    ]
  }
}
