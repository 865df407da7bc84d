/// The random seeds from which one attack plan is generated, one for each decision.
///
/// Replacing only some of the seeds gives a similar plan, in which the other decisions stay the
/// same.
struct PlanSeeds: Hashable, Sendable {
  /// A random decision that has its own seed, either for the whole plan or for each view.
  enum Decision: Int, CaseIterable {
    case startingState, viewChangeCount, requests, byzantineReplicas, byzantineFaults, droppedFaults
    case proposalLoss, voteLoss, otherLinkFault, excludedReplica, timeouts, restarts,
      requestAssignments, forgery
  }

  private var seeds: [UInt64]

  /// The number of views that have their own seeds.
  ///
  /// Later views reuse these seeds, adding the view's index in the plan to get different random
  /// numbers.
  private static let seededViewCount: Int = 4

  init(_ random: inout RandomSource) {
    seeds = (0..<Decision.allCases.count * Self.seededViewCount).map { _ in random.nextSeed() }
  }

  /// The random number generator for one decision in one stage (view) of the attack plan.
  subscript(decision: Decision, stage: Int = 0) -> RandomSource {
    let index: Int = decision.rawValue * Self.seededViewCount + stage % Self.seededViewCount
    return RandomSource(seeds[index] &+ UInt64(stage))
  }

  /// Returns a copy in which about a quarter of the seeds are replaced.
  func mutated(_ random: inout RandomSource) -> PlanSeeds {
    var copy: PlanSeeds = self
    for index in seeds.indices where random.chance(25) { copy.seeds[index] = random.nextSeed() }
    return copy
  }
}
