import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@testable import pbftscope

@Suite struct `Random runs of VR and Multi-Paxos` {
  @Test(arguments: [ReplicationProtocol.vr, .paxos])
  func `random VR and Multi-Paxos runs stay safe and, once faults end, answer every request`(
    replicationProtocol: ReplicationProtocol
  ) {
    var campaign = FuzzCampaign(of: replicationProtocol)
    let seeds = Seeds.sweep(1...400)
    campaign.run(seeds: seeds) { $0.failure != nil }
    let problems = campaign.failure?.problemDescriptions ?? []
    #expect(problems.isEmpty, "seed \(campaign.failure?.seed ?? 0): \(problems)")
    #expect(campaign.statistics.runCount == seeds.count && campaign.statistics.violationCount == 0)
    #expect(
      campaign.statistics.livenessFailureCount == 0
        && campaign.statistics.abandonedRunCount * 100 < seeds.count)
  }

  /// Tries up to 4,000 random runs for each disabled rule.
  ///
  /// The limit comes from experiments with a separate model of the two protocols, where 4,000 runs
  /// found every violation.
  @Test(
    arguments: Sweep.sample(
      [
        (Rule.recoveringSilent, ReplicationProtocol.vr), (.latestNormalView, .vr),
        (.lastNormalOnNormal, .vr), (.transferKeepsLog, .vr), (.logInOrder, .vr),
        (.startViewOnce, .vr), (.majority, .vr),
        (.promiseTells, .paxos), (.highestBallotValue, .paxos), (.promiseKept, .paxos),
        (.commitOwnBallot, .paxos), (.promiseDurable, .paxos), (.majority, .paxos),
      ], offset: 6))
  func `random runs detect a safety violation when a VR or Multi-Paxos safety rule is disabled`(
    rule: Rule, replicationProtocol: ReplicationProtocol
  ) throws {
    var campaign = FuzzCampaign(of: replicationProtocol, rulesOff: [rule])
    campaign.run(seeds: 1...4_000) { $0.statistics.violationCount > 0 }
    let failure = try #require(campaign.failure, "\(rule.name) can be disabled without a failure")
    #expect(!failure.violations.isEmpty, "\(rule.name): \(failure.problemDescriptions)")
  }
}
