internal import Cells
internal import PBFT

/// The regions of the screen, shared by drawing and hit testing so that the two cannot disagree.
struct ScreenLayout {
  /// The tab bar; it has no rows where there is no room for it.
  let tabBar: Region
  let header, body, timeline, footer: Region

  init(_ size: Size) {
    let (top, underHeader) = Region(size: size).split(top: 1)
    let (names, below) = underHeader.split(top: size.rows >= 22 ? 1 : 0)
    tabBar = names
    let (bottom, middle) = below.split(bottom: 1)
    let (line, rest) = middle.split(bottom: 1)
    (header, body, timeline, footer) = (top, rest, line, bottom)
  }
}

/// Something on the screen that can be clicked.
enum ClickTarget: Hashable, Sendable {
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
  func frameParts(_ layout: ScreenLayout, of shown: Scene) -> [ScreenPart] {
    [
      ScreenPart("header", layout.header) { shown.drawHeader(&$0, layout.header) },
      ScreenPart(
        "pages", layout.tabBar,
        click: { scene, position in
          scene.tabTitleRegions(layout.tabBar).first { $0.region.contains(position) }
            .map { .action(.page($0.page)) }
        }
      ) { drawTabBar(&$0, layout.tabBar) },
      ScreenPart(
        "timeline", layout.timeline,
        click: { scene, position in
          let bar = scene.timelineRowLayout(layout.timeline).bar
          return bar.contains(position)
            ? .moment(scene.timelineBar(bar).step(at: position.x - bar.x)) : nil
        }
      ) { drawTimeline(&$0, layout.timeline) },
      ScreenPart(
        "footer", layout.footer,
        click: { scene, position in
          scene.hintPlaces(layout.footer).first { $0.region.contains(position) }
            .map { .action($0.action) }
        }
      ) { drawFooter(&$0, layout.footer) },
    ]
  }
}
