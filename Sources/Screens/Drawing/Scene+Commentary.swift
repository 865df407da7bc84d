internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The rows below every tab, which no window covers: the last event, what is awaited, and answers to keys.
extension Scene {
  /// The room for a label at the left of its text.
  private static let indent: Int = 6

  func commentaryParts(_ bodyLayout: BodyLayout, of shown: Scene) -> [ScreenPart] {
    [
      ScreenPart("lesson", bodyLayout.lesson) { [self] in drawLesson(&$0, bodyLayout.lesson) },
      ScreenPart("next", bodyLayout.next) { [self] in
        guard bodyLayout.next.rows > 0 else { return }
        let texts: [String] = shown.nextEvent(hasHint: shown.hasHintInNextEvent)
        drawNamed(
          &$0, bodyLayout.next, "next",
          [Span(fitting(bodyLayout.next.columns - Self.indent - 2, texts), .quiet)])
      },
      ScreenPart("watched", bodyLayout.watched) { [self] in drawWatched(&$0, bodyLayout.watched) },
      ScreenPart("commentary", bodyLayout.commentary) { [self] in
        let region: Region = bodyLayout.commentary.inset(horizontally: 1)
        let lines: [[Span]] = shown.commentary(region.size)
        put(&$0, lines, in: region.split(bottom: lines.count).bottom)
      },
    ]
  }

  /// What fits, by priority: the answer to a key, a violation, a note, the last event, what is awaited.
  private func commentary(_ size: Size) -> [[Span]] {
    var free: Int = size.rows
    func take(_ spans: [Span], leaving reserved: Int = 0) -> [[Span]] {
      let lines: [[Span]] = wrap(
        spans, Size(columns: size.columns, rows: max(free - reserved, min(free, 1))))
      free -= lines.count
      return lines
    }
    let answer: [[Span]] = take(answer(size.columns))
    // However long these are, a row is left for the last event.
    let remarks: [[Span]] = take(violation, leaving: 1) + take(note, leaving: 1)
    // What is awaited could give away the answer to a question. Until the NEW-VIEW, the View change tab says it itself.
    let isInTable: Bool =
      model.tab == .viewChange && world.highestViews.asked != world.highestViews.entered
    let showsAwaited: Bool = model.activeQuestion?.isRevealed != false && !isInTable
    let rows: Int = max(free - (showsAwaited ? 1 : 0), 1)
    let sentences: [[Span]] = lastEvent.map { [Span($0, .plain.bold)] }
    let suffix: [Span] = model.skipped == 0 ? [] : [Span(" (\(model.skipped) skipped)", .quiet)]
    let sentence: [Span] =
      sentences.first { ($0 + suffix).wrapped(width: size.columns).count <= rows } ?? sentences.last
      ?? []
    let hasSpareRow: Bool = model.skipped > 0 && sentence.wrapped(width: size.columns).count < rows
    let event: [[Span]] =
      hasSpareRow
      ? take([Span("(\(model.skippedText))", .quiet)]) + take(sentence) : take(sentence + suffix)
    return answer + remarks + event
      + (showsAwaited && free > 0 ? take([Span(fitting(size.columns, awaited))]) : [])
  }

  /// The answer to the last key or command; without one, the command that the next step would repeat.
  private func answer(_ columns: Int) -> [Span] {
    guard let notice = model.progress ?? model.notice else {
      return model.lookedUp.map {
        [Span("searching the history: step \($0) of \(model.history.step)", Style(.notice))]
      }
        ?? (model.isRunning || model.upcomingCommand == nil
          ? [] : [Span(fitting(columns, upcomingCommandOffer), Style(.notice))])
    }
    let mark: String = notice.isRefusal ? "\(text(glyphs.refused)) " : ""
    let words: String = notice.isQuoting ? notice.text : model.keys.translated(notice.text)
    return [Span(mark + words, notice.isRefusal ? .fault : Style(.notice))]
  }

  private var note: [Span] {
    model.history.note(at: model.history.step).map {
      [Span("note  ", .label), Span("\"\($0.onOneLine)\"", Style(.lesson))]
    } ?? []
  }

  private var violation: [Span] {
    world.gravestViolation.map { [Span(formatter.sentence($0), .fault)] } ?? []
  }

  /// How many rows the violation and the note of this moment need.
  func remarkRows(_ columns: Int) -> Int {
    violation.wrapped(width: columns - 2).count + note.wrapped(width: columns - 2).count
  }

  /// Wraps a text; if it is too long, the last line overflows and so is drawn with an ellipsis.
  private func wrap(_ spans: [Span], _ size: Size) -> [[Span]] {
    let lines: [[Span]] = size.rows > 0 ? spans.wrapped(width: size.columns) : []
    guard lines.count > size.rows else { return lines }
    return lines.prefix(size.rows - 1) + [lines[size.rows - 1] + [Span(" ")] + lines[size.rows]]
  }

  /// A label at the left and a text that may go on below it.
  func drawNamed(_ buffer: inout CellBuffer, _ region: Region, _ name: String, _ spans: [Span]) {
    guard region.rows > 0 else { return }
    buffer.put(name, at: region.origin.moved(right: 1), style: Style(.label, .bold))
    let area: Region = region.inset(left: Self.indent + 1, right: 1)
    put(&buffer, wrap(spans, area.size), in: area)
  }

  /// How many rows a text beside its label fills.
  func rows(of spans: [Span], _ columns: Int) -> Int {
    spans.wrapped(width: columns - Self.indent - 2).count
  }
}
