internal import Cells
internal import Language
internal import Scenarios

/// The text of a lesson or of the tour at the present stop.
struct Narration {
  let text: String
  /// The progress counter shown before the text, such as `3/12`.
  let place: String
  /// The texts of all stops, used to choose a height that fits the longest.
  let all: [String]
  /// Returns the lines below the text (choices, answers or goals), wrapped to the given width.
  var more: (Int) -> [[Span]] = { _ in [] }
}

/// Draws the text panel of a lesson, a question, a task or the tour.
struct LessonDrawing: Drawing {
  let scene: Scene

  private var narration: Narration? {
    if let quizSession = scene.classroom.quizSession {
      let text = quizSession.activeQuestion.question.text
      return Narration(
        text: text, place: "\(quizSession.right)/\(quizSession.asked)", all: [text],
        more: linesOfStop)
    }
    if let lesson = scene.lesson {
      let passed = lesson.lastPassed(in: history)
      let text =
        passed.map { told(at: $0, of: lesson) }
        ?? Self.sentence(lesson.scenario.title?.onOneLine ?? "A lesson")
        + (display.isRecorded ? "" : " " + scene.keys.translated("Press space to begin."))
      let number = passed.map { min($0 + 1, lesson.total) } ?? 0
      return Narration(
        text: text, place: "\(number)/\(lesson.total)", all: lesson.narrations,
        more: linesOfStop)
    }
    return scene.classroom.tour.map { tour in
      let texts = Tour.texts.map {
        scene.ascii(scene.keys.translated($0)) + " Esc leaves the tour."
      }
      return Narration(text: texts[tour.step], place: "\(tour.step + 1)/\(texts.count)", all: texts)
    }
  }

  /// Returns the narration of a stop, or the text of the current question if the stop has no
  /// narration.
  private func told(at stop: Int, of lesson: Lesson) -> String {
    let narration = lesson.reached[stop].narration
    let told = narration.isEmpty ? scene.activeQuestion?.question.text ?? "" : narration
    return told.onOneLine + (glyphs.isASCII ? pointersTold : "")
  }

  /// Returns the lines for the current stop's question or assignment.
  func linesOfStop(width: Int) -> [[Span]] {
    if let activeQuestion = scene.activeQuestion { return lines(activeQuestion, width: width) }
    return scene.lesson?.attempt.map { lines($0.attempt, width: width) } ?? []
  }

  /// The number of rows of lesson text that do not fit in the lesson panel.
  var cutRows: Int {
    guard let narration else { return 0 }
    let region = BodyLayout(scene).lesson
    let width = region.columns - 2 - narration.place.columns - 2
    let lines = [Span(narration.text)].wrapped(width: width).count + narration.more(width).count
    return max(lines - region.rows, 0)
  }

  func drawLesson(_ buffer: inout CellBuffer, _ region: Region) {
    guard let narration, region.rows > 0 else { return }
    let style = Style(.lesson)
    let number = narration.place + " "
    let width = region.columns - 2 - number.columns - 1
    let lines = [Span(narration.text, style)].wrapped(width: width) + narration.more(width)
    for row in 0..<region.rows {
      let y = region.y + row
      buffer.put(text(glyphs.margin), at: Position(x: region.x, y: y), style: style)
      if row == 0 { buffer.put(number, at: Position(x: region.x + 2, y: y), style: .quiet) }
      guard row < lines.count else { continue }
      let isCut = row == region.rows - 1 && lines.count > region.rows
      let line = isCut ? lines[row] + [Span(" " + text(glyphs.ellipsis), style)] : lines[row]
      buffer.put(
        line, at: Position(x: region.x + 2 + number.columns, y: y), maxWidth: width,
        ellipsis: glyphs.ellipsis)
    }
  }

  /// Appends a full stop to a title unless it already ends in punctuation.
  private static func sentence(_ title: String) -> String {
    title.last?.isPunctuation == true ? title : title + "."
  }

  /// Returns the height of the lesson panel: at most `narrationLimit` rows for narration alone, and
  /// `totalLimit` with a question or assignment.
  func lessonRows(_ width: Int, atMost limit: Int, inAll most: Int) -> Int {
    guard let narration else { return 0 }
    // Size the panel for the longest narration, so that the layout does not jump between stops.
    let lines = narration.all.map { [Span($0)].wrapped(width: max(width - 8, 1)).count }
    let usual = min(max(lines.max() ?? 0, 2), limit)
    let room = max(width - 3 - narration.place.columns - 1, 1)
    let more = narration.more(room)
    if more.isEmpty { return usual }
    return min(max([Span(narration.text)].wrapped(width: room).count + more.count, usual), most)
  }

  /// A phrase that names the items the lesson points at, for displays that cannot show highlights.
  var pointersTold: String {
    let pointers = scene.pointers
    return pointers.isEmpty
      ? "" : " (look at \(pointers.map(\.text).joined(separator: ", and at ")))"
  }
}
