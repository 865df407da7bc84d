import Language
import PBFT
import Scenarios
import Search
import Simulation
import Testing

@testable import pbftscope

@Suite struct `A campaign of random runs` {
  @Test func `a campaign's totals do not depend on the order of its seeds`() {
    var campaign = Campaign()
    campaign.run(seeds: 1...8)
    var one = Campaign()
    one.run(seeds: [1, 3, 5, 7, 2, 4, 6, 8])
    #expect(one.tally == campaign.tally)
    #expect(campaign.tally.worlds == 8 && campaign.failure == nil)
    #expect(campaign.tally.deliveries > 1_000 && campaign.tally.refusals.count > 5)
  }

  @Test(arguments: [1, 2, 5])
  func `a parallel campaign gives the same result as a sequential one`(jobs: Int) throws {
    // Some seeds pass before the first failing seed, and later seeds fail too.
    var inTurn = Campaign(rulesOff: [.committed])
    inTurn.run(seeds: 1...300) { $0.failure != nil }
    var campaign = Campaign(rulesOff: [.committed])
    campaign.search(from: 1, jobs: jobs)
    let failure = try #require(campaign.failure)
    #expect(failure.scenario == inTurn.failure?.scenario && campaign.tally == inTurn.tally)
    #expect(failure.tally == inTurn.failure?.tally)
    #expect(failure.faultCommands == inTurn.failure?.faultCommands)
    #expect(UInt64(campaign.tally.worlds) == failure.seed)
    var bounded = Campaign()
    bounded.search(from: .max - 2, jobs: jobs)
    #expect(bounded.tally.worlds == 3)
  }

  @Test func `a campaign ends when its stop condition becomes true`() {
    var campaign = Campaign()
    campaign.search(from: 1, jobs: 1) { $0.tally.worlds == 2 }
    #expect(campaign.tally.worlds == 2)
  }

  @Test func `a campaign abandons an overlong run and can be stopped in mid-run`() {
    // With this seed, a client is forced to retry so often that it waits for days of simulated
    // time.
    let rules: RuleSet = [.timeout, .resend, .reconnect]
    let long = RandomWalk.outcome(of: 16_000, rulesOff: rules)
    #expect(long.tally.givenUp == 1 && long.tally.steps >= Trial.mostSteps)
    #expect(long.isFine && long.complaints.isEmpty)
    var asked = 0
    var campaign = Campaign(rulesOff: rules)
    campaign.run(seeds: 16_000...) { _ in
      asked += 1
      return asked > 10
    }
    #expect(campaign.tally.worlds == 1 && campaign.tally.givenUp == 1)
    #expect(campaign.tally.steps < Trial.mostSteps / 10)
  }

  @Test(arguments: [Rule.committed, .proofsInViewChange])
  func `a campaign finds a violation with a rule off and minimises it to a scenario`(
    rule: Rule
  ) throws {
    var rules = RuleSet()
    rules.insert(rule)
    var campaign = Campaign(rulesOff: rules)
    campaign.run(seeds: 1...300) { $0.failure != nil }
    let failure = try #require(campaign.failure, "300 walks without \(rule.name) went well")
    let shortest = Minimiser.minimised(failure, plays: 600)
    let seed = failure.seed
    #expect(shortest.commands.count * 2 < failure.commands.count, "PBFT_SEED=\(seed)")
    let invariant = try #require(failure.violations.first?.invariant)
    #expect(shortest.violations.first?.invariant == invariant)

    let scenario = try Scenario(parsing: shortest.scenario.text)
    #expect(scenario.statements == shortest.scenario.statements)
    var wrong = ScenarioPlayer(scenario)
    try wrong.play()
    #expect(wrong.history.world.violations == shortest.violations, "PBFT_SEED=\(seed)")
    #expect(!wrong.passed)
  }

  @Test func `a campaign finds a liveness failure and minimises it to a replayable scenario`()
    throws
  {
    var campaign = Campaign(rulesOff: [.resend, .reconnect])
    campaign.run(seeds: 1...300) { $0.failure != nil }
    let failure = try #require(campaign.failure, "300 walks without resend went well")
    let complaint = try #require(failure.unsettled)
    #expect(complaint.contains("after the faults stopped") || complaint.contains("still behind"))
    let shortest = Minimiser.minimised(failure, plays: 60)
    #expect(shortest.unsettled != nil)
    #expect(shortest.commands.count < failure.commands.count)
    let scenario = try Scenario(parsing: shortest.scenario.text)
    var player = ScenarioPlayer(scenario)
    try player.play()
    #expect(player.outcomes.count == 1 && !player.passed)
  }

  @Test func `a campaign finds a lagging replica when the reconnect rule is off`() throws {
    var campaign = Campaign(rulesOff: [.reconnect])
    campaign.run(seeds: 1...100) { $0.failure != nil }
    let failure = try #require(campaign.failure, "100 walks without reconnect went well")
    #expect(failure.unsettled?.contains("still behind") == true)
    #expect(RandomWalk.outcome(of: failure.seed).isFine)
  }

  @Test func `the minimiser ends when its stop condition becomes true`() throws {
    var campaign = Campaign(rulesOff: [.committed])
    campaign.run(seeds: 1...300) { $0.failure != nil }
    let failure = try #require(campaign.failure)
    var asked = 0
    let short = Minimiser.minimised(failure) {
      asked += 1
      return asked > 5
    }
    #expect(asked < 12)
    #expect(short.violations.first?.invariant == failure.violations.first?.invariant)
    #expect(Minimiser.minimised(failure) { true }.violations.isEmpty == false)
  }

  @Test func `the minimiser leaves a passing run unchanged`() {
    let outcome = RandomWalk.outcome(of: 1)
    #expect(outcome.isFine && outcome.complaints.isEmpty)
    let minimised = Minimiser.minimised(outcome)
    #expect(minimised.commands == outcome.commands && minimised.tally == outcome.tally)
    #expect(minimised.scenario == outcome.scenario)
    #expect(minimised.faultCommands == outcome.faultCommands)
    #expect(outcome.scenario.commands == outcome.commands)
  }
}
