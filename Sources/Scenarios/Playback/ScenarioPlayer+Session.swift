internal import Language
internal import PBFT
internal import Simulation

/// Sessions, and whatever else goes through a history both ways.
extension ScenarioPlayer {
  /// Replays a session; each of its checks counts as an expectation.
  mutating func play(
    _ session: Session, _ tell: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(LanguageError) {
    var played: Scenario = scenario
    played.configuration = history.world.configuration
    if withRules {
      // In the control everything may come out differently.
      played.session?.lines.removeAll {
        if case .command(.rule) = $0.entry { true } else { $0.entry.checkedStep != nil }
      }
    }
    var replay: SessionReplay = SessionReplay(played, plan: plan, limit: history.limit)
    defer {
      history = replay.history
      if !withRules { report = ReplayReport(replay, of: session, isPartial: false) }
    }
    while !replay.isFinished { try playNextLine(of: &replay, tell) }
  }

  private mutating func playNextLine(
    of replay: inout SessionReplay, _ tell: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(LanguageError) {
    let before: Int = replay.history.stepCount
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
    tell(line, [])
    replay.history.visitSteps(addedSince: before) { tell(line, $0) }
    if case .refused(let refusal) = failure { try refuse(refusal, line) }
  }

  /// Carries out a line, and tells what happened in it for the first time.
  ///
  /// Steps that are played a second time have been reported before.
  mutating func play(
    _ command: TimeCommand, _ line: Scenario.Line, _ tell: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(LanguageError) {
    tell(line, [])
    var refusal: CommandError?
    do throws(CommandError) {
      if case .forward(let count) = command {
        for _ in 0..<count { try advance(line, tell) }
      } else {
        let before = history.stepCount
        defer { history.visitSteps(addedSince: before) { tell(line, $0) } }
        try history.perform(command)
      }
    } catch {
      refusal = error
    }
    if let refusal { try refuse(refusal, line) }
  }

  private mutating func advance(
    _ line: Scenario.Line, _ tell: (Scenario.Line, [TraceEvent]) -> Void
  ) throws(CommandError) {
    let before = history.stepCount
    let traceEvents = try history.advance()
    if history.stepCount > before || !history.keepsPast { tell(line, traceEvents) }
  }

  /// What makes no sense is a mistake in the page; in the control it is left out.
  ///
  /// Behind a `run until` that was not met nobody can know what still makes sense: there it is one thing more that
  /// did not come true.
  mutating func refuse(_ refusal: CommandError, _ line: Scenario.Line) throws(LanguageError) {
    let text = line.statement.text
    guard withRules else {
      if hasMissed {
        outcomes.append(Outcome(line: line.number, text: text, failure: refusal.description))
        return
      }
      throw LanguageError(
        line: line.number, column: 1, problem: "`\(text)`: \(refusal.description)")
    }
    skipped.append(Outcome(line: line.number, text: text, failure: refusal.description))
  }
}

extension History {
  /// Visits the steps added since all branches had `count`; they are the last of the present branch.
  fileprivate func visitSteps(addedSince count: Int, _ body: ([TraceEvent]) -> Void) {
    let added: Int = stepCount - count
    if added > 0 { visit((end - added + 1)...end, body) }
  }
}
