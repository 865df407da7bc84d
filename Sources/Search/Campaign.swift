package import PBFT

/// Many random walks, one seed each, and what came of them.
package struct Campaign: Sendable {
  package let rulesOff: RuleSet
  /// Whether other members take over again and again.
  package let changesMembers: Bool
  /// Whether optional features are combined, as `soak --mixed` does.
  package let isMixed: Bool
  /// What the replicas go by.
  package let `protocol`: ReplicationProtocol
  package private(set) var tally = WalkStatistics()
  /// The walk with the lowest seed among those in which something went wrong.
  package private(set) var failure: WalkOutcome?

  /// A campaign that has not begun, in clusters that do without some rules.
  package init(
    of protocol: ReplicationProtocol = .pbft, rulesOff: RuleSet = [],
    changingMembers: Bool = false, mixed: Bool = false
  ) {
    self.protocol = `protocol`
    self.rulesOff = rulesOff
    changesMembers = changingMembers
    isMixed = mixed
  }

  /// One walk, as such a campaign makes them.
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

  mutating func take(_ outcome: WalkOutcome) {
    tally.add(outcome.tally)
    if !outcome.isFine, outcome.seed <= failure?.seed ?? .max { failure = outcome }
  }
}
