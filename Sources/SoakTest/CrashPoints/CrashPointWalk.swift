internal import PBFT
internal import Simulation

/// A short run that is copied at each step, to check that the cluster survives a crash there.
///
/// A crash point is a step together with a set of replicas that fail for good at that step.
package struct CrashPointWalk {
  /// Which crash points of the run are tried.
  package enum Coverage: Sendable {
    /// Every step, with every set if the cluster starts with at most four members, or else one.
    case everyStep
    /// About this many random steps, each with one random set.
    case sample(Int)
  }

  private var setup: CrashPointSetup
  private let coverage: Coverage

  /// Returns the first copy that fails, or else the run itself.
  package static func outcome(
    of setup: CrashPointSetup, trying coverage: Coverage
  ) -> RandomWalkOutcome {
    var walk: CrashPointWalk = CrashPointWalk(setup: setup, coverage: coverage)
    var count: Int = 0
    var failure: SoakRun?
    for _ in 0..<walk.stepCount where failure == nil && !walk.setup.soakRun.hasFailed {
      for faults in walk.faultsToTry() where failure == nil {
        var copy: SoakRun = walk.setup.soakRun
        faults.inject(into: &copy)
        copy.checkRecovery()
        if copy.world.toleratesFaults { count += 1 }
        if copy.hasFailed { failure = copy }
      }
      guard walk.advance() else { break }
    }
    var outcome: RandomWalkOutcome = RandomWalkOutcome(
      failure ?? walk.setup.soakRun, seed: setup.soakRun.world.configuration.seed)
    outcome.statistics.crashPointCount = count
    return outcome
  }

  /// The length of the run: about twelve rounds in which every replica sends a message to all.
  private var stepCount: Int {
    let replicaCount: Int = setup.soakRun.world.configuration.settings.cluster.replicaCount
    return 12 * replicaCount * replicaCount
  }

  private mutating func faultsToTry() -> [LastingFaults] {
    if case .sample(let count) = coverage, setup.random.integerBelow(stepCount) >= count {
      return []
    }
    let choice: LastingFaults.Choice = LastingFaults.Choice(
      soakRun: setup.soakRun, requestedMembers: setup.requestedMembers)
    if case .everyStep = coverage,
      setup.soakRun.world.configuration.settings.cluster.replicaCount <= 4
    {
      return choice.largestSets()
    }
    return [choice.randomLargestSet(&setup.random)]
  }

  /// Processes one event; returns false if none is pending.
  private mutating func advance() -> Bool {
    let start: World = setup.soakRun.world
    var stepped: SoakRun = setup.soakRun
    stepped.attempt(.step)
    // Adjacent `run` commands merge, which keeps a saved scenario short. But they cannot stop
    // between two events of the same instant.
    let elapsed: Int = stepped.world.now.microseconds - start.now.microseconds
    setup.soakRun.attempt(.run(Duration(microseconds: elapsed)))
    if setup.soakRun.world.step != stepped.world.step { setup.soakRun = stepped }
    return stepped.world.step > start.step
  }
}
