internal import AttackExplanations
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
    var scenarioStatements: [Scenario.Statement] =
      statements + [.lesson(.show(.diagram))] + explanation.introduction.flatMap(Self.stops)
    var replayWorld: World = world
    for (index, command) in attack.commands.enumerated() {
      scenarioStatements += Self.narratedStatements(
        for: command, explanation.sentences.filter { $0.commandIndex == index }, in: &replayWorld)
    }
    scenarioStatements += explanation.conclusion.flatMap(Self.stops)
    func scenario(checking checks: [Scenario.Statement]) -> Scenario {
      Scenario(
        title: "An attack that reaches: \(attack.goal.text)", configuration: world.configuration,
        statements: scenarioStatements.dropLast() + checks + scenarioStatements.suffix(1))
    }
    // If a protocol rule is disabled, replay the attack with all rules enabled. If the attack then
    // fails, the scenario includes this control run as a second check.
    let scenarioWithControlRun: Scenario = scenario(checking: [
      .expect(attack.goal), .expectWithAllRules(.not(attack.goal)),
    ])
    var player: ScenarioPlayer = ScenarioPlayer(
      scenarioWithControlRun, keepsRulesEnabled: true, keepingPast: false)
    let isPreventedByRules: Bool =
      !world.settings.rulesDisabledByUser.isEmpty && (try? player.play()) != nil && player.passed
    return isPreventedByRules
      ? scenarioWithControlRun : scenario(checking: [.expect(attack.goal)])
  }

  /// Returns scenario statements that perform `command` and show `sentences` as narration.
  ///
  /// A `run` command is split so that the scenario stops at each narrated event. The times of the
  /// stops are rounded up to whole milliseconds.
  private static func narratedStatements(
    for command: Command, _ sentences: [BranchBuilder.StepNote], in world: inout World
  ) -> [Scenario.Statement] {
    var (lines, now): ([Scenario.Statement], Int) = ([], world.now.microseconds)
    let startStep: Int = world.step
    let events: [TraceEvent] = (try? world.perform(command)) ?? []
    let endTimeMicroseconds: Int = world.now.microseconds
    var sentencesAfterCommand: [String] = []
    for sentence in sentences {
      let eventTime: Int =
        events.first { $0.step == startStep + sentence.offset }?.time.microseconds
        ?? endTimeMicroseconds
      let stopTimeMicroseconds: Int = (eventTime + 999) / 1_000 * 1_000
      guard stopTimeMicroseconds < endTimeMicroseconds else {
        sentencesAfterCommand.append(sentence.text)
        continue
      }
      if stopTimeMicroseconds > now {
        lines.append(.command(.run(Duration(microseconds: stopTimeMicroseconds - now))))
      }
      lines += stops(showing: sentence.text)
      now = stopTimeMicroseconds
    }
    let restOfCommand: Command =
      if case .run = command { .run(Duration(microseconds: endTimeMicroseconds - now)) } else {
        command
      }
    return lines + [.command(restOfCommand)] + sentencesAfterCommand.flatMap(stops)
  }

  /// Returns as many stops as a text needs at 80x24, divided between sentences where possible.
  private static func stops(showing text: String) -> [Scenario.Statement] {
    let head: Substring = text.prefix(200)
    let spaces: [String.Index] = head.indices.dropFirst(40).filter { text[$0] == " " }
    guard head.endIndex < text.endIndex,
      let end = spaces.last(where: { ".:;".contains(text[text.index(before: $0)]) }) ?? spaces.last
    else { return [.lessonStop(text)] }
    return [.lessonStop(String(text[..<end]))] + stops(showing: String(text[end...].dropFirst()))
  }
}
