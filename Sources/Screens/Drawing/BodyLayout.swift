internal import Cells
internal import PBFT
internal import Simulation

/// The layout of the screen between the tab bar and the timeline.
///
/// A hidden region has a height of zero.
struct BodyLayout {
  /// The most rows of prose outside lessons, and of a stop without a question or a task.
  static let maxProseRows: Int = 4

  /// The regions below the tab's content, from the bottom up: a lesson's text or an outcome, the
  /// next event, the description of the last event, and watch expressions.
  let panel, nextEvent, commentary, watchExpressions: Region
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
  /// The rows below `tabArea` for ``PointedWords``.
  let pointedWords: Region

  /// `extraTextRows` are those that a notice needs beyond the usual text; see ``TextArea``.
  init(_ scene: Scene, extraTextRows: Int = 0) {
    let region: Region = scene.bodyRegion
    var remainingRegion: Region = region
    func takeBottomRows(_ rows: Int) -> Region {
      let (bottom, remainder): (Region, Region) = remainingRegion.split(bottom: rows)
      remainingRegion = remainder
      return bottom
    }
    let isTall: Bool = region.rows >= 25
    let isCramped: Bool = region.rows < 19 || scene.display.isBigMode || scene.display.isZoomed
    let isNoticeAbove: Bool = scene.mainText == .instruction
    panel = takeBottomRows(scene.panelRowCount + (isNoticeAbove ? 0 : extraTextRows))
    nextEvent = takeBottomRows(scene.showsNextEvent ? 1 : 0)
    commentary = takeBottomRows(scene.commentaryRowCount + (isNoticeAbove ? extraTextRows : 0))
    watchExpressions = takeBottomRows(
      min(scene.history.watchExpressions.count, isCramped ? 1 : isTall ? .max : 2))
    pointedWords = takeBottomRows(scene.pointedLines(width: region.columns - 2).count)
    tabArea = remainingRegion
    overlap = takeBottomRows(scene.overlapRowCount(in: remainingRegion))
    let listRows: Int = region.rows >= 39 ? 3 : isTall ? 2 : 1
    inFlightList = takeBottomRows(scene.showsInFlightList ? listRows : 0)
    tabContent = remainingRegion
  }
}

extension Scene {
  var bodyRegion: Region { ScreenLayout(self).body }

  /// The rows of the text below the picture, unless it needs more.
  ///
  /// A stop keeps the four rows of a question if it can, so that its picture does not move.
  var usualTextRows: Int {
    if followsScript, bodyRegion.rows > 20 { return BodyLayout.maxProseRows }
    return bodyRegion.rows < 15 || display.isZoomed ? 2 : 3
  }

  /// The rows for the events and notices above a task, a question or the tour.
  var rowsAboveInstruction: Int { bodyRegion.rows < 15 ? 1 : 2 }

  var panelRowCount: Int {
    // A picture without a caption also gets the caption's rows.
    if stopPicture != nil, lessonPanel?.lines.isEmpty ?? true { return 0 }
    guard let openOutcome else { return mainText == .events ? 0 : lessonPanel?.rowCount ?? 0 }
    let caption: OutcomeCaption = OutcomeCaption(scene: self, outcome: openOutcome.shown)
    return max(caption.rowCount(columns: bodyRegion.columns), usualTextRows)
  }

  /// Below the logs alone, two quorums get blank rows that keep them apart from the caption.
  fileprivate func overlapRowCount(in area: Region) -> Int {
    guard let rows = pointedOverlap?.lines(width: area.columns - 2).count else { return 0 }
    guard tab == .cluster, !pointedItems.includesArrow else { return rows }
    return rows + min(max(area.rows - rows - totalReplicaCount - 3, 0) / 2, 3)
  }

  /// The next event could give away the answer to a question.
  fileprivate var showsNextEvent: Bool {
    display.showsDetails && mayShow.answers && !omitsDetails && mainText != .outcome
  }

  fileprivate var commentaryRowCount: Int {
    let commentary: CommentaryDrawing = CommentaryDrawing(scene: self)
    switch mainText {
    case .outcome: return 0
    case .stop where omitsDetails && !commentary.hasNoteOfScreen: return 0
    case .stop: return min(commentary.noteRowCount(bodyRegion.columns), 2)
    case .instruction: return rowsAboveInstruction
    case .events:
      // Between two stops, the events take the rows of the lesson's text, so that nothing moves.
      let usualRows: Int = lessonPanel?.usualRowCount ?? (needsTextRow ? 2 : usualTextRows)
      let rows: Int = max(usualRows, 2 + commentary.noteRowCount(bodyRegion.columns))
      return min(rows, BodyLayout.maxProseRows - (showsNextEvent ? 1 : 0))
    }
  }

  /// Whether the tab needs one of the events' rows, for its own sentences or the legend of its logs.
  private var needsTextRow: Bool {
    let lacksRowForLegend: Bool = bodyRegion.rows - usualTextRows == totalReplicaCount + 1
    return tab == .viewChange || tab == .quorums
      || tab == .cluster && lacksRowForLegend && !display.isBigMode
  }

  fileprivate var showsInFlightList: Bool {
    guard !omitsDetails else { return false }
    let isListOpen: Bool = cursor.focus == .messages || cursor.hasOpenedMessageList && !isInLesson
    // The Network tab draws the selected or highlighted message itself.
    if tab != .network, isListOpen || !pointedItems.messageIDs.isEmpty { return true }
    guard !display.isBigMode, !display.isZoomed else { return false }
    return display.showsDetails || tab == .ladder && !followsScript
  }
}
