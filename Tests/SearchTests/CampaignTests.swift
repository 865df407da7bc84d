import Language
import PBFT
import Scenarios
import Simulation
import SoakTest
import Testing

@testable import pbftscope

@Suite struct `A series of random runs (FuzzCampaign)` {
  @Test func `the statistics of a series of random runs do not depend on the order of the seeds`() {
    var campaign = FuzzCampaign()
    campaign.run(seeds: 1...8)
    var reorderedCampaign = FuzzCampaign()
    reorderedCampaign.run(seeds: [1, 3, 5, 7, 2, 4, 6, 8])
    #expect(reorderedCampaign.statistics == campaign.statistics)
    #expect(campaign.statistics.runCount == 8 && campaign.failure == nil)
    #expect(campaign.statistics.deliveryCount > 1_000 && campaign.statistics.rejections.count > 5)
  }

  @Test(arguments: [1, 2, 5])
  func `random runs give the same result in parallel as in sequence`(jobs: Int) throws {
    // With the rule `committed` disabled, some seeds pass and several fail. The parallel search
    // must report the lowest failing seed.
    var sequentialCampaign = FuzzCampaign(rulesOff: [.committed])
    sequentialCampaign.run(seeds: 1...300) { $0.failure != nil }
    var campaign = FuzzCampaign(rulesOff: [.committed])
    campaign.search(from: 1, jobs: jobs)
    let failure = try #require(campaign.failure)
    #expect(
      failure.scenario == sequentialCampaign.failure?.scenario
        && campaign.statistics == sequentialCampaign.statistics)
    #expect(failure.statistics == sequentialCampaign.failure?.statistics)
    #expect(
      failure.commandCountWhenFaultsStopped
        == sequentialCampaign.failure?.commandCountWhenFaultsStopped)
    #expect(UInt64(campaign.statistics.runCount) == failure.seed)
    var runsOfLastThreeSeeds = FuzzCampaign()
    runsOfLastThreeSeeds.search(from: .max - 2, jobs: jobs)
    #expect(runsOfLastThreeSeeds.statistics.runCount == 3)
  }

  @Test func `a series of random runs ends when its stop condition becomes true`() {
    var campaign = FuzzCampaign()
    campaign.search(from: 1, jobs: 1) { $0.statistics.runCount == 2 }
    #expect(campaign.statistics.runCount == 2)
  }

  @Test func `a very long random run ends at the step limit, or earlier if the caller cancels it`()
  {
    // Seed 16,000 gives a very long run. A client is forced to retry many times, and its timeout
    // doubles until it waits for days of simulated time.
    let disabledRules: RuleSet = [.timeout, .resend, .reconnect]
    let longRun = RandomWalk.outcome(of: 16_000, rulesOff: disabledRules)
    #expect(
      longRun.statistics.abandonedRunCount == 1 && longRun.statistics.stepCount >= SoakRun.maxSteps)
    #expect(longRun.isSuccess && longRun.problemDescriptions.isEmpty)
    var pollCount = 0
    var campaign = FuzzCampaign(rulesOff: disabledRules)
    campaign.run(seeds: 16_000...) { _ in
      pollCount += 1
      return pollCount > 10
    }
    #expect(campaign.statistics.runCount == 1 && campaign.statistics.abandonedRunCount == 1)
    #expect(campaign.statistics.stepCount < SoakRun.maxSteps / 10)
  }

  @Test(arguments: [Rule.committed, .proofsInViewChange])
  func `a violation found by random runs is minimised to a replayable scenario`(
    rule: Rule
  ) throws {
    var disabledRules = RuleSet()
    disabledRules.insert(rule)
    var campaign = FuzzCampaign(rulesOff: disabledRules)
    campaign.run(seeds: 1...300) { $0.failure != nil }
    let failure = try #require(campaign.failure, "300 walks without \(rule.name) went well")
    let minimisedFailure = Minimiser.minimised(failure, maxReplays: 600)
    let seed = failure.seed
    #expect(minimisedFailure.commands.count * 2 < failure.commands.count, "PBFT_SEED=\(seed)")
    let invariant = try #require(failure.violations.first?.invariant)
    #expect(minimisedFailure.violations.first?.invariant == invariant)

    let scenario = try Scenario(parsing: minimisedFailure.scenario.text)
    #expect(scenario.statements == minimisedFailure.scenario.statements)
    var player = ScenarioPlayer(scenario)
    try player.play()
    #expect(player.history.world.violations == minimisedFailure.violations, "PBFT_SEED=\(seed)")
    #expect(!player.passed)
  }

  @Test func `a liveness failure found by random runs is minimised to a replayable scenario`()
    throws
  {
    var campaign = FuzzCampaign(rulesOff: [.resend, .reconnect])
    campaign.run(seeds: 1...300) { $0.failure != nil }
    let failure = try #require(campaign.failure, "300 walks without resend went well")
    let problem = try #require(failure.livenessFailure)
    #expect(problem.contains("after the faults stopped") || problem.contains("still behind"))
    let minimisedFailure = Minimiser.minimised(failure, maxReplays: 60)
    #expect(minimisedFailure.livenessFailure != nil)
    #expect(minimisedFailure.commands.count < failure.commands.count)
    let scenario = try Scenario(parsing: minimisedFailure.scenario.text)
    var player = ScenarioPlayer(scenario)
    try player.play()
    #expect(player.outcomes.count == 1 && !player.passed)
  }

  @Test
  func `random runs find a liveness failure if reconnected replicas do not try to catch up`()
    throws
  {
    var campaign = FuzzCampaign(rulesOff: [.reconnect])
    campaign.run(seeds: 1...100) { $0.failure != nil }
    let failure = try #require(campaign.failure, "100 walks without reconnect went well")
    #expect(failure.livenessFailure?.contains("still behind") == true)
    #expect(RandomWalk.outcome(of: failure.seed).isSuccess)
  }

  @Test func `the minimisation of a failing run can be stopped early`() throws {
    var campaign = FuzzCampaign(rulesOff: [.committed])
    campaign.run(seeds: 1...300) { $0.failure != nil }
    let failure = try #require(campaign.failure)
    var pollCount = 0
    let minimisedOutcome = Minimiser.minimised(failure) {
      pollCount += 1
      return pollCount > 5
    }
    #expect(pollCount < 12)
    #expect(minimisedOutcome.violations.first?.invariant == failure.violations.first?.invariant)
    #expect(Minimiser.minimised(failure) { true }.violations.isEmpty == false)
  }

  @Test func `the minimiser leaves a passing run unchanged`() {
    let outcome = RandomWalk.outcome(of: 1)
    #expect(outcome.isSuccess && outcome.problemDescriptions.isEmpty)
    let minimisedOutcome = Minimiser.minimised(outcome)
    #expect(
      minimisedOutcome.commands == outcome.commands
        && minimisedOutcome.statistics == outcome.statistics)
    #expect(minimisedOutcome.scenario == outcome.scenario)
    #expect(minimisedOutcome.commandCountWhenFaultsStopped == outcome.commandCountWhenFaultsStopped)
    #expect(outcome.scenario.commands == outcome.commands)
  }
}
