internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import Simulation

/// Draws the commentary below the current tab: the last event, what the cluster is waiting for, and
/// notices.
///
/// No window covers the commentary, but a tall outcome may take all but one of its rows.
struct CommentaryDrawing: Drawing {
  let scene: Scene
  var notice: Notice?
  var progressNotice: Notice?
  var spaceJob: SpaceJob?

  /// Returns the two screen areas to draw: the row for the next event, and the commentary rows.
  func parts(_ layout: BodyLayout, in area: Region) -> [ScreenPart] {
    [
      ScreenPart("next", layout.nextEvent) {
        guard layout.nextEvent.rows > 0 else { return }
        let nextEventText: String = firstFitting(
          layout.nextEvent.columns - Scene.labelColumnWidth - 2,
          nextEventTexts(hasHint: allowsHintInNextEventRow))
        scene.drawLabelledText(&$0, layout.nextEvent, "next", [Span(nextEventText, .muted)])
      },
      ScreenPart("commentary", area) {
        let region: Region = area.inset(horizontally: 1)
        let lines: [[Span]] = commentaryLines(region.size)
        scene.putLines(&$0, lines, in: region.split(bottom: lines.count).bottom)
      },
    ]
  }

  /// Returns the lines of text that fit into `size`.
  ///
  /// When space is short, the status message has priority. Next come an invariant violation, the
  /// user's note, the last event, and what the cluster is waiting for.
  private func commentaryLines(_ size: Size) -> [[Span]] {
    var freeRows: Int = size.rows
    func allocateRows(_ spans: [Span], leaving reservedRows: Int = 0) -> [[Span]] {
      let lines: [[Span]] = scene.wrap(
        spans, Size(columns: size.columns, rows: max(freeRows - reservedRows, min(freeRows, 1))))
      freeRows -= lines.count
      return lines
    }
    let noticeLines: [[Span]] = allocateRows(noticeSpans(size.columns))
    if scene.omitsDetails { return noticeLines }
    // Truncate the invariant violation and the user's note so that, if possible, one row remains
    // for the last event.
    let lastEventWordings: [[Span]] = headlineTexts.map { stopLabel + [Span($0, .plain.bold)] }
    let isSummary: Bool = scene.shownRound != nil || scene.playback.headline != nil
    let eventRows: Int =
      isSummary && lastEventWordings[0].columns > size.columns
      ? max(lastEventWordings[lastEventWordings.count - 1].wrapped(width: size.columns).count, 2)
      : 1
    let violationAndNoteLines: [[Span]] =
      allocateRows(violationSpans, leaving: eventRows) + allocateRows(noteSpans, leaving: eventRows)
    // The last event and the wait reason may both say how many votes are needed.
    if scene.omits(.neededVotes) { return noticeLines + violationAndNoteLines }
    // The wait reason says what the cluster is waiting for. Hide it if the View change tab already
    // shows it, or if it could give away the answer to a lesson's question.
    let tabShowsWaitReason: Bool =
      scene.tab == .viewChange && world.clusterView.isChanging
    let showsWaitReason: Bool =
      scene.activeQuestion?.isRevealed != false && !tabShowsWaitReason
      && !scene.isJustBeforeQuestion
    let maxEventRows: Int = max(freeRows - (showsWaitReason ? 1 : 0), min(eventRows, freeRows), 1)
    let skippedEventsSuffix: [Span] =
      scene.playback.skippedEventCount == 0
      ? [] : [Span(" (\(scene.playback.skippedEventCount) skipped)", .muted)]
    let lastEventSentence: [Span] =
      lastEventWordings.first {
        ($0 + skippedEventsSuffix).wrapped(width: size.columns).count <= maxEventRows
      } ?? lastEventWordings.last
      ?? []
    let hasSpareRow: Bool =
      scene.playback.skippedEventCount > 0
      && lastEventSentence.wrapped(width: size.columns).count < maxEventRows
    let eventLines: [[Span]] =
      hasSpareRow
      ? allocateRows([Span("(\(scene.playback.skippedEventsText))", .muted)])
        + allocateRows(lastEventSentence)
      : allocateRows(lastEventSentence + skippedEventsSuffix)
    return noticeLines + violationAndNoteLines + eventLines
      + (showsWaitReason && freeRows > 0
        ? waitingRows(size.columns, atMost: freeRows).flatMap { allocateRows([Span($0)]) } : [])
  }

  /// Returns the fullest waiting line that fits, with the cause on a row of its own if necessary.
  private func waitingRows(_ columns: Int, atMost rows: Int) -> [String] {
    let candidates: [[String]] = DiagnosisFormatter(scene.overview, in: world, formatter)
      .waitingLineSentences
    for sentences in candidates {
      let text: String = sentences.joined(separator: " ")
      if text.columns <= columns { return [text] }
      guard rows > 1, sentences.count > 1 else { continue }
      if sentences.allSatisfy({ $0.columns <= columns }) { return sentences }
      if [Span(text)].wrapped(width: columns).count == 2 { return [text] }
    }
    return [firstFitting(columns, waitReasonTexts)]
  }

  /// Returns the status message, which is the first of the following that applies.
  ///
  /// - The progress of a long-running command.
  /// - The response to the user's last key or command.
  /// - The progress of a search through the history.
  /// - While paused, the recorded command that the next step will replay.
  private func noticeSpans(_ columns: Int) -> [Span] {
    guard let notice = progressNotice ?? notice else {
      return scene.historyCache.scannedUpToStep.map {
        [Span("searching the history: step \($0) of \(history.step)", Style(.notice))]
      }
        ?? (scene.isRunning || scene.upcomingCommand == nil
          ? [] : [Span(firstFitting(columns, upcomingCommandTexts), Style(.notice))])
    }
    let errorPrefix: String = notice.isError ? "\(text(glyphs.rejected)) " : ""
    let noticeText: String =
      notice.quotesUserInput ? notice.text : scene.keys.replacingKeyNames(notice.text)
    return [Span(errorPrefix + noticeText, notice.isError ? .fault : Style(.notice))]
  }

  /// The counter of an answer's stops, in the style of a lesson's.
  private var stopLabel: [Span] {
    guard let answer = scene.teachingAids.answer, answer.stops[answer.index].step == history.step
    else { return [] }
    return [Span(answer.progressLabel + " ", Style(.lesson))]
  }

  private var noteSpans: [Span] { spans(ofNote: history.note(at: history.step)) }

  private func spans(ofNote note: String?) -> [Span] {
    note.map {
      [Span("note  ", .label), Span("\"\($0.onOneLine)\"", Style(.lesson))]
    } ?? []
  }

  private var violationSpans: [Span] {
    world.gravestViolation.map { [Span(formatter.sentence($0), .fault)] } ?? []
  }

  /// Returns the number of rows to keep for an invariant violation and the user's note.
  ///
  /// Outside lessons it is the same at every step, so that the tab above stays in place.
  func violationAndNoteRowCount(_ columns: Int) -> Int {
    guard scene.isInLesson else {
      let longestNote: String? = history.branches.lazy.flatMap(\.notes).map(\.text).max {
        $0.utf8.count < $1.utf8.count
      }
      return max(
        spans(ofNote: longestNote).wrapped(width: columns - 2).count,
        display.size.rows >= 40 ? 2 : 0)
    }
    return violationSpans.wrapped(width: columns - 2).count
      + noteSpans.wrapped(width: columns - 2).count
  }
}
