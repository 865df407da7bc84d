import Evidence
import Language
import PBFT
import Scenarios
import Simulation
import Testing

/// The scenarios in `demos/rules` show why a protocol rule is needed by disabling it.
///
/// A demo's `expect` lines assert what goes wrong. Its `control` lines assert the correct
/// behaviour, and are checked in a second run with all rules enabled.
@Suite struct `Demos that disable one rule` {
  /// The one demo that disables no rule, and instead makes more than f replicas faulty.
  static let tooManyFaultsDemoPath = "demos/rules/more-than-f.pbft"

  static func scenario(_ path: String) throws -> Scenario {
    try DemoCache.scenario(path)
  }

  /// Returns the rule that a demo file is named after.
  static func rule(of path: String) -> Rule? {
    path.split(separator: "/").last?.split(separator: ".").first.flatMap { Rule(name: String($0)) }
  }

  @Test
  func `a protocol rule has a demo if the user can disable it and doing so loses a guarantee`()
    throws
  {
    let rulesWithDemo = try RepositoryFiles.disabledRuleDemos().compactMap(Self.rule)
    for rule in Rule.allCases {
      let needsDemo = rule.reasonCannotBeDisabled == nil && rule.protectedProperty != .nothing
      #expect(rulesWithDemo.contains(rule) == needsDemo, "\(rule.name)")
      #expect(
        (rule.redundancyReason != nil) == (rule.protectedProperty == .nothing), "\(rule.name)")
    }
  }

  @Test(arguments: try RepositoryFiles.disabledRuleDemos())
  func `each demo file is named after the rule that it disables`(path: String) throws {
    guard path != Self.tooManyFaultsDemoPath else { return }
    let scenario = try Self.scenario(path)
    let rule = try #require(Self.rule(of: path))
    #expect(scenario.configuration.settings.rulesOff.contains(rule))
    #expect(scenario.title?.hasPrefix("Without \(rule.name): ") == true)
  }

  /// This test ignores the `withinWindow` invariant, because a sequence number outside the
  /// watermarks affects memory use, not safety.
  @Test(arguments: try RepositoryFiles.disabledRuleDemos())
  func `a demo violates an invariant if and only if its disabled rule protects safety`(path: String)
    throws
  {
    guard let rule = Self.rule(of: path) else { return }
    var player = ScenarioPlayer(try Self.scenario(path))
    try player.play()
    let safetyViolations = player.history.world.violations.filter { $0.invariant != .withinWindow }
    #expect(safetyViolations.isEmpty == (rule.protectedProperty != .safety), "\(safetyViolations)")
    let world = player.history.world
    #expect(
      world.guarantee.faultyReplicaCount <= max(1, world.cluster.faultsTolerated),
      "more than f replicas are faulty")
  }

  @Test(arguments: try RepositoryFiles.disabledRuleDemos())
  func `re-enabling a demo's disabled rule prevents the failure that the demo shows`(path: String)
    throws
  {
    guard path != Self.tooManyFaultsDemoPath else { return }
    let scenario = try Self.scenario(path)
    let statements = scenario.statements.compactMap { statement -> Scenario.Statement? in
      switch statement {
      case .expect(let condition): .expectWithAllRules(condition)
      case .expectWithAllRules: nil
      default: statement
      }
    }
    var player = ScenarioPlayer(
      Scenario(title: nil, configuration: scenario.configuration, statements: statements),
      keepsRulesEnabled: true)
    try player.play()
    #expect(player.outcomes.contains { !$0.passed })
  }

  @Test(arguments: try RepositoryFiles.disabledRuleDemos())
  func `disabling a rule causes the failure that the rule's demo describes`(path: String) throws {
    let scenario = try Self.scenario(path)
    var player = ScenarioPlayer(scenario)
    try player.play()
    for outcome in player.outcomes where !outcome.passed {
      Issue.record("\(path): line \(outcome.line): \(outcome.text): \(outcome.failure ?? "")")
    }
    let expectationCount = scenario.statements.count {
      if case .expect = $0 { true } else { false }
    }
    #expect(expectationCount >= 1)
    #expect(player.outcomes.count >= expectationCount)
  }

  @Test(arguments: try RepositoryFiles.disabledRuleDemos())
  func `each demo behaves as the protocol intends when it is rerun with all rules enabled`(
    path: String
  )
    throws
  {
    let scenario = try Self.scenario(path)
    var player = ScenarioPlayer(scenario, keepsRulesEnabled: true)
    try player.play()
    for outcome in player.outcomes where !outcome.passed {
      Issue.record(
        "\(path), with all rules: line \(outcome.line): \(outcome.text): \(outcome.failure ?? "")")
    }
    #expect(!player.outcomes.isEmpty)
    // One demo ends with more than f faulty replicas, so it violates safety even with all rules
    // enabled. It passes the check above because it makes its assertion while only one replica is
    // faulty.
    if path != Self.tooManyFaultsDemoPath { #expect(player.history.world.violations.isEmpty) }
  }

  @Test(arguments: try RepositoryFiles.disabledRuleDemos())
  func `each demo is unchanged after being converted to text and parsed again`(
    path: String
  ) throws {
    let scenario = try Self.scenario(path)
    // A demo must also explain itself: it needs at least two captions, and must stop for the user
    // at least twice.
    var narrationCount = 0
    var lessonStopCount = 0
    for statement in scenario.statements {
      if case .say = statement { narrationCount += 1 }
      if case .lessonStop = statement { lessonStopCount += 1 }
    }
    #expect(narrationCount >= 2)
    #expect(lessonStopCount >= 2)
    let reparsed = try Scenario(parsing: scenario.text)
    #expect(reparsed.title == scenario.title)
    #expect(reparsed.statements == scenario.statements)
    #expect(reparsed.configuration == scenario.configuration)
  }
}
