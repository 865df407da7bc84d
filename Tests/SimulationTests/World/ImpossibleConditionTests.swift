import Language
import PBFT
import Scenarios
import Search
import SeedSupport
import Simulation
import SoakTest
import Testing

@Suite struct `A condition that can never hold` {
  private func play(_ text: String) throws -> ScenarioPlayer {
    var player = ScenarioPlayer(try Scenario(parsing: text))
    try player.play()
    return player
  }

  @Test(arguments: [
    ("", "R1 tentative 1", "tentative=on"), ("", "R1 rolled-back 1", "tentative=on"),
    ("", "R1 refused own-words", "auth=macs"), ("", "R1 sent NEW-KEY", "auth=macs"),
    ("", "R1 accepted read-quorum", "reads=fast"), ("", "alice sent READ", "reads=fast"),
    ("", "R1 accepted one-change", "spare=1"), ("", "R1 refused clock-near", "clock=200ms"),
    ("", "R1 not yet client-order", "outstanding=2"), ("", "R1 timer idle", "idle=1s"),
    ("", "R1 accepted digest-reply", "digest-replies=on"),
    ("protocol=vr", "violated prepared-unique", "protocol=pbft"),
    ("protocol=vr", "R1 sent VIEW-CHANGE", "protocol=pbft"),
    ("protocol=paxos", "R1 refused one-pre-prepare", "protocol=pbft"),
    ("", "R1 view 1.0", "spare=1"), ("", "R1 changing = 1.1", "spare=1"),
    ("", "violated held-once", "protocol=vr"),
  ])
  func `if a condition needs a disabled feature, the error names the setting that enables it`(
    settings: String, condition: String, requiredSetting: String
  ) throws {
    for lines in [
      "expect not \(condition)", "run until idle or \(condition)",
      "task \"Wait.\"\ngoal time 1s\nkeep not \(condition)",
      "free \"Try it.\"\nwhen \(condition) say \"There.\"",
    ] {
      let failure = try play("world \(settings)\n\(lines)\n").outcomes.first?.failure
      #expect(failure?.contains("it needs \(requiredSetting)") == true, "\(lines)")
    }
    let error = #expect(throws: LanguageError.self) {
      try play("world \(settings)\nbreak \(condition)\n")
    }
    #expect(error.map { "\($0)" }?.contains("it needs \(requiredSetting)") == true)
    #expect(try play("world \(requiredSetting)\nexpect not \(condition)\n").passed)
    #expect(try play("world \(settings) compat=93a83adb\nexpect not \(condition)\n").passed)
  }

  @Test func `an impossible condition is rejected as the goal of an attack search`() {
    #expect(throws: CommandError.self) {
      try AttackSearch(
        for: .rolledBack(n1, nil, .anyCorrect), from: World(Configuration()), limits: SearchLimits()
      )
    }
  }

  @Test func `a condition rejected as impossible never holds in a random run`() {
    var (rejectedCount, trueCount) = (0, 0)
    for seed in Seeds.sweep(1...60) {
      var randomRun = RandomWalk(seed: seed, mixed: seed % 2 == 0)
      randomRun.runToCompletion()
      let ruleConditions = Rule.allCases.flatMap { rule -> [Condition] in
        randomRun.world.machines.map(Scope.replica).flatMap {
          [.acceptedRule(rule, $0), .refused(rule, $0), .notYet(rule, $0), .nothingNew(rule, $0)]
        }
      }
      let messageConditions = Message.Kind.allCases.map {
        Condition.sent(LinkPattern(from: nil, to: nil, only: MessageFilter($0)), .atLeast, 1)
      }
      for condition in ruleConditions + messageConditions {
        let isRejected = (try? randomRun.world.validate(condition)) == nil
        let conditionHolds = randomRun.world.holds(condition)
        if isRejected && conditionHolds { fail("`\(condition.text)` is refused, but holds", seed) }
        (rejectedCount, trueCount) = (
          rejectedCount + (isRejected ? 1 : 0), trueCount + (conditionHolds ? 1 : 0)
        )
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(rejectedCount > Sweep.threshold(100) && trueCount > Sweep.threshold(100))
  }

  @Test
  func `without the check for f + 1 replies, the attack search finds a linearizability violation`()
    throws
  {
    let world = World(Configuration(settings: Settings(rulesOff: [.replyQuorum]), scheme: .ideal))
    var search = try AttackSearch(
      for: .violated(.linearizable), from: world, limits: SearchLimits(maxPlans: 3_000))
    while !search.isOver { search.advanceSearch() }
    var attackedWorld = world
    for command in try #require(search.attack).commands { _ = try attackedWorld.perform(command) }
    #expect(attackedWorld.holds(.violated(.linearizable)))
  }
}
