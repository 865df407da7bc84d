internal import PBFT
package import Simulation

/// The result of one randomised run: its commands, its statistics, and any safety or liveness
/// failure.
package struct RandomWalkOutcome: Sendable {
  package let seed: UInt64
  package let configuration: Configuration
  /// Whether the run tested several optional protocol features together (`pbftscope soak --mixed`).
  let combinesOptionalFeatures: Bool
  package let livenessCheck: SoakRun.LivenessCheck
  /// The number of initial commands that minimisation must keep.
  let setupCommandCount: Int
  /// All commands that the run performed.
  package let commands: [Command]
  /// The number of commands performed before fault injection stopped.
  package let commandCountWhenFaultsStopped: Int
  package internal(set) var statistics: RandomWalkStatistics
  /// The invariants that did not hold.
  package let violations: [Violation]
  /// A description of how the cluster failed to make progress in time; nil if it did not fail.
  package let livenessFailure: String?
  /// The condition that a replay of the commands must satisfy to pass.
  ///
  /// Normally the condition is "no invariant is violated". If the run's only failure was a liveness
  /// check, the replay must pass that check instead.
  package let successCondition: Condition
  /// The final state, which is kept only if an invariant was violated.
  package let violatingWorld: World?

  init(_ soakRun: SoakRun, seed: UInt64) {
    self.seed = seed
    combinesOptionalFeatures = soakRun.combinesOptionalFeatures
    (livenessCheck, setupCommandCount) = (soakRun.livenessCheck, soakRun.setupCommandCount)
    let world = soakRun.world
    configuration = world.configuration
    commands = soakRun.commands
    commandCountWhenFaultsStopped = soakRun.commandCountWhenFaultsStopped ?? soakRun.commands.count
    statistics = soakRun.statistics
    violations = world.violations
    livenessFailure = soakRun.livenessFailure?.message
    successCondition =
      violations.isEmpty
      ? soakRun.livenessFailure?.condition ?? .not(.violated(nil)) : .not(.violated(nil))
    violatingWorld = violations.isEmpty ? nil : world
  }

  /// Becomes the outcome of a further run, with the statistics of both.
  mutating func replace(with next: RandomWalkOutcome) {
    let earlierStatistics: RandomWalkStatistics = statistics
    self = next
    statistics.add(earlierStatistics)
  }

  /// Whether the run had neither a safety violation nor a liveness failure.
  package var isSuccess: Bool { violations.isEmpty && livenessFailure == nil }
}
