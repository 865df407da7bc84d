internal import Cells

/// Divides the rows below the picture between the main text and a notice.
///
/// A notice never displaces a caption or a task. Among events it takes the waiting line's place,
/// and above a task that of the events. Below a caption it takes a free row, and then that of the
/// time bar. Only a notice that needs more takes rows from the picture.
struct TextArea: Drawing {
  let scene: Scene
  /// The layout that leaves room for the notice.
  let body: BodyLayout
  private let commentary: CommentaryDrawing
  /// The region of a lesson's panel or of an outcome.
  private var panelRegion: Region
  private var commentaryRegion: Region
  private let hasNotice: Bool
  private(set) var coversTimeline: Bool = false

  init(_ scene: Scene, _ commentary: CommentaryDrawing, timeline: Region) {
    self.scene = scene
    self.commentary = commentary
    let columns = scene.bodyRegion.columns
    let wantedRows = scene.mainText == .events ? 0 : commentary.noticeRowCount(columns - 2)
    let noticeRows = min(wantedRows, BodyLayout.maxProseRows)
    hasNotice = noticeRows > 0
    let isBelowCaption = hasNotice && scene.mainText != .instruction
    var missingRows = noticeRows - scene.rowsAboveInstruction
    if isBelowCaption {
      missingRows = Self.captionRowCount(scene) + noticeRows - scene.panelRowCount
      coversTimeline = missingRows > 0
      missingRows -= timeline.rows
    }
    body = BodyLayout(scene, extraTextRows: max(missingRows, 0))
    panelRegion = body.panel
    commentaryRegion = body.commentary
    guard isBelowCaption else { return }
    let rows = panelRegion.rows + (coversTimeline ? timeline.rows : 0)
    let area = Region(x: panelRegion.x, y: panelRegion.y, columns: columns, rows: rows)
    (panelRegion, commentaryRegion) = area.split(top: Self.captionRowCount(scene))
  }

  private static func captionRowCount(_ scene: Scene) -> Int {
    guard let outcome = scene.openOutcome else { return scene.lessonPanel?.lines.count ?? 0 }
    return OutcomeCaption(scene: scene, outcome: outcome.shown)
      .rowCount(columns: scene.bodyRegion.columns)
  }

  var parts: [ScreenPart] {
    commentary.parts(in: commentaryRegion, nextEventRegion: body.nextEvent)
      + (scene.showsTitle ? [] : [panelPart])
  }

  /// A notice is the latest text, so the panel is not bold beside it.
  private var panelPart: ScreenPart {
    guard let outcome = scene.openOutcome else {
      return ScreenPart("lesson", panelRegion) {
        LessonDrawing(scene: scene).drawPanel(&$0, panelRegion, isBold: !hasNotice)
      }
    }
    return ScreenPart("outcome", panelRegion, hitTest: { _ in .action(.listTurningPoints) }) {
      OutcomeCaption(scene: scene, outcome: outcome.shown).draw(
        &$0, panelRegion, isBold: !hasNotice)
    }
  }
}
