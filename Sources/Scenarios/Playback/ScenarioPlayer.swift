internal import Explanations
package import Language
internal import PBFT
package import Simulation

/// Plays a scenario from its first line to its last on its own history, and checks its
/// expectations.
package struct ScenarioPlayer: Sendable {
  package let scenario: Scenario
  package internal(set) var history: History
  /// The simulations of other protocols that receive the same commands; they catch up when they are
  /// queried.
  package internal(set) var mirrors: [MirroredSimulation] = []
  /// What has been expected, and whether it was so.
  package internal(set) var outcomes: [Outcome] = []
  /// What is right, by the place of the line that reveals it.
  package internal(set) var solutions: [Int: Solution] = [:]
  /// What the lesson points at and turns to, until its next stop.
  var pointed: [Int] = []
  /// Whether this is the control: the same page with every rule on.
  package let withRules: Bool
  /// Only in the control: the commands that made no sense in it, and why.
  package internal(set) var skipped: [Outcome] = []
  /// Whether a `run until` was not met.
  var hasMissed = false
  /// How the session is replayed, if there is one.
  let plan: SessionReplay.Plan
  package internal(set) var report: ReplayReport = ReplayReport()

  /// An `expect`, a `control`, a `run until` or a `check`, and whether it came true; or a command that was skipped,
  /// and why.
  package struct Outcome: Hashable, Sendable {
    /// Counted from one.
    package let line: Int
    /// The line of the script.
    package let text: String
    /// Why it did not come true; nil when it did.
    package let failure: String?
    /// The chain of reasons, a cause further in than what it causes.
    package let reasons: [String]

    init(line: Int, text: String, failure: String?, because reasons: [String] = []) {
      (self.line, self.text, self.failure, self.reasons) = (line, text, failure, reasons)
    }

    package var passed: Bool { failure == nil }
  }

  /// A player of this script, or of its control.
  ///
  /// In the control no rule is ever off, and n = 3 becomes n = 4. `control` lines are checked instead of
  /// `expect` lines, and a command that makes no sense there is skipped.
  ///
  /// Without the past, which a page that goes back in time needs, memory stays flat and no limit is set.
  package init(
    _ scenario: Scenario, withRules: Bool = false, limit: Int = History.ordinaryLimit,
    keepingPast keepsPast: Bool = true
  ) {
    self.scenario = scenario
    self.withRules = withRules
    var configuration = scenario.configuration
    if withRules {
      configuration.settings.rulesOff = Settings(of: configuration.settings.protocol).rulesOff
      if !configuration.settings.cluster.hasRightSize { configuration.settings.cluster = .four }
    }
    plan = withRules ? SessionReplay.Plan() : SessionLoader.plan(for: scenario, limit: limit)
    plan.apply(to: &configuration.settings)
    mirrors = scenario.otherProtocols.map { MirroredSimulation(of: $0, beside: configuration) }
    if keepsPast || scenario.needsHistory {
      history = History(configuration, limit: limit)
    } else {
      history = History(
        withoutPast: configuration,
        observing: scenario.needsMemory ? .everything : .everything.subtracting(.memory))
    }
  }

  /// Whether every expectation so far was met.
  package var passed: Bool { outcomes.allSatisfy(\.passed) && report.matches }

  /// Plays the whole script, and hands on what happens as it comes, step by step.
  ///
  /// Of a page with a session the session is played: what was done, from the start.
  /// - Throws: `LanguageError`, with the line, for a command that makes no sense at its moment. An expectation
  ///   that does not come true is no error but an outcome.
  package mutating func play(
    tell: (Scenario.Line, [TraceEvent]) -> Void = { _, _ in }
  ) throws(LanguageError) {
    if let session = scenario.session { return try play(session, tell) }
    for (index, line) in scenario.lines.enumerated() {
      if line.statement.isStop, !withRules { checkPointers() }
      switch line.statement {
      case .say, .stop: tell(line, [])
      case .lesson:
        if !withRules { checkLessonLine(index) }
        tell(line, [])
      case .expect(let condition):
        check(condition, line, unless: withRules)
        tell(line, [])
      case .control(let condition):
        check(condition, line, unless: !withRules)
        tell(line, [])
      case .time(let command): try play(command, line, tell)
      case .command(.rule) where withRules: tell(line, [])
      case .command(let command) where withRules: playControl(command, line, tell)
      case .command(.runUntil(let condition, let limit)):
        do throws(CommandError) {
          try history.perform(.runUntil(condition, within: limit)) { tell(line, $0) }
          outcomes.append(Outcome(line: line.number, text: line.statement.text, failure: nil))
        } catch {
          outcomes.append(
            Outcome(
              line: line.number, text: line.statement.text, failure: error.description,
              because: whyNot(condition)))
          hasMissed = true
        }
      case .command(let command):
        do throws(CommandError) {
          try history.perform(command) { tell(line, $0) }
        } catch {
          try refuse(error, line)
        }
      }
    }
  }

  func whyNot(_ condition: Condition) -> [String] {
    history.world.formatter.whyNot(condition, in: history.world)
  }

  /// A command of the control: what it would have waited for, or acted on, may never come.
  private mutating func playControl(
    _ command: Command, _ line: Scenario.Line, _ tell: (Scenario.Line, [TraceEvent]) -> Void
  ) {
    do throws(CommandError) {
      try history.perform(command) { tell(line, $0) }
    } catch {
      skipped.append(
        Outcome(line: line.number, text: line.statement.text, failure: error.description))
    }
  }

  /// What is not checked must make sense all the same, except in the control.
  private mutating func check(
    _ condition: Condition, _ line: Scenario.Line, unless isIdle: Bool
  ) {
    if isIdle, withRules { return }
    do throws(CommandError) {
      try history.world.resolve(condition)
      if isIdle { return }
      outcomes.append(
        Outcome(
          line: line.number, text: line.statement.text,
          failure: history.world.meets(expectation: condition)
            ? nil
            : "not true at step \(history.step), \(EventFormatter.seconds(history.world.now))",
          because: whyNot(condition)))
      for index in mirrors.indices { check(condition, line, in: index) }
    } catch {
      outcomes.append(
        Outcome(line: line.number, text: line.statement.text, failure: error.description))
    }
  }

  /// The same of a world beside; what it does not have is not expected of it.
  private mutating func check(_ condition: Condition, _ line: Scenario.Line, in index: Int) {
    mirrors[index].follow(history)
    let world = mirrors[index].world
    guard (try? world.resolve(condition)) != nil, !world.meets(expectation: condition) else {
      return
    }
    outcomes.append(
      Outcome(
        line: line.number, text: line.statement.text,
        failure: "not true in the \(mirrors[index].protocol.name) cluster at "
          + "\(EventFormatter.seconds(world.now))"))
  }
}
