internal import Cells
internal import Language
internal import Scenarios

/// The text shown at the current point of a lesson, a quiz or the introductory tour.
struct Narration {
  let text: String
  /// The counter shown before the text, such as `3/12`: the progress of a lesson or tour, or the
  /// score of a quiz.
  let progressLabel: String
  /// The longest texts of the lesson or tour, which decide the height of the panel.
  let longestTexts: [String]
  /// Returns the lines below the text (choices, answers or goals), wrapped to the given width.
  var detailLines: (Int) -> [[Span]] = { _ in [] }
}

/// Draws the text panel of a lesson, a question, a task or the tour.
struct LessonDrawing: Drawing {
  let scene: Scene

  private var narration: Narration? {
    if let quizSession = scene.teachingAids.quizSession {
      let text = quizSession.activeQuestion.question.text
      return Narration(
        text: text, progressLabel: "\(quizSession.correctCount)/\(quizSession.answeredCount)",
        longestTexts: [text],
        detailLines: questionOrAssignmentLines)
    }
    if let lesson = scene.lesson, lesson.isTaught, scene.teachingAids.answer == nil,
      lesson.hasText || lesson.reachedStops.isEmpty || lesson.assignmentProgress != nil
        || scene.activeQuestion != nil
    {
      let lessonStopIndex = lesson.latestStopIndex(in: history)
      let text =
        lessonStopIndex.map {
          textAfterAnswer == nil ? narrationText(at: $0, of: lesson).onOneLine : ""
        }
        ?? Self.endingWithFullStop(lesson.scenario.title?.onOneLine ?? "A lesson")
        + (display.isForRecording
          ? "" : " " + scene.keys.replacingKeyNames("Press space to begin."))
      let lessonStopNumber = lessonStopIndex.map { min($0 + 1, lesson.stopCount) } ?? 0
      return Narration(
        text: text, progressLabel: "\(lessonStopNumber)/\(lesson.stopCount)",
        longestTexts: lesson.longestNarrations,
        detailLines: questionOrAssignmentLines)
    }
    return scene.teachingAids.tour.map { tour in
      let texts = Tour.Step.allCases.map {
        scene.asciiIfNeeded(scene.keys.replacingKeyNames($0.instruction)) + " Esc leaves the tour."
      }
      let index: Int = tour.step.rawValue
      return Narration(
        text: texts[index], progressLabel: "\(index + 1)/\(texts.count)",
        longestTexts: texts)
    }
  }

  /// Returns the text for a lesson stop, a point at which the lesson waits for the user.
  ///
  /// If the stop has no narration, the text is that of the current question.
  func narrationText(at stop: Int, of lesson: Lesson) -> String {
    let narration: String = lesson.narrations[stop]
    return (narration.isEmpty ? scene.activeQuestion?.question.text ?? "" : narration)
      + (display.isPlainMode ? highlightDescription : "")
  }

  /// The narration of a lesson stop that reveals an answer, which is shown below that answer.
  var textAfterAnswer: String? {
    guard scene.teachingAids.quizSession == nil, scene.activeQuestion?.isRevealed == true,
      let lesson = scene.lesson, let stop = lesson.latestStopIndex(in: history),
      !lesson.narrations[stop].isEmpty
    else { return nil }
    return narrationText(at: stop, of: lesson).onOneLine
  }

  /// Returns the lines that show the current question or assignment, if there is one.
  func questionOrAssignmentLines(width: Int) -> [[Span]] {
    if let activeQuestion = scene.activeQuestion {
      return questionLines(activeQuestion, width: width)
        + [Span(textAfterAnswer ?? "", Style(.lesson))].wrapped(width: width)
    }
    return scene.lesson?.assignmentProgress.map { assignmentLines($0.attempt, width: width) } ?? []
  }

  /// The number of rows of lesson text that do not fit in the lesson panel.
  var overflowRowCount: Int {
    guard let narration else { return 0 }
    let region = BodyLayout(scene).lesson
    let width = region.columns - 2 - narration.progressLabel.columns - 2
    let lineCount =
      [Span(narration.text)].wrapped(width: width).count + narration.detailLines(width).count
    return max(lineCount - region.rows, 0)
  }

  func drawLesson(_ buffer: inout CellBuffer, _ region: Region) {
    guard let narration, region.rows > 0 else { return }
    let style = Style(.lesson)
    let progressText = narration.progressLabel + " "
    let width = region.columns - 2 - progressText.columns - 1
    let lines: [[Span]] = panelLines(narration, Size(columns: width, rows: region.rows))
    for row in 0..<region.rows {
      let y = region.y + row
      buffer.put(text(glyphs.marginBar), at: Position(x: region.x, y: y), style: style)
      if row == 0 { buffer.put(progressText, at: Position(x: region.x + 2, y: y), style: .muted) }
      guard row < lines.count else { continue }
      let isTruncated = row == region.rows - 1 && lines.count > region.rows
      let line = isTruncated ? lines[row] + [Span(" " + text(glyphs.ellipsis), style)] : lines[row]
      buffer.put(
        line, at: Position(x: region.x + 2 + progressText.columns, y: y), maxWidth: width,
        ellipsis: glyphs.ellipsis)
    }
  }

  /// Returns the text of the panel, followed by its choices, answer or goals.
  private func panelLines(_ narration: Narration, _ size: Size) -> [[Span]] {
    let details: [[Span]] = narration.detailLines(size.columns)
    // ASCII terminals may be unable to highlight, so name the highlighted items if there is room.
    let suffixes: [String] =
      glyphs.isASCII && textAfterAnswer == nil ? [highlightDescription, ""] : [""]
    let wordings: [[[Span]]] = suffixes.map {
      [Span(narration.text + $0, Style(.lesson))].wrapped(width: size.columns)
    }
    if let lines = wordings.first(where: { $0.count + details.count <= size.rows }) {
      return lines + details
    }
    // Once the user has acted, feedback matters more than the end of the task's text.
    guard scene.lesson?.assignmentProgress?.attempt.commands.isEmpty == false else {
      return wordings[wordings.count - 1] + details
    }
    let taskSize: Size = Size(columns: size.columns, rows: max(size.rows - details.count, 1))
    return scene.wrap([Span(narration.text, Style(.lesson))], taskSize) + details
  }

  /// Appends a full stop to a title unless it already ends in punctuation.
  private static func endingWithFullStop(_ title: String) -> String {
    title.last?.isPunctuation == true ? title : title + "."
  }

  /// Returns the height of the lesson panel, in rows.
  ///
  /// A panel with only text is limited to `narrationLimit`. A panel that also shows a question or
  /// assignment is limited to `totalLimit`.
  func lessonPanelHeight(_ width: Int, narrationLimit: Int, totalLimit: Int) -> Int {
    guard let narration else { return 0 }
    // Size the panel for the lesson's longest text, so that the layout does not jump as the lesson
    // advances.
    let lineCounts = narration.longestTexts.map {
      [Span($0)].wrapped(width: max(width - 8, 1)).count
    }
    let narrationRows = min(max(lineCounts.max() ?? 0, 2), narrationLimit)
    let availableWidth = max(width - 3 - narration.progressLabel.columns - 1, 1)
    let detailLines = narration.detailLines(availableWidth)
    if detailLines.isEmpty { return narrationRows }
    return min(
      max(
        [Span(narration.text)].wrapped(width: availableWidth).count + detailLines.count,
        narrationRows), totalLimit)
  }

  /// A phrase such as ` (look at R1)`, which names the lesson's highlighted items for displays that
  /// cannot show highlights.
  private var highlightDescription: String {
    let highlights = scene.lessonDisplay.highlights
    return highlights.isEmpty
      ? "" : " (look at \(highlights.map(\.phrase).joined(separator: ", and at ")))"
  }
}
