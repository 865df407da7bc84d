internal import Language
internal import PBFT
internal import Simulation

/// Playback of saved sessions and of commands that navigate or annotate the history, such as
/// `back`.
extension ScenarioPlayer {
  /// Replays a saved session.
  ///
  /// Unless `keepsRulesEnabled` is set, the file's state and event hashes are checked against the
  /// replay, and the results are added to `outcomes`.
  mutating func play(
    _ session: Session, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(LanguageError) {
    var scenarioToReplay: Scenario = scenario
    scenarioToReplay.configuration = history.world.configuration
    if keepsRulesEnabled {
      // A control run repeats the session with every protocol rule enabled. Remove the `rule`
      // commands, and also the saved hashes, which may no longer match.
      scenarioToReplay.session?.lines.removeAll {
        if case .command(.rule) = $0.entry { true } else { $0.entry.stepToVerify != nil }
      }
    }
    var replay: SessionReplay = SessionReplay(
      scenarioToReplay, plan: replayPlan, limit: history.limit)
    defer {
      history = replay.history
      if !keepsRulesEnabled { report = ReplayReport(replay, of: session, isPartial: false) }
    }
    while !replay.isFinished { try playNextLine(of: &replay, onEvents) }
  }

  private mutating func playNextLine(
    of replay: inout SessionReplay, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(LanguageError) {
    let previousStepCount: Int = replay.history.stepCount
    var remainingSteps: Int = .max
    var failure: SessionReplay.Failure?
    do throws(SessionReplay.Failure) { try replay.advance(for: &remainingSteps) } catch {
      failure = error
    }
    let savedLine: Session.Line = replay.currentLine
    let line: Scenario.Line
    switch savedLine.entry {
    case .command(let command), .skipped(let command):
      line = Scenario.Line(savedLine.number, .command(command))
    case .historyCommand(let command):
      line = Scenario.Line(savedLine.number, .historyCommand(command))
    case .stateHash, .eventHash:
      let problem: String = failure?.text(in: replay) ?? "the replay differs from the saved run"
      outcomes.append(
        LineResult(
          line: savedLine.number,
          text: savedLine.entry.text.split(separator: " ").prefix(3).joined(separator: " "),
          failure: replay.verifier.lastMatchingLine == savedLine ? nil : problem))
      return
    case .note(let text, _): line = Scenario.Line(savedLine.number, .historyCommand(.note(text)))
    case .question, .reachedLessonStop, .checksum, .header, .screen, .screenOfNote, .saved,
      .partList:
      return
    }
    onEvents(line, [])
    replay.history.visitSteps(addedSince: previousStepCount) { onEvents(line, $0) }
    if case .commandRejected(let rejection) = failure { try handleRejection(rejection, line) }
  }

  /// Runs a command that navigates or annotates the history, such as `back` or `next view`.
  ///
  /// Only newly simulated steps are passed to `onEvents`, because the others were reported when
  /// they first ran.
  mutating func play(
    _ command: TimeCommand, _ line: Scenario.Line, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(LanguageError) {
    onEvents(line, [])
    var rejection: CommandError?
    do throws(CommandError) {
      if case .forward(let count) = command {
        for _ in 0..<count { try playOneStep(line, onEvents) }
      } else {
        let previousStepCount = history.stepCount
        defer { history.visitSteps(addedSince: previousStepCount) { onEvents(line, $0) } }
        try history.perform(command)
      }
    } catch {
      rejection = error
    }
    if let rejection { try handleRejection(rejection, line) }
  }

  private mutating func playOneStep(
    _ line: Scenario.Line, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(CommandError) {
    let previousStepCount = history.stepCount
    let traceEvents = try history.advance()
    if history.stepCount > previousStepCount || !history.keepsPast { onEvents(line, traceEvents) }
  }

  /// Handles a command that the simulation rejected, normally by throwing an error.
  ///
  /// The rejection is recorded instead if an earlier `run until` failed, or if the scenario is
  /// being rerun with every protocol rule enabled.
  mutating func handleRejection(_ rejection: CommandError, _ line: Scenario.Line)
    throws(LanguageError)
  {
    let text = line.statement.text
    guard keepsRulesEnabled else {
      if hasFailedRunUntilCommand {
        // An earlier `run until` failed and probably caused this rejection, so record the rejection
        // instead of throwing.
        outcomes.append(LineResult(line: line.number, text: text, failure: rejection.description))
        return
      }
      throw LanguageError(
        line: line.number, column: 1, problem: "`\(text)`: \(rejection.description)")
    }
    skippedCommands.append(
      LineResult(line: line.number, text: text, failure: rejection.description))
  }
}

extension History {
  /// Calls `body` with the events of each step that was added since the history had `count` steps.
  ///
  /// The added steps must be at the end of the current branch.
  func visitSteps(addedSince count: Int, _ body: ([TraceEvent]) -> Void) {
    let addedStepCount: Int = stepCount - count
    if addedStepCount > 0 { visit((end - addedStepCount + 1)...end, body) }
  }
}
