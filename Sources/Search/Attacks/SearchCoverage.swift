package import PBFT
package import Simulation

/// What the plans of a search have reached, other than its goal.
package struct SearchCoverage: Sendable {
  /// The highest view in which a correct replica ended a plan.
  package private(set) var highestView: View = View(0)
  /// The highest sequence number that a correct replica has executed.
  package private(set) var highestExecuted: SequenceNumber = .zero
  /// How many plans have violated each invariant.
  package private(set) var violationCounts: [Invariant: Int] = [:]
  /// The first plan that came closest to the goal, with its index in `SearchSpace.lesserGoals`.
  private(set) var nearestMiss: (rank: Int, plan: NumberedPlan)?

  mutating func record(_ plan: NumberedPlan, _ run: AttackPlanRunner, in space: SearchSpace) {
    highestView = max(highestView, run.world.highestViews.entered ?? highestView)
    highestExecuted = run.world.correctReplicas.map(run.world.lastExecuted).reduce(
      highestExecuted, max)
    for invariant in space.newlyViolatedInvariants(in: run) {
      violationCounts[invariant, default: 0] += 1
    }
    if let rank = space.lesserGoals.prefix(nearestMiss?.rank ?? .max).firstIndex(
      where: run.world.holds)
    {
      nearestMiss = (rank, plan)
    }
  }

  /// Adds the coverage of later plans.
  mutating func merge(_ later: SearchCoverage) {
    highestView = max(highestView, later.highestView)
    highestExecuted = max(highestExecuted, later.highestExecuted)
    violationCounts.merge(later.violationCounts, uniquingKeysWith: +)
    if later.nearestMiss?.rank ?? .max < nearestMiss?.rank ?? .max {
      nearestMiss = later.nearestMiss
    }
  }
}
