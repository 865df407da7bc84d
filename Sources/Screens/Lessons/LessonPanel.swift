internal import Cells

/// The size of the panel with a lesson's text, and that text divided into pages that fit it.
///
/// The choices of an open question and the goals of a task stand on every page.
struct LessonPanel {
  /// The columns of the bar at the left edge, with the space after it.
  static let marginWidth: Int = 2
  /// The most rows of a question or an experiment, unless the screen is tall or the choices need more.
  private static let maxRowsWithDetails: Int = 8
  /// The rows that a question or a task leaves to the picture if it can.
  private static let pictureRows: Int = 7
  /// The rows of four logs and their heading, which even a long task leaves.
  private static let leastPictureRows: Int = 5

  /// The columns to the left of the text; on a narrow screen, the counter is part of the text.
  let indent: Int
  /// The height that the lesson's longest text needs, so that the picture keeps its size.
  let usualRowCount: Int
  let rowCount: Int
  let pages: [[[Span]]]
  /// Whether the choices or goals alone are taller than the screen, so that they are divided too.
  let dividesDetails: Bool
  let pageIndex: Int

  var lines: [[Span]] { pages[pageIndex] }
  var hasNextPage: Bool { pageIndex + 1 < pages.count }

  /// Returns the width of a text without a counter, on a screen of this width.
  static func textWidth(columns: Int) -> Int { max(columns - marginWidth - 1, 1) }

  init(_ narration: Narration, in scene: Scene) {
    let body: Region = scene.bodyRegion
    let counter: Span = Span(
      narration.progressLabel.isEmpty ? "" : narration.progressLabel + " ", .muted)
    let isNarrow: Bool = body.columns < minimumScreenSize.columns
    indent = Self.marginWidth + (isNarrow ? 0 : counter.columns)
    let width: Int = Self.textWidth(columns: body.columns - (indent - Self.marginWidth))
    let longestRows: Int = [Span(narration.longestText)].wrapped(width: body.columns - 9).count
    let leastRows: Int = narration.isTour ? 2 : scene.usualTextRows
    usualRowCount = min(max(longestRows, leastRows), BodyLayout.maxProseRows)

    let drawing: LessonDrawing = LessonDrawing(scene: scene)
    let availableRows: Int =
      body.rows - (scene.mainText == .instruction ? scene.rowsAboveInstruction : 0)
    func lines(of text: String) -> [[Span]] {
      ((isNarrow ? [counter] : []) + [Span(text, Style(.lesson))]).wrapped(width: width)
    }
    var text: [[Span]] = lines(of: narration.text)
    let details: [[Span]] = drawing.questionOrAssignmentLines(width: width)
    let limit: Int = Self.rowLimit(
      of: narration, hasDetails: !details.isEmpty, availableRows, scene)
    // ASCII terminals may be unable to highlight, so name the highlighted items if there is room.
    if scene.glyphs.isASCII, drawing.textAfterAnswer == nil,
      scene.followsScript || !scene.isInGradedExercise
    {
      let described: [[Span]] = lines(of: narration.text + drawing.highlightDescription)
      if described.count + details.count <= limit { text = described }
    }
    let isAnswered: Bool = scene.activeQuiz?.isRevealed ?? false
    let wantedFixedRows: Int = isAnswered ? 0 : details.count
    dividesDetails = wantedFixedRows >= availableRows
    let fixedLines: [[Span]] = isAnswered || dividesDetails ? [] : details
    let flowingLines: [[Span]] = text + details.dropFirst(fixedLines.count)

    let neededRows: Int = max(flowingLines.count + fixedLines.count, usualRowCount)
    let rowsForDetails: Int = wantedFixedRows + min(flowingLines.count, 2)
    rowCount = min(max(min(neededRows, limit), rowsForDetails), availableRows)
    let rowsPerPage: Int = max(rowCount - fixedLines.count, 1)
    pages = stride(from: 0, to: max(flowingLines.count, 1), by: rowsPerPage).map {
      flowingLines.dropFirst($0).prefix(rowsPerPage) + fixedLines
    }
    pageIndex = min(scene.presentation.page, pages.count - 1)
  }

  private static func rowLimit(
    of narration: Narration, hasDetails: Bool, _ availableRows: Int, _ scene: Scene
  ) -> Int {
    // Nothing turns the page of the tour, a round, a quiz or a recording, so their panel grows instead.
    let hasOnePage: Bool =
      narration.isTour || narration.isRound || scene.teachingAids.quizSession != nil
      || scene.display.isForRecording
      || scene.display.size.isEmpty
    if hasOnePage { return availableRows }
    guard hasDetails else { return BodyLayout.maxProseRows }
    // The student needs all the goals while working on them.
    if scene.isInGradedExercise {
      return max(availableRows - leastPictureRows, BodyLayout.maxProseRows)
    }
    let rows: Int = min(max(maxRowsWithDetails, availableRows / 3), availableRows - pictureRows)
    return max(rows, BodyLayout.maxProseRows)
  }
}
