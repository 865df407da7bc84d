internal import Cells
internal import PBFT
internal import Simulation

/// The regions of the screen, shared by drawing and hit testing so that the two cannot disagree.
struct ScreenLayout {
  /// The region of the tab bar, which is empty on screens with fewer than 22 rows.
  let tabBar: Region
  let header, body, timeline, footer: Region

  init(_ size: Size) {
    let (headerRow, underHeader) = Region(size: size).split(top: 1)
    let (tabRow, belowTabBar) = underHeader.split(top: size.rows >= 22 ? 1 : 0)
    tabBar = tabRow
    let (footerRow, aboveFooter) = belowTabBar.split(bottom: 1)
    let (timelineRow, bodyRegion) = aboveFooter.split(bottom: 1)
    (header, body, timeline, footer) = (headerRow, bodyRegion, timelineRow, footerRow)
  }
}

/// Something on the screen that can be clicked.
enum ClickTarget: Hashable, Sendable {
  case replica(ReplicaID)
  case client(ClientID)
  /// A message in flight, by its ID.
  case message(Int)
  case action(Action)
  /// A selectable item inside a tab.
  ///
  /// The associated action selects the item.
  case selectableItem(Action)
  /// A sequence number in one replica's log or card.
  case sequence(SequenceNumber, at: ReplicaID)
  /// A step on the timeline of the current branch.
  case timelineStep(Int)
  /// The open window, which handles its own clicks.
  case window
  /// The cell that shows one phase of a sequence number at a replica.
  ///
  /// Clicking it explains why the replica has or has not reached that phase.
  case phaseCell(ReplicaID, PhaseGridCell)
}

/// The layout of the screen between the tab bar and the timeline.
///
/// A hidden region has a height of zero.
struct BodyLayout {
  /// The regions below the tab's content, from the bottom up: lesson text, next event, description
  /// of the last event, and watch expressions.
  let lesson, nextEvent, commentary, watchExpressions: Region
  /// The region in which the current tab is drawn.
  ///
  /// An open window may cover it.
  let tabArea: Region
  /// The bottom rows of `tabArea` that list the messages in flight; empty if the list is not shown.
  let inFlightList: Region
  /// The part of `tabArea` above the list of messages in flight.
  let tabContent: Region
  /// The picture of two quorums that a lesson points at, in the bottom rows of `tabArea`.
  let overlap: Region

  /// Lays out the regions for the screen's current size, or for the minimum size if the current
  /// size is not known yet.
  init(_ scene: Scene) {
    let region: Region = ScreenLayout(
      scene.display.size.isEmpty ? minimumScreenSize : scene.display.size
    )
    .body
    var remainingRegion: Region = region
    func takeBottomRows(_ rows: Int) -> Region {
      let (bottom, remainder): (Region, Region) = remainingRegion.split(bottom: rows)
      remainingRegion = remainder
      return bottom
    }
    let (isTall, isShort): (Bool, Bool) = (region.rows >= 25, region.rows < 19)
    let hasOpenQuestion: Bool = scene.activeQuestion?.isRevealed == false
    let isBigModeOrZoomed: Bool = scene.display.isBigMode || scene.display.isZoomed
    lesson = takeBottomRows(
      LessonDrawing(scene: scene).lessonPanelHeight(
        region.columns, narrationLimit: isTall ? 4 : region.rows >= 17 ? 3 : 2,
        totalLimit: region.rows / 3))
    // Hide the next event during a quiz question, because it could give away the answer.
    nextEvent = takeBottomRows(
      scene.display.showsDetails && !hasOpenQuestion && !scene.omitsDetails ? 1 : 0)
    let hasLesson: Bool = lesson.rows > 0
    let needsRoomForCards: Bool =
      !isTall && (lesson.rows > 3 || scene.showsValues || lesson.rows == 3 && scene.tab == .cluster)
    let minCommentaryRows: Int =
      hasOpenQuestion || scene.display.isZoomed || isShort && hasLesson || needsRoomForCards
        || region.rows < 15 ? 2 : 3
    // Without details, only notices are shown, in the rows that a question does not need.
    commentary = takeBottomRows(
      scene.omitsDetails
        ? max(5 - lesson.rows, 1)
        : max(
          minCommentaryRows,
          2
            + min(
              CommentaryDrawing(scene: scene).violationAndNoteRowCount(region.columns),
              isTall ? 4 : isShort ? 1 : 3
            )))
    watchExpressions = takeBottomRows(
      min(
        scene.history.watchExpressions.count, isShort || isBigModeOrZoomed ? 1 : isTall ? .max : 2))
    tabArea = remainingRegion
    overlap = takeBottomRows(scene.pointedOverlap?.lines(width: region.columns - 2).count ?? 0)
    let isListOpen: Bool =
      scene.cursor.focus == .messages || scene.cursor.hasOpenedMessageList && !scene.isInLesson
    let normallyShowsMessageList: Bool =
      scene.display.showsDetails || scene.tab == .ladder
      || scene.tab != .network
        && (isListOpen || !scene.pointedItems.messageIDs.isEmpty)
    // The Network tab and the zoomed Cluster tab draw the selected message themselves. Other tabs
    // need the list of messages in flight to show it.
    let selectedMessageNeedsList: Bool =
      isListOpen && scene.tab != .network
      && !(scene.tab == .cluster && scene.display.isZoomed)
    inFlightList = takeBottomRows(
      !normallyShowsMessageList || scene.omitsDetails
        || isBigModeOrZoomed && !selectedMessageNeedsList
        ? 0 : region.rows >= 39 ? 3 : isTall ? 2 : 1
    )
    self.tabContent = remainingRegion
  }

  /// Gives a window some rows of the commentary, which keeps at least one.
  func regionsOfWindowAndCommentary(extraWindowRows: Int) -> (window: Region, commentary: Region) {
    let rows: Int =
      watchExpressions.rows > 0 ? 0 : max(min(extraWindowRows, commentary.rows - 1), 0)
    return (
      Region(x: tabArea.x, y: tabArea.y, columns: tabArea.columns, rows: tabArea.rows + rows),
      commentary.inset(top: rows)
    )
  }
}
