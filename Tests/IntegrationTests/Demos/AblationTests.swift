import Evidence
import Language
import PBFT
import Scenarios
import Simulation
import Testing

/// Each page below demos/rules takes one rule away and shows what it was good for; its control is the same page
/// with the rule on.
@Suite struct `The ablations` {
  /// It takes no rule away, but one honest replica more than f.
  static let moreThanF = "demos/rules/more-than-f.pbft"

  static func scenario(_ page: String) throws -> Scenario {
    try Scenario(parsing: RepositoryFiles.text(of: page))
  }

  /// The rule that a page is named after.
  static func rule(of page: String) -> Rule? {
    page.split(separator: "/").last?.split(separator: ".").first.flatMap { Rule(name: String($0)) }
  }

  @Test func `are a page for each rule that can go, but for those that are belt and braces`() throws
  {
    let shown = try RepositoryFiles.ablations().compactMap(Self.rule)
    for rule in Rule.allCases {
      let breaksSomething = rule.cannotBeOff == nil && rule.protects != .nothing
      #expect(shown.contains(rule) == breaksSomething, "\(rule.name)")
      #expect((rule.belt != nil) == (rule.protects == .nothing), "\(rule.name)")
    }
  }

  @Test(arguments: try RepositoryFiles.ablations())
  func `are named after a rule that they take away`(page: String) throws {
    guard page != Self.moreThanF else { return }
    let scenario = try Self.scenario(page)
    let rule = try #require(Self.rule(of: page))
    #expect(scenario.configuration.settings.rulesOff.contains(rule))
    #expect(scenario.title?.hasPrefix("Without \(rule.name): ") == true)
  }

  /// A number outside the window is a matter of memory, whatever else comes of it.
  @Test(arguments: try RepositoryFiles.ablations())
  func `violate an invariant where the rule protects safety, and only there`(page: String) throws {
    guard let rule = Self.rule(of: page) else { return }
    var player = ScenarioPlayer(try Self.scenario(page))
    try player.play()
    let violated = player.history.world.violations.filter { $0.invariant != .withinWindow }
    #expect(violated.isEmpty == (rule.protects != .safety), "\(violated)")
    let world = player.history.world
    #expect(
      world.guarantee.count <= max(1, world.cluster.faultsTolerated),
      "more than f replicas are faulty")
  }

  @Test(arguments: try RepositoryFiles.ablations())
  func `expect something that is not so with the rule`(page: String) throws {
    guard page != Self.moreThanF else { return }
    let scenario = try Self.scenario(page)
    let statements = scenario.statements.compactMap { statement -> Scenario.Statement? in
      switch statement {
      case .expect(let condition): .control(condition)
      case .control: nil
      default: statement
      }
    }
    var player = ScenarioPlayer(
      Scenario(title: nil, configuration: scenario.configuration, statements: statements),
      withRules: true)
    try player.play()
    #expect(player.outcomes.contains { !$0.passed })
  }

  @Test(arguments: try RepositoryFiles.ablations())
  func `do harm without the rule`(page: String) throws {
    let scenario = try Self.scenario(page)
    var player = ScenarioPlayer(scenario)
    try player.play()
    for outcome in player.outcomes where !outcome.passed {
      Issue.record("\(page): line \(outcome.line): \(outcome.text): \(outcome.failure ?? "")")
    }
    let expected = scenario.statements.count { if case .expect = $0 { true } else { false } }
    #expect(expected >= 1)
    #expect(player.outcomes.count >= expected)
  }

  @Test(arguments: try RepositoryFiles.ablations())
  func `do none with it`(page: String) throws {
    let scenario = try Self.scenario(page)
    var player = ScenarioPlayer(scenario, withRules: true)
    try player.play()
    for outcome in player.outcomes where !outcome.passed {
      Issue.record(
        "\(page), with all rules: line \(outcome.line): \(outcome.text): \(outcome.failure ?? "")")
    }
    #expect(!player.outcomes.isEmpty)
    // Two faulty replicas of four do harm whatever the rules are; its control line stands before the second.
    if page != Self.moreThanF { #expect(player.history.world.violations.isEmpty) }
  }

  @Test(arguments: try RepositoryFiles.ablations())
  func `have a title, a narration and stops, and are printed as they are read`(
    page: String
  ) throws {
    let scenario = try Self.scenario(page)
    var said = 0
    var stops = 0
    for statement in scenario.statements {
      if case .say = statement { said += 1 }
      if case .stop = statement { stops += 1 }
    }
    #expect(said >= 2)
    #expect(stops >= 2)
    let again = try Scenario(parsing: scenario.text)
    #expect(again.title == scenario.title)
    #expect(again.statements == scenario.statements)
    #expect(again.configuration == scenario.configuration)
  }
}
