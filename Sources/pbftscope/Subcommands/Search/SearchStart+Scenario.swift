internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Search
internal import Simulation

/// Converts an attack that the search found into a scenario.
extension SearchStart {
  /// Returns a scenario that reaches the search's start state, replays the attack and checks that
  /// the goal condition holds.
  ///
  /// The scenario pauses to show the sentences of `explanation`.
  func scenario(with attack: Attack, _ explanation: AttackExplanation) -> Scenario {
    var lines: [Scenario.Statement] = statements + [.lesson(.show(.diagram))]
    var replay: World = world
    for (index, command) in attack.commands.enumerated() {
      lines += Self.lines(
        for: command, explanation.sentences.filter { $0.command == index }, in: &replay)
    }
    func scenario(checking checks: [Scenario.Statement]) -> Scenario {
      Scenario(
        title: "An attack that reaches: \(attack.goal.text)", configuration: world.configuration,
        statements: lines.dropLast() + checks + lines.suffix(1))
    }
    // A scenario's `control` line is checked in a run with all rules enabled. If the attack fails
    // in that run, the disabled rules are its cause.
    let controlled: Scenario = scenario(checking: [
      .expect(attack.goal), .control(.not(attack.goal)),
    ])
    var player: ScenarioPlayer = ScenarioPlayer(controlled, isControlRun: true, keepingPast: false)
    let isPrevented: Bool =
      !world.settings.rulesDisabledByUser.isEmpty && (try? player.play()) != nil && player.passed
    return isPrevented ? controlled : scenario(checking: [.expect(attack.goal)])
  }

  /// Returns the scenario lines for a command and the sentences that explain it.
  ///
  /// A `run` command is split into shorter runs, so that each sentence appears when the event that
  /// it describes happens, rounded up to a millisecond.
  private static func lines(
    for command: Command, _ sentences: [BranchBuilder.StepNote], in world: inout World
  ) -> [Scenario.Statement] {
    var (lines, now): ([Scenario.Statement], Int) = ([], world.now.microseconds)
    let start: Int = world.step
    let events: [TraceEvent] = (try? world.perform(command)) ?? []
    let end: Int = world.now.microseconds
    var atEnd: [String] = []
    for sentence in sentences {
      let eventTime: Int =
        events.first { $0.step == start + sentence.offset }?.time.microseconds ?? end
      let time: Int = (eventTime + 999) / 1_000 * 1_000
      guard time < end else {
        atEnd.append(sentence.text)
        continue
      }
      if time > now { lines.append(.command(.run(Duration(microseconds: time - now)))) }
      lines.append(.stop(sentence.text))
      now = time
    }
    let rest: Command =
      if case .run = command { .run(Duration(microseconds: end - now)) } else { command }
    return lines + [.command(rest)] + atEnd.dropLast().map { .say($0) }
      + atEnd.suffix(1).map { .stop($0) }
  }
}
