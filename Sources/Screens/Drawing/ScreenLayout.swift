internal import Cells
internal import PBFT
internal import Simulation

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
  /// Something that a tab selects with an action of its own.
  case item(Action)
  /// A line of a menu; the first click chooses it, and the second applies it.
  case menuLine(Overlay)
  /// A line of the actions menu.
  case menuAction(Action)
  /// A step of the present line.
  case moment(Int)
  /// A line of a window, which it is then chosen in.
  case line(Overlay)
  /// What a number has reached at a replica, and why.
  case why(ReplicaID, WhyCell)
}

extension Scene {
  /// The parts that surround every tab: header, tab bar, timeline and footer.
  func frameParts(_ layout: ScreenLayout, of shown: Scene) -> [ScreenPart] {
    [
      ScreenPart("header", layout.header) { shown.drawHeader(&$0, layout.header) },
      ScreenPart(
        "pages", layout.tabBar,
        click: { scene, position in
          scene.tabTitleRegions(layout.tabBar).first { $0.region.contains(position) }
            .map { .action(.showTab($0.page)) }
        }
      ) { [self] in drawTabBar(&$0, layout.tabBar) },
      ScreenPart(
        "timeline", layout.timeline,
        click: { scene, position in
          let bar = scene.timelineRowLayout(layout.timeline).bar
          return bar.contains(position)
            ? .moment(scene.timelineBar(bar).step(at: position.x - bar.x)) : nil
        }
      ) { [self] in drawTimeline(&$0, layout.timeline) },
      ScreenPart(
        "footer", layout.footer,
        click: { scene, position in
          scene.hintPlaces(layout.footer).first { $0.region.contains(position) }
            .map { .action($0.action) }
        }
      ) { [self] in drawFooter(&$0, layout.footer) },
    ]
  }
}

/// The regions between the tab bar and the timeline; a part that is not shown has no rows.
struct BodyLayout {
  /// From the bottom up.
  let lesson, next, commentary, watched: Region
  /// What is left for the tab, and what a window may cover.
  let above: Region
  /// The last rows of `above`, on the tabs that list the messages in flight.
  let inFlight: Region
  /// `above` without that list.
  let rest: Region
}

extension Scene {
  /// The division of the screen at its current size, or at the smallest size if that is not known yet.
  var currentBodyLayout: BodyLayout {
    bodyLayout(ScreenLayout(model.size.isEmpty ? leastSize : model.size).body)
  }

  func bodyLayout(_ region: Region) -> BodyLayout {
    var rest: Region = region
    func take(_ rows: Int) -> Region {
      let (bottom, others): (Region, Region) = rest.split(bottom: rows)
      rest = others
      return bottom
    }
    let (isTall, isShort): (Bool, Bool) = (region.rows >= 25, region.rows < 19)
    let isAsking: Bool = model.activeQuestion?.isRevealed == false
    let isReduced: Bool = model.isBig || model.isZoomed
    let lesson: Region = take(
      lessonRows(
        region.columns, atMost: isTall ? 4 : region.rows >= 17 ? 3 : 2, inAll: region.rows / 3))
    // The next event could give away the answer to a question.
    let next: Region = take(model.showsDetails && !isAsking ? 1 : 0)
    let usual: Int =
      isAsking || model.isZoomed || isShort && lesson.rows > 0 || region.rows < 15 ? 2 : 3
    let commentary: Region = take(
      max(usual, 2 + min(remarkRows(region.columns), isTall ? 4 : isShort ? 1 : 3)))
    let watched: Region = take(
      min(model.history.watched.count, isShort || isReduced ? 1 : isTall ? .max : 2))
    let above: Region = rest
    let listsMessages: Bool =
      model.showsDetails || model.tab == .ladder
      || model.tab != .network && (model.focus == .messages || !pointedMessages.isEmpty)
    // The zoomed Cluster tab is itself a list of the messages, and the Network tab labels them.
    let showsSelectedCopy: Bool =
      model.focus == .messages && model.tab != .network
      && !(model.tab == .cluster && model.isZoomed)
    let inFlight: Region = take(
      !listsMessages || isReduced && !showsSelectedCopy ? 0 : region.rows >= 39 ? 3 : isTall ? 2 : 1
    )
    return BodyLayout(
      lesson: lesson, next: next, commentary: commentary, watched: watched, above: above,
      inFlight: inFlight, rest: rest)
  }
}
