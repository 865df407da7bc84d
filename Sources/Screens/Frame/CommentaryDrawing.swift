internal import Cells
internal import Explanations
internal import Language
internal import Simulation

/// Draws the commentary below the current tab: the last event, what the cluster is waiting for, and
/// notices.
///
/// No window covers the commentary. A lesson's stop or an outcome replaces all of it but a notice.
struct CommentaryDrawing: Drawing {
  let scene: Scene
  var notice: Notice?
  var progressNotice: Notice?
  var spaceJob: SpaceJob?

  func parts(in area: Region, nextEventRegion: Region) -> [ScreenPart] {
    [
      ScreenPart("next", nextEventRegion) {
        guard nextEventRegion.rows > 0 else { return }
        let nextEventText: String = firstFitting(
          nextEventRegion.columns - Scene.labelColumnWidth - 2,
          nextEventTexts(hasHint: allowsHintInNextEventRow))
        scene.drawLabelledText(&$0, nextEventRegion, "next", [Span(nextEventText, .muted)])
      },
      ScreenPart("commentary", area) {
        guard area.rows > 0 else { return }
        let region: Region = area.inset(horizontally: 1)
        let lines: [[Span]] = commentaryLines(region.size)
        scene.putLines(&$0, lines, in: region.split(bottom: lines.count).bottom)
      },
    ]
  }

  func noticeRowCount(_ columns: Int) -> Int { noticeSpans(columns).wrapped(width: columns).count }

  /// Returns the lines of text that fit into `size`.
  ///
  /// When space is short, a notice has priority. Next come an invariant violation, the user's note,
  /// the last event, and what the cluster is waiting for. Only the first of a notice, a violation
  /// and the last event is bold.
  private func commentaryLines(_ size: Size) -> [[Span]] {
    var freeRows: Int = size.rows
    func allocateRows(_ spans: [Span], leaving reservedRows: Int = 0) -> [[Span]] {
      let lines: [[Span]] = scene.wrap(
        spans, Size(columns: size.columns, rows: max(freeRows - reservedRows, min(freeRows, 1))))
      freeRows -= lines.count
      return lines
    }
    let noticeLines: [[Span]] = allocateRows(noticeSpans(size.columns))
    guard scene.showsEvents, !scene.omitsDetails else {
      return allocateRows(scene.mainText == .outcome ? [] : noteSpans) + noticeLines
    }
    let mayBeBold: Bool =
      scene.mainText == .events && (noticeLines.isEmpty || echoInHeadline != nil)
    let violation: [Span] = violationSpans(isBold: mayBeBold)
    let eventStyle: Style = mayBeBold && violation.isEmpty ? .plain.bold : .plain
    let eventWordings: [[Span]] = headlineTexts.map { stopLabel + [Span($0, eventStyle)] }
    // Truncate the violation and the note so that, if possible, the last event keeps its rows.
    let eventRows: Int = leastRowCount(of: eventWordings, columns: size.columns)
    var lines: [[Span]] = allocateRows(violation, leaving: eventRows)
    lines += allocateRows(noteSpans, leaving: eventRows)
    // The last event and the wait reason may both say how many votes are needed.
    if scene.omits(.neededVotes) { return lines + noticeLines }
    let showsWaitingLine: Bool = noticeLines.isEmpty && allowsWaitingLine
    // A round's votes and lies come before what the cluster waits for.
    let waitingRowCount: Int = showsWaitingLine && scene.shownRound == nil ? 1 : 0
    let wantedRows: Int = scene.tab == .viewChange ? 1 : freeRows - waitingRowCount
    let eventSize: Size = Size(
      columns: size.columns, rows: max(wantedRows, min(eventRows, freeRows), 1))
    lines += eventParagraphs(eventWordings, in: eventSize).flatMap { allocateRows($0) }
    if showsWaitingLine, freeRows > 0 {
      lines += waitingRows(size.columns, atMost: freeRows).flatMap { allocateRows([Span($0)]) }
    }
    return lines + noticeLines
  }

  /// Returns the rows that the last event and a violation need, to a limit of two.
  func leastRowCount(columns: Int) -> Int {
    guard world.gravestViolation == nil else { return 2 }
    let wordings: [[Span]] = headlineTexts.map { stopLabel + [Span($0)] }
    return min(leastRowCount(of: wordings, columns: columns), 2)
  }

  /// A summary of several events gets two rows or more; a single event has a wording for one.
  private func leastRowCount(of wordings: [[Span]], columns: Int) -> Int {
    guard scene.showsSummaryOfEvents, wordings[0].columns > columns else { return 1 }
    return max(wordings[wordings.count - 1].wrapped(width: columns).count, 2)
  }

  /// The View change tab says itself what is awaited, and the line could give away an answer.
  private var allowsWaitingLine: Bool {
    scene.tab != .viewChange && scene.mayShow.forecasts
  }

  /// Returns the fullest wording of the last event that fits, and the number of skipped events.
  private func eventParagraphs(_ wordings: [[Span]], in size: Size) -> [[Span]] {
    let skippedCount: Int = scene.playback.skippedEventCount
    let suffix: [Span] = skippedCount == 0 ? [] : [Span(" (\(skippedCount) skipped)", .muted)]
    let fitting: [Span]? = wordings.first {
      ($0 + suffix).wrapped(width: size.columns).count <= size.rows
    }
    let sentence: [Span] = fitting ?? wordings.last ?? []
    guard skippedCount > 0, sentence.wrapped(width: size.columns).count < size.rows else {
      return [sentence + suffix]
    }
    return [[Span("(\(scene.playback.skippedEventsText))", .muted)], sentence]
  }

  /// Returns the fullest waiting line that fits, with the cause on a row of its own if necessary.
  private func waitingRows(_ columns: Int, atMost rows: Int) -> [String] {
    for sentences in waitingLineSentences {
      let text: String = sentences.joined(separator: " ")
      if text.columns <= columns { return [text] }
      guard rows > 1, sentences.count > 1 || showsRunStatus else { continue }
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
    guard let notice = progressNotice ?? notice, !notice.repeatsEvent else {
      if let step = scene.historyCache.scannedUpToStep {
        return [Span("searching the history: step \(step) of \(history.step)", Style(.notice))]
      }
      if scene.mainText == .outcome { return noteBelowOutcome }
      guard scene.showsEvents, !scene.isRunning, scene.upcomingCommand != nil else { return [] }
      return [Span(firstFitting(columns, upcomingCommandTexts), Style(.notice))]
    }
    if let words = notice.inWords {
      guard echoInHeadline == nil else { return [Span(words.detail.sentenceCased)] }
      let isDescribed = words.isOneEvent && scene.showsEvents && !showsRunStatus
      return [Span(isDescribed ? words.detail : words.text, Style(.notice))]
    }
    let errorPrefix: String = notice.isError ? "\(text(glyphs.rejected)) " : ""
    return [Span(errorPrefix + notice.text, notice.isError ? .fault : Style(.notice))]
  }

  /// The counter of an answer's stops, in the style of a lesson's.
  var stopLabel: [Span] {
    guard !scene.followsScript, let answer = scene.presentation.answer,
      answer.stops[answer.index].step == history.step
    else { return [] }
    return [Span(answer.progressLabel + " ", .muted)]
  }

  /// Whether the user has written a note on this very screen, which no lesson may hide.
  var hasNoteOfScreen: Bool {
    guard let screen = scene.historyCache.screenOfNotes else { return false }
    return history.note(at: history.step, on: screen) != nil
  }

  /// The note of this screen; without one, free play names a note on another screen of the step.
  private var noteSpans: [Span] {
    guard let screen = scene.historyCache.screenOfNotes else {
      return spans(ofNote: history.note(at: history.step))
    }
    if let note = history.note(shownOn: screen) { return spans(ofNote: note.text) }
    guard !scene.followsScript, let other = history.notes(at: history.step).first else { return [] }
    return [Span("note on another screen  \"\(other.text.onOneLine)\"", .muted)]
  }

  /// An outcome's caption has the rows of the note, which then takes the place of a notice.
  private var noteBelowOutcome: [Span] {
    let note: Note? = scene.historyCache.screenOfNotes.flatMap(history.note(shownOn:))
    return spans(ofNote: note?.text)
  }

  private func spans(ofNote note: String?) -> [Span] {
    note.map {
      [Span("note  ", .label), Span("\"\($0.onOneLine)\"")]
    } ?? []
  }

  private func violationSpans(isBold: Bool) -> [Span] {
    world.gravestViolation.map { [Span(formatter.sentence($0), isBold ? .fault : Style(.notice))] }
      ?? []
  }

  /// Returns the number of rows to keep for the user's note.
  ///
  /// Outside lessons it is the same at every step, so that the tab above stays in place.
  func noteRowCount(_ columns: Int) -> Int {
    guard !scene.isInLesson else { return noteSpans.wrapped(width: columns - 2).count }
    let longestNote: String? = history.branches.compactMap(\.longestNote).max {
      $0.utf8.count < $1.utf8.count
    }
    let noteRows: Int = spans(ofNote: longestNote).wrapped(width: columns - 2).count
    // A tall screen keeps room for a violation.
    return max(noteRows, display.size.rows >= 40 ? 2 : 0)
  }
}

extension SharedState {
  /// Whether the event line sums up a round or a stretch of a run, instead of one event.
  var showsSummaryOfEvents: Bool { shownRound != nil || playback.direction == .forwards }
}
