import PBFT
import Testing

@Suite struct `Disabling individual rules of the protocol` {
  @Test func `every rule has a title, a description and a unique name`() {
    var names: [String] = []
    for rule in Rule.allCases {
      #expect(!rule.title.isEmpty && rule.sentence.hasSuffix("."))
      #expect(Rule(name: rule.name) == rule)
      names.append(rule.name)
    }
    #expect(Set(names).count == Rule.allCases.count)
  }

  @Test func `the list of PBFT rules that cannot be disabled matches the expected list`() {
    let mandatoryRules = Rule.allCases.filter {
      $0.applies(to: .pbft) && $0.reasonCannotBeDisabled != nil
    }
    #expect(
      mandatoryRules == [
        .knownSender, .assignNumber, .prepareCounts, .commitCounts, .prePrepared, .dataWanted,
        .dataHeld, .viewChangeCounts, .administratorAsks, .changeForEpoch, .oneChange, .sameEpoch,
        .epochProof, .oldKeysErased, .clientWindow, .claimsInWindow,
      ])
  }

  @Test func `vote thresholds depend on which rules are disabled`() {
    func thresholds(_ disabledRules: RuleSet, _ cluster: Cluster = .four) -> [Int] {
      let thresholds = Settings(cluster: cluster, rulesOff: disabledRules).voteThresholds
      return [
        thresholds.prepares, thresholds.quorum, thresholds.stableCheckpoint,
        thresholds.stateTransfer,
        thresholds.joinViewChange, thresholds.newView,
        thresholds.replies,
      ]
    }
    #expect(thresholds([]) == [2, 3, 3, 2, 2, 3, 2])
    #expect(thresholds([.prepared]) == [1, 3, 3, 2, 2, 3, 2])
    #expect(thresholds([.quorum]) == [1, 2, 2, 2, 2, 2, 2])
    #expect(thresholds([.primaryVotes]) == [3, 3, 3, 2, 2, 3, 2])
    #expect(thresholds([.stableCheckpoint]) == [2, 3, 2, 2, 2, 3, 2])
    #expect(thresholds([.checkpointVouched]) == [2, 3, 3, 1, 2, 3, 2])
    #expect(thresholds([.joinWeak]) == [2, 3, 3, 2, 1, 3, 2])
    #expect(thresholds([.newViewQuorum]) == [2, 3, 3, 2, 2, 2, 2])
    #expect(thresholds([.replyQuorum]) == [2, 3, 3, 2, 2, 3, 1])
    #expect(thresholds([.clusterSize], .three) == [2, 3, 3, 2, 2, 3, 2])
    #expect(thresholds([.clusterSize, .quorum], .three) == [1, 2, 2, 2, 2, 2, 2])
    var settings = Settings()
    settings.rulesOff.insert(.quorum)
    #expect(settings.voteThresholds.quorum == 2)
    settings.rulesOff.remove(.quorum)
    #expect(settings == Settings())
  }

  @Test func `a three-replica cluster is valid only with the cluster-size rule disabled`() {
    #expect(Settings(cluster: .three).problem != nil)
    #expect(Settings(cluster: .three, rulesOff: [.clusterSize]).problem == nil)
  }

  @Test(arguments: 0..<20)
  func `when the order of primaries is shuffled, each of four replicas leads every fourth view`(
    seed: UInt64
  ) {
    let settings = Settings(primaries: .permuted(seed: seed))
    let firstCycle = (0..<4).map { settings.primary(of: View($0)).index }
    #expect(firstCycle.sorted() == [0, 1, 2, 3], "seed \(seed)")
    #expect((4..<8).map { settings.primary(of: View($0)).index } == firstCycle, "seed \(seed)")
    #expect((0..<4).contains(settings.primary(of: View(-1)).index))
  }

  @Test func `coverage statistics count how often each protocol check passed and failed`() {
    var coverage = Coverage()
    let rejection = RuleResult.refused(.withinWatermarks, Values(.n, 14))
    coverage.count(rejection, of: .commit)
    #expect(coverage[.authentic] == (1, 0))
    #expect(coverage[.withinWatermarks] == (0, 1))
    #expect(coverage[.oneVote] == (0, 0))
    coverage.count(.accepted(.commitCounts, Values(.have, 2, .need, 3)), of: .commit)
    #expect(coverage[.withinWatermarks] == (1, 1))
    #expect(coverage[.committed] == (0, 1))
    let doubledCoverage = Coverage.merge(coverage, coverage)
    #expect(doubledCoverage[.authentic] == (4, 0))
    coverage.count(rejection, of: .commit, without: [.withinWatermarks, .authentic])
    #expect(coverage[.authentic] == (2, 0) && coverage[.withinWatermarks] == (1, 1))
  }
}
