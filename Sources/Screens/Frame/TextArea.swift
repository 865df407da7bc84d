internal import Cells

/// Divides the rows below the picture between the main text and a notice.
///
/// A notice never moves the picture. It takes the waiting line's place, or the last rows of an
/// outcome. Below a lesson's stop it takes a free row, or else that of the time bar.
struct TextArea: Drawing {
  let scene: Scene
  private let commentary: CommentaryDrawing
  private let nextEventRegion: Region
  /// The region of a lesson's panel or of an outcome.
  private var panelRegion: Region
  private var commentaryRegion: Region
  private let hasNotice: Bool
  private(set) var coversTimeline: Bool = false

  init(_ scene: Scene, _ commentary: CommentaryDrawing, _ body: BodyLayout) {
    self.scene = scene
    self.commentary = commentary
    nextEventRegion = body.nextEvent
    panelRegion = body.panel
    commentaryRegion = body.commentary
    let noticeRows: Int =
      scene.mainText == .events ? 0 : commentary.noticeRowCount(body.tabArea.columns - 2)
    hasNotice = noticeRows > 0
    guard hasNotice else { return }
    switch scene.mainText {
    case .events: break
    case .instruction: takeTopOfPanel(rows: noticeRows - commentaryRegion.rows)
    case .outcome: takeBottomOfPanel(rows: noticeRows)
    case .stop:
      let freeRows: Int = panelRegion.rows - (scene.lessonPanel?.lines.count ?? 0)
      coversTimeline = noticeRows > freeRows
      if coversTimeline { panelRegion = panelRegion.extended(downBy: 1) }
      takeBottomOfPanel(rows: noticeRows)
    }
  }

  private mutating func takeTopOfPanel(rows wanted: Int) {
    let rows: Int = min(wanted, panelRegion.rows - 1)
    guard rows > 0, nextEventRegion.isEmpty else { return }
    commentaryRegion = commentaryRegion.extended(downBy: rows)
    panelRegion = panelRegion.inset(top: rows)
  }

  private mutating func takeBottomOfPanel(rows wanted: Int) {
    let (bottom, rest): (Region, Region) = panelRegion.split(
      bottom: min(wanted, panelRegion.rows - 1))
    commentaryRegion = bottom
    panelRegion = rest
  }

  var parts: [ScreenPart] {
    commentary.parts(in: commentaryRegion, nextEventRegion: nextEventRegion) + [panelPart]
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

extension Region {
  fileprivate func extended(downBy extraRows: Int) -> Region {
    Region(x: x, y: y, columns: columns, rows: rows + extraRows)
  }
}
