internal import Simulation

/// The random seeds from which an attack plan is generated, with a separate seed for each random
/// choice in the plan.
///
/// Replacing only some of the seeds gives a similar plan, in which the other choices stay the same.
struct AttackPlanSeeds: Hashable, Sendable {
  /// An aspect of an attack plan that is chosen at random, such as which replicas are Byzantine.
  ///
  /// Some choices are made once per plan, and others once per view.
  enum RandomChoice: Int, CaseIterable {
    case startingState, viewChangeCount, requests, byzantineReplicas, byzantineFaults, droppedFaults
    case proposalLoss, voteLoss, otherLinkFault, excludedReplica, timeouts, restarts,
      requestAssignments, forgery, forgedViewChange, strategy
  }

  private var seeds: [UInt64]

  /// The number of seeds stored for each `RandomChoice`.
  ///
  /// Successive views of a plan use these seeds in rotation. The view's index is added to the seed,
  /// so that two views with the same seed get different random numbers.
  private static let seedsPerChoice: Int = 4
  /// The number of further seeds, which the decisions of an ``Attacker`` use in rotation.
  private static let decisionSeedCount: Int = 16

  init(_ random: inout RandomSource) {
    seeds = (0..<RandomChoice.allCases.count * Self.seedsPerChoice + Self.decisionSeedCount).map {
      _ in random.nextSeed()
    }
  }

  /// The random number generator for one choice in the attack plan.
  ///
  /// For a choice that is made once per view, `stage` is the index of that view within the plan.
  subscript(decision: RandomChoice, stage: Int = 0) -> RandomSource {
    let index: Int = decision.rawValue * Self.seedsPerChoice + stage % Self.seedsPerChoice
    return RandomSource(seeds[index] &+ UInt64(stage))
  }

  /// The random number generator for the decision of an ``Attacker`` with this index.
  subscript(decision index: Int) -> RandomSource {
    RandomSource(seeds[seeds.count - 1 - index % Self.decisionSeedCount] &+ UInt64(index))
  }

  /// Returns a copy in which about a quarter of the seeds are replaced.
  func mutated(_ random: inout RandomSource) -> AttackPlanSeeds {
    var copy: AttackPlanSeeds = self
    for index in seeds.indices where random.chance(percent: 25) {
      copy.seeds[index] = random.nextSeed()
    }
    return copy
  }
}
