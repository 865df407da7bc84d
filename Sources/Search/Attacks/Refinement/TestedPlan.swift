internal import PBFT
internal import Simulation

/// A plan that reaches the goal, and how often it fails to do so with other latencies.
struct TestedPlan: Sendable {
  private(set) var plan: AttackPlan
  let run: AttackPlanRunner
  /// The number of other seeds with which the plan was run.
  let seedCount: Int
  private(set) var failureCount: Int = 0

  /// Runs a plan with the search's own seed and then with the others.
  ///
  /// The result is nil if the first run fails, or once `isHopeless` returns true.
  init?(
    _ plan: AttackPlan, with seeds: LatencySeeds, in space: SearchSpace,
    isHopeless: (_ failures: Int, _ runs: Int) -> Bool = { _, _ in false }
  ) {
    (self.plan, run, seedCount) = (plan, space.runPlan(plan), seeds.count)
    guard run.isSuccess else { return nil }
    for index in 0..<seeds.count {
      if !seeds.repeats(run, withSeedAt: index, in: space) { failureCount += 1 }
      if isHopeless(failureCount, index + 1) { return nil }
    }
  }

  /// Tests a plan that has already reached the goal once.
  init(successful plan: AttackPlan, with seeds: LatencySeeds, in space: SearchSpace) {
    guard let tested = TestedPlan(plan, with: seeds, in: space) else {
      preconditionFailure("a plan must play the same every time")
    }
    self = tested
  }

  /// The order of preference: repeatable plans come first, and then short ones.
  var cost: (Int, Int, Int) { (failureCount, run.moveCount, run.steps.count) }

  /// Returns the same run, with a fixed length for each wait for an idle network.
  ///
  /// A move that only keeps the network busy can then be removed.
  func withFixedWaits(in space: SearchSpace) -> TestedPlan {
    var (fixed, start): (TestedPlan, Instant) = (self, space.start.now)
    for (index, end) in space.stageEnds(of: plan).enumerated() where end.step < run.world.step {
      if plan.stages[index].endCondition == .whenNetworkIdle {
        fixed.plan.stages[index].endCondition = .atTick(
          (end.time.microseconds - start.microseconds) / run.tickMicroseconds)
      }
      start = end.time
    }
    return fixed
  }

  func attack(on goal: Condition, planNumber: Int) -> Attack {
    // `moveCount` omits link faults that only decide where and when requests arrive.
    let hasLinkFault: Bool = run.steps.contains { $0.command.faultyLinks != nil }
    return Attack(
      goal: goal, steps: run.steps, attackerMoveCount: max(run.moveCount, hasLinkFault ? 1 : 0),
      attemptNumber: planNumber, otherSeedCount: seedCount, failedSeedCount: failureCount)
  }
}
