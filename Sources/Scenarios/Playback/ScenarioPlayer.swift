internal import Explanations
package import Language
internal import PBFT
package import Simulation

/// Plays a whole scenario in a new simulation and checks its expectations.
package struct ScenarioPlayer: Sendable {
  package let scenario: Scenario
  package internal(set) var history: History
  /// Simulations that run the same commands under other protocols, such as Multi-Paxos, for
  /// comparison.
  ///
  /// They are updated on demand.
  package internal(set) var comparedSimulations: [MirroredSimulation] = []
  /// The pass or fail results of the scenario lines checked so far.
  package internal(set) var outcomes: [LineResult] = []
  /// The right answers to the questions that the lesson has asked so far.
  ///
  /// The dictionary is keyed by the index of each question's `reveal` statement in
  /// `scenario.lines`.
  package internal(set) var questionSolutions: [Int: Solution] = [:]
  /// The outcomes so far, keyed by the index of their `outcome` or `play-answer` line.
  package internal(set) var reachedOutcomes: [Int: ReachedOutcome] = [:]
  var questionTracker: QuestionTracker = QuestionTracker(after: 0)
  /// The indices of the scenario's `highlight` and `show message` statements that still need
  /// checking.
  ///
  /// Each statement names an item to display. That item must exist by the time the lesson next
  /// waits for the user.
  var uncheckedHighlightLines: [Int] = []
  /// Whether the player ignores the scenario's instructions to disable protocol rules.
  ///
  /// Such a run is the control in an experiment: it shows how the unmodified protocol behaves.
  package let keepsRulesEnabled: Bool
  /// The commands that the player skipped because the simulation rejected them.
  ///
  /// The player skips commands only if `keepsRulesEnabled` is true.
  package internal(set) var skippedCommands: [LineResult] = []
  /// The warnings about the lines played so far.
  package private(set) var warnings: [LineWarning] = []
  /// Whether an earlier `run until` command failed to reach its condition.
  var hasFailedRunUntilCommand = false
  /// The replay options, used if the scenario file contains a recorded session.
  let replayPlan: SessionReplay.Plan
  package internal(set) var report: ReplayReport = ReplayReport()

  /// Whether one statement of a scenario, such as an `expect` assertion, passed or failed.
  package struct LineResult: Hashable, Sendable {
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
  /// Set `keepsRulesEnabled` to see how the unmodified protocol behaves. The player then:
  /// - ignores the scenario's instructions to disable protocol rules;
  /// - uses four replicas if the scenario's cluster is too small to tolerate f faults;
  /// - checks the assertions marked `control` instead of those marked `expect`;
  /// - skips the commands that the simulation rejects.
  ///
  /// Set `keepsPast` to false to save memory. Unless the scenario needs its past steps, the player
  /// then discards them and ignores the step limit.
  package init(
    _ scenario: Scenario, keepsRulesEnabled: Bool = false, limit: Int = History.defaultLimit,
    keepingPast keepsPast: Bool = true
  ) {
    self.scenario = scenario
    self.keepsRulesEnabled = keepsRulesEnabled
    var configuration = scenario.configuration
    if keepsRulesEnabled {
      configuration.settings.rulesOff = Settings(of: configuration.settings.protocol).rulesOff
      if !configuration.settings.cluster.hasEnoughReplicas {
        configuration.settings.cluster = .four
      }
    }
    replayPlan =
      keepsRulesEnabled ? SessionReplay.Plan() : SessionLoader.plan(for: scenario, limit: limit)
    replayPlan.apply(to: &configuration.settings)
    comparedSimulations = scenario.otherProtocols.map {
      MirroredSimulation(of: $0, beside: configuration)
    }
    if keepsPast || scenario.needsHistory {
      history = History(configuration, limit: limit)
    } else {
      history = History(
        withoutPast: configuration,
        observing: scenario.needsPastMessagesAndResults
          ? .everything : .everything.subtracting(.fullHistory))
    }
  }

  /// Whether every checked line has passed so far, and any replayed session matches the saved run.
  package var passed: Bool { outcomes.allSatisfy(\.passed) && report.matchesSavedRun }

  /// Plays the scenario, passing each line and its events to `onEvents`.
  ///
  /// If the scenario file contains a recorded session, that session is replayed instead.
  ///
  /// A failed `expect` or `run until` is recorded, and playback continues. If the simulation
  /// rejects any other command, this method normally throws; see `handleRejection` for the
  /// exceptions.
  package mutating func play(
    onEvents: (Scenario.Line, [TraceEvent]) -> Void = { _, _ in }
  ) throws(LanguageError) {
    if let session = scenario.session { return try play(session, onEvents) }
    for (index, line) in scenario.lines.enumerated() {
      if let text = history.warning(before: line.statement) {
        warnings.append(LineWarning(line: line.number, text: text))
      }
      if line.statement.isLessonStop, !keepsRulesEnabled { checkHighlights() }
      questionTracker.note(line.statement, at: history.step)
      switch line.statement {
      case .say, .lessonStop: onEvents(line, [])
      case .lesson(.outcome): try playAnswer(at: index, onEvents)
      case .lesson:
        if !keepsRulesEnabled { checkLessonLine(index) }
        onEvents(line, [])
      case .expect(let condition):
        check(condition, line, unless: keepsRulesEnabled)
        onEvents(line, [])
      case .expectWithAllRules(let condition):
        check(condition, line, unless: !keepsRulesEnabled)
        onEvents(line, [])
      case .historyCommand(let command): try play(command, line, onEvents)
      case .command(.rule) where keepsRulesEnabled: onEvents(line, [])
      case .command(let command) where keepsRulesEnabled: performOrSkip(command, line, onEvents)
      case .command(.runUntil(let condition, let limit)):
        do throws(CommandError) {
          try history.perform(.runUntil(condition, within: limit)) { onEvents(line, $0) }
          outcomes.append(LineResult(line: line.number, text: line.statement.text, failure: nil))
        } catch {
          outcomes.append(
            LineResult(
              line: line.number, text: line.statement.text, failure: error.description,
              because: failureReasons(condition)))
          hasFailedRunUntilCommand = true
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
  /// A scenario written for a weakened protocol may refer to messages that the unmodified protocol
  /// never sends.
  private mutating func performOrSkip(
    _ command: Command, _ line: Scenario.Line, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void
  ) {
    do throws(CommandError) {
      try history.perform(command) { onEvents(line, $0) }
    } catch {
      skippedCommands.append(
        LineResult(line: line.number, text: line.statement.text, failure: error.description))
    }
  }

  /// Records whether an expected condition holds, unless `isSkipped` is true.
  private mutating func check(
    _ condition: Condition, _ line: Scenario.Line, unless isSkipped: Bool
  ) {
    if isSkipped, keepsRulesEnabled { return }
    do throws(CommandError) {
      // Validate the condition before skipping it, so that a mistake in it is still reported.
      let isMet: Bool = try history.world.check(expectation: condition)
      if isSkipped { return }
      outcomes.append(
        LineResult(
          line: line.number, text: line.statement.text,
          failure: isMet
            ? nil
            : "not true at step \(history.step), \(EventFormatter.secondsText(history.world.now))",
          because: failureReasons(condition)))
      for index in comparedSimulations.indices { check(condition, line, in: index) }
    } catch {
      outcomes.append(
        LineResult(line: line.number, text: line.statement.text, failure: error.description))
    }
  }

  /// Checks an expectation under another protocol, and records a failure if it is not met.
  ///
  /// `index` selects one of `comparedSimulations`. A condition that does not apply to that
  /// simulation is ignored.
  private mutating func check(_ condition: Condition, _ line: Scenario.Line, in index: Int) {
    comparedSimulations[index].follow(history)
    let world = comparedSimulations[index].world
    guard (try? world.check(expectation: condition)) == false else {
      return
    }
    outcomes.append(
      LineResult(
        line: line.number, text: line.statement.text,
        failure: "not true in the \(comparedSimulations[index].protocol.name) cluster at "
          + "\(EventFormatter.secondsText(world.now))"))
  }
}
