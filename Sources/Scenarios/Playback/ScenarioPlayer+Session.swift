internal import Language
internal import PBFT
internal import Simulation

/// Playback of saved sessions and timeline commands.
extension ScenarioPlayer {
  /// Replays a session; each of its checks counts as an expectation.
  mutating func play(
    _ session: Session, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(LanguageError) {
    var scenarioToReplay: Scenario = scenario
    scenarioToReplay.configuration = history.world.configuration
    if isControlRun {
      // A control run keeps every rule enabled and may differ from the saved run, so drop `rule`
      // commands and checks.
      scenarioToReplay.session?.lines.removeAll {
        if case .command(.rule) = $0.entry { true } else { $0.entry.checkedStep != nil }
      }
    }
    var replay: SessionReplay = SessionReplay(scenarioToReplay, plan: plan, limit: history.limit)
    defer {
      history = replay.history
      if !isControlRun { report = ReplayReport(replay, of: session, isPartial: false) }
    }
    while !replay.isFinished { try playNextLine(of: &replay, onEvents) }
  }

  private mutating func playNextLine(
    of replay: inout SessionReplay, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(LanguageError) {
    let stepsBefore: Int = replay.history.stepCount
    var steps: Int = .max
    var failure: SessionReplay.Failure?
    do throws(SessionReplay.Failure) { try replay.advance(for: &steps) } catch { failure = error }
    let saved: Session.Line = replay.line
    let line: Scenario.Line
    switch saved.entry {
    case .command(let command), .skipped(let command):
      line = Scenario.Line(saved.number, .command(command))
    case .time(let command): line = Scenario.Line(saved.number, .time(command))
    case .state, .check:
      let problem: String = failure?.text(in: replay) ?? "the replay differs from the saved run"
      outcomes.append(
        Outcome(
          line: saved.number,
          text: saved.entry.text.split(separator: " ").prefix(3).joined(separator: " "),
          failure: replay.verifier.lastMatch == saved ? nil : problem))
      return
    case .reached, .checksum, .heading: return
    }
    onEvents(line, [])
    replay.history.visitSteps(addedSince: stepsBefore) { onEvents(line, $0) }
    if case .refused(let rejection) = failure { try handleRejection(rejection, line) }
  }

  /// Runs a timeline command and reports the events of any new steps.
  ///
  /// Replayed steps were already reported when they first ran.
  mutating func play(
    _ command: TimeCommand, _ line: Scenario.Line, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(LanguageError) {
    onEvents(line, [])
    var rejection: CommandError?
    do throws(CommandError) {
      if case .forward(let count) = command {
        for _ in 0..<count { try advance(line, onEvents) }
      } else {
        let stepsBefore = history.stepCount
        defer { history.visitSteps(addedSince: stepsBefore) { onEvents(line, $0) } }
        try history.perform(command)
      }
    } catch {
      rejection = error
    }
    if let rejection { try handleRejection(rejection, line) }
  }

  private mutating func advance(
    _ line: Scenario.Line, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(CommandError) {
    let stepsBefore = history.stepCount
    let traceEvents = try history.advance()
    if history.stepCount > stepsBefore || !history.keepsPast { onEvents(line, traceEvents) }
  }

  /// Throws a rejected command as a scenario error, or records it as skipped in a control run.
  ///
  /// After an unmet `run until`, later commands cannot be expected to apply, so a rejection is only
  /// recorded as another failure.
  mutating func handleRejection(_ rejection: CommandError, _ line: Scenario.Line)
    throws(LanguageError)
  {
    let text = line.statement.text
    guard isControlRun else {
      if hasUnmetRunUntil {
        outcomes.append(Outcome(line: line.number, text: text, failure: rejection.description))
        return
      }
      throw LanguageError(
        line: line.number, column: 1, problem: "`\(text)`: \(rejection.description)")
    }
    skipped.append(Outcome(line: line.number, text: text, failure: rejection.description))
  }
}

extension History {
  /// Visits the steps added since the total over all branches was `count`; they are at the end of
  /// the current branch.
  fileprivate func visitSteps(addedSince count: Int, _ body: ([TraceEvent]) -> Void) {
    let added: Int = stepCount - count
    if added > 0 { visit((end - added + 1)...end, body) }
  }
}
