import PBFT
import Search
import Simulation
import Testing

@testable import pbftscope

@Suite struct `Random worlds in which nobody lies` {
  @Test(arguments: [ReplicationProtocol.vr, .paxos])
  func `violate nothing, and everything is answered once the faults have stopped`(
    known: ReplicationProtocol
  ) {
    var campaign = Campaign(of: known)
    campaign.run(seeds: 1...400) { $0.failure != nil }
    let complaints = campaign.failure?.complaints ?? []
    #expect(complaints.isEmpty, "seed \(campaign.failure?.seed ?? 0): \(complaints)")
    #expect(campaign.tally.worlds == 400 && campaign.tally.violations == 0)
    #expect(campaign.tally.unsettled == 0 && campaign.tally.givenUp < 4)
  }

  /// The model that these protocols were settled with found each of them within 4,000 such walks.
  @Test(arguments: [
    (Rule.recoveringSilent, ReplicationProtocol.vr), (.latestNormalView, .vr),
    (.lastNormalOnNormal, .vr), (.transferKeepsLog, .vr), (.logInOrder, .vr),
    (.startViewOnce, .vr), (.majority, .vr),
    (.promiseTells, .paxos), (.highestBallotValue, .paxos), (.promiseKept, .paxos),
    (.commitOwnBallot, .paxos), (.promiseDurable, .paxos), (.majority, .paxos),
  ])
  func `find what a rule is for`(rule: Rule, known: ReplicationProtocol) throws {
    var campaign = Campaign(of: known, rulesOff: [rule])
    campaign.run(seeds: 1...4_000) { $0.tally.violations > 0 }
    let failure = try #require(campaign.failure, "\(rule.name) is missed by nobody")
    #expect(!failure.violations.isEmpty, "\(rule.name): \(failure.complaints)")
  }
}
