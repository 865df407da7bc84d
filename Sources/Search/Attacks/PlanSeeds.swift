/// The random seeds from which one plan is drawn, one for each decision.
///
/// A mutation replaces some of the seeds, so the other decisions come out as before.
struct PlanSeeds: Hashable, Sendable {
  /// What a seed decides, for the whole plan or for one of its views.
  enum Decision: Int, CaseIterable {
    case opening, length, requests, byzantineReplicas, misbehaviour, excessMoves
    case proposalLoss, voteLoss, otherLinkFault, exclusion, timeouts, restarts, sides, forgery
  }

  private var seeds: [UInt64]

  /// Later views use the seeds of earlier ones again, mixed with their own number.
  private static let viewsWithOwnSeeds: Int = 4

  init(_ random: inout RandomSource) {
    seeds = (0..<Decision.allCases.count * Self.viewsWithOwnSeeds).map { _ in random.seed() }
  }

  /// The generator for one decision.
  subscript(decision: Decision, stage: Int = 0) -> RandomSource {
    let index: Int = decision.rawValue * Self.viewsWithOwnSeeds + stage % Self.viewsWithOwnSeeds
    return RandomSource(seeds[index] &+ UInt64(stage))
  }

  /// A copy in which a quarter of the decisions are drawn again.
  func mutated(_ random: inout RandomSource) -> PlanSeeds {
    var copy: PlanSeeds = self
    for index in seeds.indices where random.chance(25) { copy.seeds[index] = random.seed() }
    return copy
  }
}
