import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `Comparing a scenario that disables rules with a run that has all rules enabled` {
  /// A scenario in which the client never rebroadcasts its request, so a silent primary goes
  /// undetected.
  private let source = """
    title "A silent primary"
    world T=2s without=rebroadcast n=4
    rule exactly-once off
    silence R0
    request alice append x a
    run 20s
    expect not alice/1 accepted and not view 1 at any correct
    control alice/1 accepted and view 1 at all correct
    rule exactly-once on
    """

  @Test func `a scenario that disables rules can be replayed with all rules enabled`() throws {
    let scenario = try Scenario(parsing: source)
    #expect(try Scenario(parsing: scenario.text).statements == scenario.statements)
    #expect(scenario.configuration.settings.rulesOff == [.rebroadcast])
    var player = ScenarioPlayer(scenario)
    try player.play()
    #expect(player.passed && player.outcomes.count == 1)
    #expect(player.skippedCommands.isEmpty)
    var playerWithAllRules = ScenarioPlayer(scenario, keepsRulesEnabled: true)
    try playerWithAllRules.play()
    #expect(playerWithAllRules.passed && playerWithAllRules.outcomes.count == 1)
    #expect(playerWithAllRules.history.world.rulesOff.isEmpty)
  }

  @Test func `a three-replica cluster is accepted only if the cluster-size rule is disabled`()
    throws
  {
    for text in ["n=3 without=cluster-size,quorum", "without=quorum,cluster-size n=3"] {
      let configuration = try Configuration(parsing: text, base: Configuration())
      #expect(configuration.settings.cluster == .three)
      let scenario = Scenario(configuration: configuration, statements: [.command(.step)])
      #expect(try Scenario(parsing: scenario.text).configuration == configuration)
      #expect(ScenarioPlayer(scenario, keepsRulesEnabled: true).history.world.cluster == .four)
    }
    #expect(throws: LanguageError.self) {
      try Configuration(parsing: "n=3", base: Configuration())
    }
  }

  @Test
  func `a configuration with disabled rules is unchanged by printing and parsing it`()
    throws
  {
    let text = "primaries=random idle=3s seed=9 without=join,back-off"
    let configuration = try Configuration(parsing: text, base: Configuration())
    #expect(configuration.settings.primaries == .permuted(seed: 9))
    #expect(configuration.settings.idleInterval == .seconds(3))
    #expect(try Configuration(parsing: configuration.text, base: Configuration()) == configuration)
  }

  @Test func `disabling an unknown or mandatory rule is an error`() {
    let unknownRuleError = #expect(throws: LanguageError.self) {
      try Command(parsing: "rule jion off", in: Vocabulary())
    }
    #expect(unknownRuleError?.description.contains("did you mean \"join\"") == true)
    let mandatoryRuleError = #expect(throws: LanguageError.self) {
      try Command(parsing: "rule known-sender off", in: Vocabulary())
    }
    #expect(mandatoryRuleError?.description.contains("cannot be disabled") == true)
  }
}
