internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The sentences about the last event, the next event and what the cluster is waiting for.
///
/// Each array holds alternative texts, from longest to shortest, so that the caller can pick one
/// that fits.
extension CommentaryDrawing {
  /// The bold line.
  var headlineTexts: [String] {
    echoInHeadline.map { [world.asSentence($0)] } ?? scene.playback.text?.headlines
      ?? pausedHeadlineTexts
  }

  var showsRunStatus: Bool { scene.playback.text?.isStatus ?? false }

  /// What the user has just done, which a run shows in place of its status for as long as the echo lasts.
  var echoInHeadline: String? {
    guard showsRunStatus, let notice, notice.kind == .echo else { return nil }
    return notice.inWords?.summary
  }

  /// The round that was just played, or else the last event.
  var pausedHeadlineTexts: [String] {
    if let round = scene.shownRound { return round.sentences }
    guard let events = earlierHeadlineEvents else { return lastEventTexts }
    let texts: [String] = world.sentences(datedFor: events)
    // What the cluster waits for now needs a second row more than an earlier event does.
    return display.size.isEmpty ? texts : [firstFitting(display.size.columns - 2, texts)]
  }

  /// The last significant events, if the run has ended in a wait or in a needless message.
  var earlierHeadlineEvents: [TraceEvent]? {
    let hasEnded: Bool =
      history.recentEvents.last?.isEmpty == true || world.nextEvent == nil
      || history.step == history.end && history.latestQuestion?.isAnswered == true
        && history.recentEvents.last?.first?.kind.messageWithID?.message.kind == .reply
    guard hasEnded, world.step > 1, history.isCurrentStepHousekeeping else { return nil }
    return history.lastSignificantEvents.flatMap { $0.isEmpty ? nil : $0 }
  }

  var lastEventTexts: [String] {
    let step: Int = world.step
    if let command = history.skippedCommand(at: step) {
      return ["`\(command.text)` was skipped because it no longer applies."]
    }
    guard step > 0 else {
      let omitsHint: Bool = isShowingError || scene.hasAudience
      return (omitsHint ? [] : [appendingHint("Nothing has happened yet; ", firstHint)])
        + ["Nothing has happened yet."]
    }
    let steps: ArraySlice<[TraceEvent]> = history.recentEvents[...]
    return Narrator(world).sentences(
      forLastOf: steps.isEmpty ? [history.traceEvents(of: step)] : steps)
  }

  /// Returns alternative texts for the next event, from longest to shortest.
  ///
  /// The event is found by running one step in a copy of the simulation.
  func nextEventTexts(hasHint: Bool) -> [String] {
    var command: Command = .step
    switch history.nextRecordedAction {
    case .wait: return ["Time passes."]
    case .skipped(let command):
      return ["`\(command.text)` will be skipped because it no longer applies."]
    case .command(let recordedCommand): command = recordedCommand
    case .steps: break
    case nil:
      guard world.nextEvent == nil else { break }
      let idleText: String = "no events are pending"
      return [
        hasHint && scene.mayShow.suggestions ? appendingHint(idleText + "; ", idleHint) : idleText
      ]
    }
    var nextWorld: World = world
    // Simulated signatures give the same events, and are much faster.
    if command == .step, world.configuration.scheme != .ideal {
      nextWorld.useSignatureScheme(.ideal)
    }
    guard let events = try? nextWorld.perform(command) else { return ["nothing"] }
    return Narrator(nextWorld).sentences(events).map {
      "\(nextWorld.now.roundedSecondsText) s  \($0)"
    }
  }

  /// The texts of the second line, each divided where a further row should start.
  var waitingLineSentences: [[String]] {
    if let text = scene.playback.text { return text.details }
    if let quorum = missingQuorumSentence {
      return usualWaitingLineSentences.map { [quorum, $0.joined(separator: " ")] }.filter {
        $0[1].columns <= display.size.columns - 2
      } + usualWaitingLineSentences
    }
    return usualWaitingLineSentences
  }

  /// A run has this in its bold line, which a pause gives to the last event.
  private var missingQuorumSentence: String? {
    guard !scene.isRunning, world.guarantee.exceedsTolerance, world.hasResentRequest,
      scene.mayShow.suggestions
    else { return nil }
    return scene.statusWords(after: RunStatus.NewsPosition(after: world.step)).obstacleSentence
  }

  var usualWaitingLineSentences: [[String]] {
    let words = DiagnosisFormatter(scene.overview, in: world, formatter)
    return scene.isRunning
      ? words.waitingLineSentences(about: scene.focus) : words.waitingLineSentences
  }

  var waitReasonTexts: [String] {
    let texts: [String] = waitingLineSentences.map { $0.joined(separator: " ") }
    guard texts.isEmpty else { return texts }
    let idleText: String = "No client is waiting"
    guard scene.lesson == nil, !isHintAlreadyShown, world.loadInterval == nil else {
      return [idleText]
    }
    let hint: NextStepHint = spaceJob == .requestAndRun ? .requestAndRun : .request
    let text = appendingHint(idleText + "; ", hint)
    let withTraffic =
      display.isPlainMode ? [] : ["\(text), or \(scene.keys.name(of: .toggleLoad)) for traffic"]
    return withTraffic + [text, idleText]
  }

  /// Whether the "next event" row may end with a hint on which key to press.
  ///
  /// Outside a lesson, the hint belongs in the "waiting for" row instead.
  var allowsHintInNextEventRow: Bool {
    scene.lesson != nil && !scene.hasAudience && !isHintAlreadyShown
  }

  /// Whether the screen already tells the user what to do next.
  ///
  /// An error message does so. So does the start-up text, unless a lesson is in progress.
  private var isHintAlreadyShown: Bool {
    isShowingError || world.step == 0 && scene.lesson?.isOver != false
  }

  private var isShowingError: Bool { !display.isPlainMode && notice?.isError == true }

  private var firstHint: NextStepHint { scene.hasPlainFile ? .playFile : .begin }

  private var idleHint: NextStepHint {
    scene.lesson?.isOver == false ? .nextLessonStop : .requestOrCommand
  }

  /// Returns `text` followed by a hint on what to do next.
  private func appendingHint(_ text: String, _ hint: NextStepHint) -> String {
    text + scene.asciiIfNeeded(scene.hint(hint))
  }
}

/// The output of the `where` command: the current step and the cluster's status, one fact per line.
extension CommentaryDrawing {
  var statusReportLines: [String] {
    let history = history
    let name = history.branches[history.branch].name
    var lines = [
      "step \(history.step) of \(history.end) on branch \(name), \(EventFormatter.secondsText(world.now))"
    ]
    lines.append("\(scene.cluster.replicaCount) replicas, \(scene.currentViewLabels.spokenLabel)")
    lines.append(formatter.guaranteeSentence(world))
    let disabledRules = settings.rulesDisabledByUser
    if !disabledRules.isEmpty {
      lines.append("disabled rules: \(disabledRules.map(\.name).joined(separator: ", "))")
    }
    lines.append(
      world.gravestViolation.map { "VIOLATED: \(formatter.sentence($0))" }
        ?? "safe: no invariant is violated")
    if let note = history.note(at: history.step) { lines.append("note: \(note)") }
    lines +=
      WatchDrawing(scene: scene).watchExpressionLines
      + (display.isPlainMode ? upcomingCommandTexts : [])
    return lines + [
      "last event: \(lastEventTexts[0])",
      "next event: \(nextEventTexts(hasHint: !isHintAlreadyShown)[0])",
      "waiting: \(DiagnosisFormatter(scene.overview.completed, in: world, formatter).report)",
    ]
  }

  /// Long and short versions of a notice that the next step replays one of the user's commands.
  ///
  /// The longest comes first. The array is empty unless the user has stepped back to just before a
  /// command.
  var upcomingCommandTexts: [String] {
    guard let command = scene.upcomingCommand else { return [] }
    if display.isPlainMode {
      return ["next: \(command.text), as you did before; type `retract` to go on without it"]
    }
    let (repeatKey, skipKey): (String, String) = (
      scene.keyLabel(.stepToSignificantEvent(1)), scene.keyLabel(.undo)
    )
    let words = world.phrase(for: [QuestionPart(command)])
    return [
      "Next: \(words), as before. \(repeatKey) repeats it, \(skipKey) goes on without it.",
      "Next: \(words). \(repeatKey) repeats it, \(skipKey) goes on without it.",
      "Next: \(words). \(skipKey) skips it.",
    ]
  }
}
