internal import PBFT
package import Simulation

/// The limits of an ``AttackSearch``, which tries attack plans (sequences of faults and view
/// changes).
package struct SearchLimits: Hashable, Sendable {
  /// The maximum number of Byzantine replicas, counting those that are Byzantine before the search
  /// starts.
  ///
  /// If it is nil, `maxByzantineCount(in:)` chooses the limit.
  package var maxByzantine: Int?
  /// The maximum number of moves in one attack plan, where a move is a fault or a view change.
  package var maxMovesPerPlan: Int
  /// The maximum number of attack plans to try, or nil if only the time limit ends the search.
  package var maxPlans: Int?
  /// The time limit of the search, or nil if only `maxPlans` limits it.
  ///
  /// The caller must enforce this limit with its own clock.
  package var maxSeconds: Int?
  package var seed: UInt64

  package static let defaultMaxMovesPerPlan: Int = 6
  package static let defaultMaxSeconds: Int = 10
  /// The largest value that `maxMovesPerPlan` may have.
  package static let maxSupportedPlanLength: Int = 30

  package init(
    maxByzantine: Int? = nil, maxMovesPerPlan: Int? = nil, maxPlans: Int? = nil,
    maxSeconds: Int? = nil,
    seed: UInt64? = nil
  ) {
    self.maxSeconds = maxSeconds ?? (maxPlans == nil ? Self.defaultMaxSeconds : nil)
    (self.maxByzantine, self.maxPlans) = (maxByzantine, maxPlans)
    (self.maxMovesPerPlan, self.seed) = (maxMovesPerPlan ?? Self.defaultMaxMovesPerPlan, seed ?? 1)
  }

  /// Returns `maxByzantine`, or a default if it is nil.
  ///
  /// The default is the number of Byzantine replicas that the protocol tolerates, or the number
  /// already in the cluster if that is larger. A replica that has merely crashed does not count.
  package func maxByzantineCount(in world: World) -> Int {
    let toleratedCount: Int =
      world.settings.protocol.toleratesOnlyCrashes ? 0 : world.cluster.faultsTolerated
    return maxByzantine ?? max(toleratedCount, world.members.replicas.count(where: world.isFaulty))
  }

  func validate(in world: World) throws(CommandError) {
    if let maxSeconds, maxSeconds < 1 {
      throw CommandError(
        "a search of \(maxSeconds) seconds cannot find anything", help: "allow at least 1")
    }
    if let maxPlans, maxPlans < 1 {
      throw CommandError(
        "a search of \(maxPlans) plans cannot find anything", help: "allow at least 1")
    }
    guard (1...Self.maxSupportedPlanLength).contains(maxMovesPerPlan) else {
      throw CommandError(
        "a plan cannot have \(maxMovesPerPlan) moves",
        help: "allow 1 to \(Self.maxSupportedPlanLength)")
    }
    let replicaCount: Int = world.cluster.replicaCount
    if let maxByzantine, !(0...replicaCount).contains(maxByzantine) {
      throw CommandError(
        "\(maxByzantine) of \(replicaCount) replicas cannot be Byzantine",
        help: "allow 0 to \(replicaCount)")
    }
  }
}
