package import PBFT
package import Search
internal import Simulation

/// A series of random walks (randomised fault-injection runs), one per seed, with their combined
/// results.
package struct FuzzCampaign: SearchAccumulator {
  package let rulesOff: RuleSet
  /// Whether the random runs repeatedly reconfigure the cluster (PBFT only).
  package let reconfiguresCluster: Bool
  /// Whether the runs use random combinations of optional PBFT features, such as MACs.
  ///
  /// The option `--mixed` of `pbftscope soak` turns this on.
  package let combinesOptionalFeatures: Bool
  /// The protocol that the replicas run.
  package let `protocol`: ReplicationProtocol
  package private(set) var statistics = RandomWalkStatistics()
  /// The failed run with the lowest seed, if any run failed.
  package private(set) var failure: RandomWalkOutcome?

  /// Prepares a series of random runs on clusters in which the rules in `rulesOff` are disabled.
  package init(
    of protocol: ReplicationProtocol = .pbft, rulesOff: RuleSet = [],
    changingMembers: Bool = false, mixed: Bool = false
  ) {
    self.protocol = `protocol`
    self.rulesOff = rulesOff
    reconfiguresCluster = changingMembers
    combinesOptionalFeatures = mixed
  }

  /// Performs one random run with the given seed and the options of `campaign`.
  ///
  /// If it passes with every rule on, a ``TimelyWalk`` (PBFT only) and a ``CrashPointWalk`` with the
  /// same seed follow.
  static func outcome(
    of seed: UInt64, like campaign: FuzzCampaign, until isOver: () -> Bool
  ) -> RandomWalkOutcome {
    let (rulesOff, replicationProtocol) = (campaign.rulesOff, campaign.protocol)
    let (changesMembers, isMixed) = (
      campaign.reconfiguresCluster, campaign.combinesOptionalFeatures
    )
    var outcome: RandomWalkOutcome =
      replicationProtocol.toleratesOnlyCrashes
      ? CrashTolerantWalk.outcome(
        of: seed, in: replicationProtocol, rulesOff: rulesOff, until: isOver)
      : RandomWalk.outcome(
        of: seed, rulesOff: rulesOff, changingMembers: changesMembers, mixed: isMixed, until: isOver
      )
    guard outcome.configuration.settings.rulesDisabledByUser.isEmpty else { return outcome }
    if replicationProtocol == .pbft, outcome.isSuccess, !isOver() {
      outcome.replace(
        with: TimelyWalk.outcome(of: seed, changingMembers: changesMembers, mixed: isMixed))
    }
    if outcome.isSuccess, !isOver() {
      let setup: CrashPointSetup = CrashPointSetup(
        seed: seed, of: replicationProtocol, changingMembers: changesMembers, mixed: isMixed)
      outcome.replace(with: CrashPointWalk.outcome(of: setup, trying: .sample(8)))
    }
    return outcome
  }

  /// Performs random runs in parallel until one fails, `count` seeds are used or `isOver` returns
  /// true.
  ///
  /// The reported failure is the one with the lowest seed. Unless `isOver` stops the search, the
  /// results do not depend on the number of jobs.
  package mutating func search(
    from firstSeed: UInt64, count: Int = .max, shard: Shard = .wholeSearch, jobs: Int,
    until isOver: @escaping (FuzzCampaign) -> Bool = { _ in false }
  ) {
    let initialCampaign: FuzzCampaign = self
    // Limit the number of runs so that the last seed does not overflow.
    let runCount: Int = min(count - 1, Int(clamping: .max - firstSeed)) + 1
    run(shard.workUnitIndices(below: runCount), jobs: jobs, until: isOver) { unit, isCancelled in
      Self.outcome(of: firstSeed + UInt64(unit), like: initialCampaign, until: isCancelled)
    }
  }

  package static func endsSearch(_ outcome: RandomWalkOutcome) -> Bool { !outcome.isSuccess }

  package mutating func record(_ outcome: RandomWalkOutcome) {
    statistics.add(outcome.statistics)
    if !outcome.isSuccess, outcome.seed <= failure?.seed ?? .max { failure = outcome }
  }
}
