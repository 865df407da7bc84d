internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The sentences about the last event, the next event and what the cluster is waiting for.
///
/// Each array holds alternative wordings, the longest first.
extension CommentaryDrawing {
  var lastEvent: [String] {
    // While playback passes over routine background events, keep describing the last significant
    // event.
    let step: Int =
      scene.isRunning ? min(scene.playback.motion?.firstStep ?? world.step, world.step) : world.step
    if let command = history.skippedCommand(at: step) {
      return ["`\(command.text)` was skipped because it no longer applies."]
    }
    guard step > 0 else {
      return (isShowingError ? [] : [appendingHint("Nothing has happened yet; ", .begin)])
        + ["Nothing has happened yet."]
    }
    return Narrator(world).sentences(history.traceEvents(of: step))
  }

  /// Returns descriptions of the next event, found by performing it in a copy of the simulation.
  func nextEvent(hasHint: Bool) -> [String] {
    var command: Command = .step
    switch history.nextRecordedAction {
    case .wait: return ["Time passes."]
    case .skipped(let command):
      return ["`\(command.text)` will be skipped because it no longer applies."]
    case .command(let recorded): command = recorded
    case .steps: break
    case nil:
      guard world.next == nil else { break }
      let idle: String = "no events are pending"
      return [scene.hasOpenTask || !hasHint ? idle : appendingHint(idle + "; ", idleHint)]
    }
    var future: World = world
    guard let event = try? future.perform(command) else { return ["nothing"] }
    return Narrator(future).sentences(event).map { "\(future.now.rounded) s  \($0)" }
  }

  var waitingTexts: [String] {
    let wordings: [String] = Narrator(world, suggestsCommands: !scene.hasOpenTask)
      .awaitedDescriptions
    guard wordings.isEmpty else { return wordings.map { "Waiting for \($0)" } }
    let idle: String = "No client is waiting"
    return scene.lesson == nil && !hasHintAbove
      ? [appendingHint(idle + "; ", .request), idle] : [idle]
  }

  /// Whether the hint on what to do next goes in the next-event row; outside a lesson, it goes in a
  /// row above.
  var hasHintInNextEvent: Bool { scene.lesson != nil && !hasHintAbove }

  /// Whether an error or the text for step 0 already shows a hint; the screen shows only one hint
  /// at a time.
  private var hasHintAbove: Bool {
    isShowingError || world.step == 0 && scene.lesson?.isOver != false
  }

  private var isShowingError: Bool { !display.isPlainMode && notice?.isError == true }

  private var idleHint: NextStepHint {
    scene.lesson?.isOver == false ? .nextStop : .requestOrCommand
  }

  /// Appends a hint to a text, naming the keys as the user has bound them.
  private func appendingHint(_ text: String, _ hint: NextStepHint) -> String {
    let combined: String = text + scene.ascii(scene.hint(hint))
    return display.isPlainMode ? combined : scene.keys.translated(combined)
  }
}

/// The output of the `where` command: the current step and the cluster's status, one fact per line.
extension CommentaryDrawing {
  var whereLines: [String] {
    let history = history
    let name = history.branches[history.branch].name
    var lines = [
      "step \(history.step) of \(history.end) on branch \(name), \(EventFormatter.seconds(world.now))"
    ]
    lines.append("\(scene.cluster.replicaCount) replicas, \(scene.views.spoken)")
    lines.append(formatter.sentence(world.guarantee))
    let disabledRules = settings.rulesDisabledByUser
    if !disabledRules.isEmpty {
      lines.append("disabled rules: \(disabledRules.map(\.name).joined(separator: ", "))")
    }
    lines.append(
      world.gravestViolation.map { "VIOLATED: \(formatter.sentence($0))" }
        ?? "safe: no invariant is violated")
    if let note = history.note(at: history.step) { lines.append("note: \(note)") }
    lines +=
      WatchDrawing(scene: scene).watchedLines + (display.isPlainMode ? upcomingCommandOffer : [])
    return lines + [
      "last event: \(lastEvent[0])", "next event: \(nextEvent(hasHint: !hasHintAbove)[0])",
      "waiting: \(Narrator(world, suggestsCommands: !scene.hasOpenTask).reasonsForWaiting)",
    ]
  }

  /// The line that announces the upcoming command, the longest wording first; empty if there is none.
  var upcomingCommandOffer: [String] {
    guard let command = scene.upcomingCommand else { return [] }
    if display.isPlainMode {
      return ["next: \(command.text), as you did before; type `retract` to go on without it"]
    }
    let (repeatKey, skipKey): (String, String) = (scene.key(.skip(1)), scene.key(.retract))
    return [
      "Next: \(command.text), as you did before. \(repeatKey) repeats it, \(skipKey) goes on without it.",
      "Next: \(command.text). \(repeatKey) repeats it, \(skipKey) goes on without it.",
      "Next: \(command.text). \(skipKey) skips it.",
    ]
  }
}
