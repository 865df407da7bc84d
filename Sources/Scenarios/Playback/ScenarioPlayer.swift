internal import Explanations
package import Language
internal import PBFT
package import Simulation

/// Plays a whole scenario in a new simulation and checks its expectations.
package struct ScenarioPlayer: Sendable {
  package let scenario: Scenario
  package internal(set) var history: History
  /// The simulations of the other protocols being compared, which receive the same commands.
  ///
  /// Each is brought up to date only when it is queried.
  package internal(set) var comparedSimulations: [MirroredSimulation] = []
  /// The result of each expectation checked so far.
  package internal(set) var outcomes: [Outcome] = []
  /// The correct answer to each of the lesson's questions, keyed by the index of the scenario line
  /// that reveals the answer.
  package internal(set) var solutions: [Int: Solution] = [:]
  /// The indices of the scenario lines that have highlighted something on screen since the lesson
  /// last paused.
  ///
  /// At the next pause, the player checks that each highlighted item exists.
  var pendingHighlights: [Int] = []
  /// Whether the scenario is played without disabling any protocol rules, like the control in an
  /// experiment.
  package let isControlRun: Bool
  /// The commands that the simulation rejected and the player skipped; empty unless `isControlRun`
  /// is true.
  package internal(set) var skippedCommands: [Outcome] = []
  /// Whether an earlier `run until` command failed to reach its condition.
  var hasMissedStopCondition = false
  /// The options for replaying the scenario's saved session, if it has one.
  let replayPlan: SessionReplay.Plan
  package internal(set) var report: ReplayReport = ReplayReport()

  /// Whether one line of a scenario passed or failed, and why.
  ///
  /// Examples are an expectation, a lesson's answer, a saved session's hash and a rejected command.
  package struct Outcome: Hashable, Sendable {
    /// The line number, counted from one.
    package let line: Int
    /// The text of the scenario's line.
    package let text: String
    /// The reason why the line failed; nil if it passed.
    package let failure: String?
    /// The explanation of a failure, one reason per line, with causes indented.
    package let reasons: [String]

    init(line: Int, text: String, failure: String?, because reasons: [String] = []) {
      (self.line, self.text, self.failure, self.reasons) = (line, text, failure, reasons)
    }

    package var passed: Bool { failure == nil }
  }

  /// Creates a player for a scenario.
  ///
  /// If `isControlRun` is true, the player shows how the unmodified protocol behaves. It disables
  /// no rules, and uses four replicas if the scenario has too few. It checks the scenario's
  /// `control` lines instead of its `expect` lines, and skips rejected commands.
  ///
  /// If `keepsPast` is false, the player discards past steps, unless the scenario needs them. That
  /// saves memory, and the step limit `limit` then does not apply.
  package init(
    _ scenario: Scenario, isControlRun: Bool = false, limit: Int = History.defaultLimit,
    keepingPast keepsPast: Bool = true
  ) {
    self.scenario = scenario
    self.isControlRun = isControlRun
    var configuration = scenario.configuration
    if isControlRun {
      configuration.settings.rulesOff = Settings(of: configuration.settings.protocol).rulesOff
      if !configuration.settings.cluster.hasEnoughReplicas {
        configuration.settings.cluster = .four
      }
    }
    replayPlan =
      isControlRun ? SessionReplay.Plan() : SessionLoader.plan(for: scenario, limit: limit)
    replayPlan.apply(to: &configuration.settings)
    comparedSimulations = scenario.otherProtocols.map {
      MirroredSimulation(of: $0, beside: configuration)
    }
    if keepsPast || scenario.needsHistory {
      history = History(configuration, limit: limit)
    } else {
      history = History(
        withoutPast: configuration,
        observing: scenario.needsPastRecords ? .everything : .everything.subtracting(.fullHistory))
    }
  }

  /// Whether every checked line has passed so far, and any replayed session matches the saved run.
  package var passed: Bool { outcomes.allSatisfy(\.passed) && report.matchesSavedRun }

  /// Plays the whole scenario, passing each line and the events of each step to `onEvents`.
  ///
  /// If the scenario has a saved session, the session is replayed from the start instead.
  /// - Throws: `LanguageError`, with the line, if the simulation rejects a command. If
  ///   `isControlRun` is true or a `run until` has failed, the rejection is only recorded. An unmet
  ///   expectation is never thrown.
  package mutating func play(
    onEvents: (Scenario.Line, [TraceEvent]) -> Void = { _, _ in }
  ) throws(LanguageError) {
    if let session = scenario.session { return try play(session, onEvents) }
    for (index, line) in scenario.lines.enumerated() {
      if line.statement.pausesLesson, !isControlRun { checkHighlights() }
      switch line.statement {
      case .say, .stop: onEvents(line, [])
      case .lesson:
        if !isControlRun { checkLessonLine(index) }
        onEvents(line, [])
      case .expect(let condition):
        check(condition, line, unless: isControlRun)
        onEvents(line, [])
      case .controlExpectation(let condition):
        check(condition, line, unless: !isControlRun)
        onEvents(line, [])
      case .timeCommand(let command): try play(command, line, onEvents)
      case .command(.rule) where isControlRun: onEvents(line, [])
      case .command(let command) where isControlRun: playInControlRun(command, line, onEvents)
      case .command(.runUntil(let condition, let limit)):
        do throws(CommandError) {
          try history.perform(.runUntil(condition, within: limit)) { onEvents(line, $0) }
          outcomes.append(Outcome(line: line.number, text: line.statement.text, failure: nil))
        } catch {
          outcomes.append(
            Outcome(
              line: line.number, text: line.statement.text, failure: error.description,
              because: failureReasons(condition)))
          hasMissedStopCondition = true
        }
      case .command(let command):
        do throws(CommandError) {
          try history.perform(command) { onEvents(line, $0) }
        } catch {
          try handleRejection(error, line)
        }
      }
    }
  }

  func failureReasons(_ condition: Condition) -> [String] {
    history.world.formatter.whyNot(condition, in: history.world)
  }

  /// Runs a command, and records it as skipped if the simulation rejects it.
  ///
  /// The scenario's disabled rules stay enabled in this run, so a command may refer to a message or
  /// event that never occurs.
  private mutating func playInControlRun(
    _ command: Command, _ line: Scenario.Line, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) {
    do throws(CommandError) {
      try history.perform(command) { onEvents(line, $0) }
    } catch {
      skippedCommands.append(
        Outcome(line: line.number, text: line.statement.text, failure: error.description))
    }
  }

  /// Records whether an expected condition holds.
  ///
  /// If `isSkipped` is true, the condition is not evaluated. An invalid condition is then still
  /// recorded as a failure, unless `isControlRun` is true.
  private mutating func check(
    _ condition: Condition, _ line: Scenario.Line, unless isSkipped: Bool
  ) {
    if isSkipped, isControlRun { return }
    do throws(CommandError) {
      try history.world.validate(condition)
      if isSkipped { return }
      outcomes.append(
        Outcome(
          line: line.number, text: line.statement.text,
          failure: history.world.meets(expectation: condition)
            ? nil
            : "not true at step \(history.step), \(EventFormatter.seconds(history.world.now))",
          because: failureReasons(condition)))
      for index in comparedSimulations.indices { check(condition, line, in: index) }
    } catch {
      outcomes.append(
        Outcome(line: line.number, text: line.statement.text, failure: error.description))
    }
  }

  /// Records a failure if `condition` is false in `comparedSimulations[index]`, which runs another
  /// protocol.
  ///
  /// A condition that is invalid for that simulation is ignored.
  private mutating func check(_ condition: Condition, _ line: Scenario.Line, in index: Int) {
    comparedSimulations[index].follow(history)
    let world = comparedSimulations[index].world
    guard (try? world.validate(condition)) != nil, !world.meets(expectation: condition) else {
      return
    }
    outcomes.append(
      Outcome(
        line: line.number, text: line.statement.text,
        failure: "not true in the \(comparedSimulations[index].protocol.name) cluster at "
          + "\(EventFormatter.seconds(world.now))"))
  }
}
