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

  init(_ scene: Scene) {
    let region: Region = scene.bodyRegion
    var remainingRegion: Region = region
    func takeBottomRows(_ rows: Int) -> Region {
      let (bottom, remainder): (Region, Region) = remainingRegion.split(bottom: rows)
      remainingRegion = remainder
      return bottom
    }
    let isTall: Bool = region.rows >= 25
    let isCramped: Bool = region.rows < 19 || scene.display.isBigMode || scene.display.isZoomed
    panel = takeBottomRows(scene.panelRowCount)
    nextEvent = takeBottomRows(scene.showsNextEvent ? 1 : 0)
    commentary = takeBottomRows(scene.commentaryRowCount)
    watchExpressions = takeBottomRows(
      min(scene.history.watchExpressions.count, isCramped ? 1 : isTall ? .max : 2))
    tabArea = remainingRegion
    overlap = takeBottomRows(scene.pointedOverlap?.lines(width: region.columns - 2).count ?? 0)
    let listRows: Int = region.rows >= 39 ? 3 : isTall ? 2 : 1
    inFlightList = takeBottomRows(scene.showsInFlightList ? listRows : 0)
    tabContent = remainingRegion
  }
}

extension Scene {
  /// The body of the screen at its current size, or at the minimum size if that is not known yet.
  var bodyRegion: Region {
    ScreenLayout(display.size.isEmpty ? minimumScreenSize : display.size).body
  }

  /// The rows of the text below the picture, unless it needs more.
  var usualTextRows: Int { bodyRegion.rows < 15 || display.isZoomed ? 2 : 3 }

  /// The rows for the events and notices above a task, a question or the tour.
  var rowsAboveInstruction: Int { bodyRegion.rows < 15 ? 1 : 2 }

  fileprivate var panelRowCount: Int {
    guard let openOutcome else { return mainText == .events ? 0 : lessonPanel?.rowCount ?? 0 }
    let caption: OutcomeCaption = OutcomeCaption(scene: self, outcome: openOutcome.shown)
    return max(caption.rowCount(columns: bodyRegion.columns), usualTextRows)
  }

  /// The next event could give away the answer to a question.
  fileprivate var showsNextEvent: Bool {
    display.showsDetails && !hasOpenQuestion && !omitsDetails && mainText != .outcome
  }

  fileprivate var commentaryRowCount: Int {
    let commentary: CommentaryDrawing = CommentaryDrawing(scene: self)
    switch mainText {
    case .outcome: return 0
    case .stop: return omitsDetails ? 0 : min(commentary.noteRowCount(bodyRegion.columns), 2)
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
    return tab == .viewChange || tab == .quorums || tab == .cluster && lacksRowForLegend
  }

  fileprivate var showsInFlightList: Bool {
    guard !omitsDetails else { return false }
    let isListOpen: Bool = cursor.focus == .messages || cursor.hasOpenedMessageList && !isInLesson
    // The Network tab and the zoomed Cluster tab draw the selected message themselves.
    let drawsSelectedMessage: Bool = tab == .network || tab == .cluster && display.isZoomed
    if isListOpen, !drawsSelectedMessage { return true }
    guard !display.isBigMode, !display.isZoomed else { return false }
    let pointsAtMessage: Bool = tab != .network && !pointedItems.messageIDs.isEmpty
    return display.showsDetails || tab == .ladder || pointsAtMessage
  }
}
