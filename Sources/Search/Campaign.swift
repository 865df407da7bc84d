package import PBFT

/// A series of random walks (randomised fault-injection runs), one per seed, with their combined
/// results.
package struct Campaign: SearchTotals {
  package let rulesOff: RuleSet
  /// Whether the walks repeatedly reconfigure the cluster.
  package let changesMembers: Bool
  /// Whether optional features are combined, as `soak --mixed` does.
  package let isMixed: Bool
  /// The protocol that the replicas run.
  package let `protocol`: ReplicationProtocol
  package private(set) var tally = WalkStatistics()
  /// The failed walk with the lowest seed, if any walk failed.
  package private(set) var failure: WalkOutcome?

  /// Creates a campaign, without starting it, for clusters in which `rulesOff` are disabled.
  package init(
    of protocol: ReplicationProtocol = .pbft, rulesOff: RuleSet = [],
    changingMembers: Bool = false, mixed: Bool = false
  ) {
    self.protocol = `protocol`
    self.rulesOff = rulesOff
    changesMembers = changingMembers
    isMixed = mixed
  }

  /// Runs one walk with the given seed and the options of `campaign`.
  static func outcome(
    of seed: UInt64, like campaign: Campaign, until isOver: () -> Bool
  ) -> WalkOutcome {
    let (off, known) = (campaign.rulesOff, campaign.protocol)
    return known.toleratesOnlyCrashes
      ? CrashTolerantWalk.outcome(of: seed, in: known, rulesOff: off, until: isOver)
      : RandomWalk.outcome(
        of: seed, rulesOff: off, changingMembers: campaign.changesMembers, mixed: campaign.isMixed,
        until: isOver)
  }

  /// Runs walks in parallel until one fails, `count` seeds are used or `isOver` returns true.
  ///
  /// The walks and the failure, which has the lowest seed, are the same for any number of jobs.
  package mutating func search(
    from first: UInt64, count: Int = .max, shard: Shard = .whole, jobs: Int,
    until isOver: @escaping (Campaign) -> Bool = { _ in false }
  ) {
    let kind: Campaign = self
    // The seeds must not overflow.
    let total: Int = min(count - 1, Int(clamping: .max - first)) + 1
    run(shard.units(below: total), jobs: jobs, until: isOver) { unit, isNeedless in
      Self.outcome(of: first + UInt64(unit), like: kind, until: isNeedless)
    }
  }

  static func endsSearch(_ outcome: WalkOutcome) -> Bool { !outcome.isFine }

  mutating func take(_ outcome: WalkOutcome) {
    tally.add(outcome.tally)
    if !outcome.isFine, outcome.seed <= failure?.seed ?? .max { failure = outcome }
  }
}
