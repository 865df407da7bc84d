internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Search
internal import Simulation

/// Builds a scenario that replays an attack found by the search.
extension InitialSearchState {
  /// Returns a scenario that sets up the cluster, replays the attack and checks that the attack
  /// reaches its goal.
  ///
  /// The scenario pauses along the way to show `explanation`, sentence by sentence.
  func scenario(with attack: Attack, _ explanation: AttackExplanation) -> Scenario {
    var lines: [Scenario.Statement] = statements + [.lesson(.show(.diagram))]
    var replayWorld: World = world
    for (index, command) in attack.commands.enumerated() {
      lines += Self.lines(
        for: command, explanation.sentences.filter { $0.commandIndex == index }, in: &replayWorld)
    }
    func scenario(checking checks: [Scenario.Statement]) -> Scenario {
      Scenario(
        title: "An attack that reaches: \(attack.goal.text)", configuration: world.configuration,
        statements: lines.dropLast() + checks + lines.suffix(1))
    }
    // If the attack depends on a disabled protocol rule, the scenario should also check that the
    // attack fails with all rules enabled. Try that control run here to find out.
    let scenarioWithAllRulesCheck: Scenario = scenario(checking: [
      .expect(attack.goal), .controlExpectation(.not(attack.goal)),
    ])
    var player: ScenarioPlayer = ScenarioPlayer(
      scenarioWithAllRulesCheck, isControlRun: true, keepingPast: false)
    let isPreventedByRules: Bool =
      !world.settings.rulesDisabledByUser.isEmpty && (try? player.play()) != nil && player.passed
    return isPreventedByRules
      ? scenarioWithAllRulesCheck : scenario(checking: [.expect(attack.goal)])
  }

  /// Returns scenario statements that perform `command` and show `sentences` as narration.
  ///
  /// A `run` command is split so that the scenario stops at each narrated event. The times of the
  /// stops are rounded up to whole milliseconds.
  private static func lines(
    for command: Command, _ sentences: [BranchBuilder.StepNote], in world: inout World
  ) -> [Scenario.Statement] {
    var (lines, now): ([Scenario.Statement], Int) = ([], world.now.microseconds)
    let startStep: Int = world.step
    let events: [TraceEvent] = (try? world.perform(command)) ?? []
    let endMicroseconds: Int = world.now.microseconds
    var sentencesAfterCommand: [String] = []
    for sentence in sentences {
      let eventTime: Int =
        events.first { $0.step == startStep + sentence.offset }?.time.microseconds
        ?? endMicroseconds
      let pauseMicroseconds: Int = (eventTime + 999) / 1_000 * 1_000
      guard pauseMicroseconds < endMicroseconds else {
        sentencesAfterCommand.append(sentence.text)
        continue
      }
      if pauseMicroseconds > now {
        lines.append(.command(.run(Duration(microseconds: pauseMicroseconds - now))))
      }
      lines.append(.stop(sentence.text))
      now = pauseMicroseconds
    }
    let lastCommand: Command =
      if case .run = command { .run(Duration(microseconds: endMicroseconds - now)) } else {
        command
      }
    return lines + [.command(lastCommand)] + sentencesAfterCommand.dropLast().map { .say($0) }
      + sentencesAfterCommand.suffix(1).map { .stop($0) }
  }
}
