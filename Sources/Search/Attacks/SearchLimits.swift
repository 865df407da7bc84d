internal import PBFT
package import Simulation

/// The limits on the faults, plans and time of an ``AttackSearch``.
package struct SearchLimits: Hashable, Sendable {
  /// The maximum number of Byzantine replicas, including existing ones; nil selects the default.
  package var byzantine: Int?
  /// The maximum number of faults and view changes in one plan.
  package var moves: Int
  /// The maximum number of plans to try, or nil if only the time limit ends the search.
  package var plans: Int?
  /// The time limit, which the caller enforces with its own clock; nil if only the number of plans
  /// is limited.
  package var seconds: Int?
  package var seed: UInt64

  package static let defaultMoves: Int = 6
  package static let defaultSeconds: Int = 10
  package static let maxMoves: Int = 30

  package init(
    byzantine: Int? = nil, moves: Int? = nil, plans: Int? = nil, seconds: Int? = nil,
    seed: UInt64? = nil
  ) {
    self.seconds = seconds ?? (plans == nil ? Self.defaultSeconds : nil)
    (self.byzantine, self.plans) = (byzantine, plans)
    (self.moves, self.seed) = (moves ?? Self.defaultMoves, seed ?? 1)
  }

  /// Returns the maximum number of Byzantine replicas.
  ///
  /// The default is the number that the protocol tolerates or the current number, whichever is
  /// larger.
  package func byzantineReplicas(in world: World) -> Int {
    let tolerated: Int =
      world.settings.protocol.toleratesOnlyCrashes ? 0 : world.cluster.faultsTolerated
    return byzantine ?? max(tolerated, world.members.replicas.count(where: world.isFaulty))
  }

  func check(in world: World) throws(CommandError) {
    if let seconds, seconds < 1 {
      throw CommandError(
        "a search of \(seconds) seconds cannot find anything", help: "allow at least 1")
    }
    if let plans, plans < 1 {
      throw CommandError(
        "a search of \(plans) plans cannot find anything", help: "allow at least 1")
    }
    guard (1...Self.maxMoves).contains(moves) else {
      throw CommandError(
        "a plan cannot have \(moves) moves", help: "allow 1 to \(Self.maxMoves)")
    }
    let size: Int = world.cluster.replicaCount
    if let byzantine, !(0...size).contains(byzantine) {
      throw CommandError(
        "\(byzantine) of \(size) replicas cannot be Byzantine", help: "allow 0 to \(size)")
    }
  }
}
