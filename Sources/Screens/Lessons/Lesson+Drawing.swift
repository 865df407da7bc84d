internal import Cells
internal import Language
internal import Scenarios

/// The text shown at the current point of a lesson, a quiz or the introductory tour.
struct Narration {
  let text: String
  /// The counter shown before the text, such as `3/12`: the progress of a lesson or tour, or the
  /// score of a quiz.
  let progressLabel: String
  /// The longest text of the lesson or tour, which decides the usual height of the panel.
  let longestText: String
  var isTour: Bool = false
  /// Whether the text is that of an answer's round, whose keys turn no pages.
  var isRound: Bool = false
}

/// Draws the text panel of a lesson, a question, a task or the tour.
struct LessonDrawing: Drawing {
  let scene: Scene

  var narration: Narration? { quizNarration ?? answerNarration ?? lessonNarration ?? tourNarration }

  private var quizNarration: Narration? {
    scene.teachingAids.quizSession.map {
      Narration(
        text: $0.activeQuiz.question.text,
        progressLabel: "\($0.correctCount)/\($0.answeredCount)", longestText: "")
    }
  }

  private var answerNarration: Narration? {
    guard let answer = scene.presentation.answer else { return nil }
    let label: String = scene.followsScript ? "" : answer.progressLabel
    if let text = scene.narrationOfAnswer {
      return Narration(text: text.onOneLine, progressLabel: label, longestText: text)
    }
    guard scene.followsScript, !answer.isAtEnd else { return nil }
    return Narration(
      text: caption(of: answer.stops[answer.index]), progressLabel: label, longestText: "",
      isRound: true)
  }

  /// Returns the fullest sentence about a round that leaves the picture its size.
  private func caption(of round: ShownRound) -> String {
    let width: Int = LessonPanel.textWidth(columns: scene.bodyRegion.columns)
    return round.sentences.first { [Span($0)].wrapped(width: width).count <= scene.usualTextRows }
      ?? round.sentences.last ?? ""
  }

  private var lessonNarration: Narration? {
    guard let lesson = scene.lesson, scene.isNarratingLesson else { return nil }
    // An exercise's goals take the place of its task.
    if scene.isInGradedExercise, !scene.followsScript {
      return Narration(text: "", progressLabel: "", longestText: "")
    }
    // The title of a stop has the counter. An answer counts its own rounds, and a second counter
    // would seem to jump.
    func counter(_ number: Int) -> String {
      scene.followsScript || lesson.hasRounds ? "" : "\(number)/\(lesson.stopCount)"
    }
    guard let stop = scene.latestStopIndex else {
      let title: String =
        (scene.partHeading ?? lesson.scenario.title ?? "A lesson").onOneLine.endingWithFullStop
      let hint: String =
        display.isForRecording || scene.hasAudience
        ? "" : " Press \(scene.keys.name(of: .continueOrPause)) to begin."
      return Narration(
        text: title + hint, progressLabel: counter(0),
        longestText: lesson.longestNarration)
    }
    return Narration(
      text: textAfterAnswer == nil ? narrationText(at: stop, of: lesson).onOneLine : "",
      progressLabel: counter(min(stop + 1, lesson.stopCount)),
      longestText: lesson.longestNarration)
  }

  private var tourNarration: Narration? {
    guard let index = scene.teachingAids.tour?.step.rawValue else { return nil }
    let texts: [String] = Tour.Step.allCases.map {
      scene.asciiIfNeeded($0.instruction(scene.keys)) + " Esc leaves the tour."
    }
    return Narration(
      text: texts[index], progressLabel: "\(index + 1)/\(texts.count)",
      longestText: texts.max { $0.columns < $1.columns } ?? "", isTour: true)
  }

  /// Returns the text for a lesson stop, a point at which the lesson waits for the user.
  ///
  /// If the stop has no narration, the text is that of the current question.
  func narrationText(at stop: Int, of lesson: Lesson) -> String {
    let narration: String = lesson.narration(at: stop, on: display)
    return (narration.isEmpty ? scene.activeQuiz?.question.text ?? "" : narration)
      + (display.isPlainMode ? highlightDescription : "")
  }

  /// The narration of a lesson stop that reveals an answer, which is shown below that answer.
  var textAfterAnswer: String? {
    guard scene.teachingAids.quizSession == nil, scene.activeQuiz?.isRevealed == true,
      let lesson = scene.lesson, let stop = scene.latestStopIndex,
      !lesson.narrations[stop].isEmpty
    else { return nil }
    return narrationText(at: stop, of: lesson).onOneLine
  }

  /// Returns the lines that show the current question or assignment, if there is one.
  func questionOrAssignmentLines(width: Int) -> [[Span]] {
    if let activeQuiz = scene.activeQuiz {
      return questionLines(activeQuiz, width: width)
        + [Span(textAfterAnswer ?? "", Style(.lesson))].wrapped(width: width)
    }
    return scene.lesson?.assignmentProgress.map { assignmentLines($0.attempt, width: width) } ?? []
  }

  /// Draws the current page.
  func drawPanel(_ buffer: inout CellBuffer, _ region: Region, isBold: Bool) {
    guard let panel = scene.lessonPanel, region.rows > 0 else { return }
    buffer.drawVerticalLine(
      at: region.origin, length: min(region.rows, panel.lines.count), glyph: glyphs.marginBar,
      style: Style(.lesson))
    if panel.indent > LessonPanel.marginWidth {
      let position: Position = region.origin.moved(right: LessonPanel.marginWidth)
      buffer.put(scene.narration?.progressLabel ?? "", at: position, style: .muted)
    }
    let textRegion: Region = region.inset(left: panel.indent, right: 1)
    scene.putLines(&buffer, panel.lines, in: textRegion)
    if !isBold { buffer.restyle(textRegion) { $0.role == .lesson ? .plain : $0 } }
    if panel.hasNextPage {
      buffer[region.endX - 1, region.y + min(region.rows, panel.lines.count) - 1] = Cell(
        glyphs.arrowDown, Style(.key))
    }
  }

  /// A phrase such as ` (look at R1)`, which names the lesson's highlighted items for displays that
  /// cannot show highlights.
  var highlightDescription: String {
    // Plain mode has no legend.
    let highlights = scene.lessonDisplay.highlights.filter {
      !scene.display.isPlainMode || $0 != .cluster(.legend)
    }
    return highlights.isEmpty
      ? "" : " (look at \(highlights.map(\.phrase).joined(separator: ", and at ")))"
  }
}
