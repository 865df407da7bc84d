internal import PBFT
internal import Simulation

/// The storm: everything at once.
extension RandomWalk {
  /// What happens in one round.
  static let rounds: [RandomSource.WeightedChoice<RandomAction>] = [
    .init(22) { $0.request() },
    .init(28) { $0.disturbMessage() },
    .init(12) { $0.disturbLink() },
    .init(6) { $0.attempt(.heal(nil)) },
    .init(6) { $0.crashOrRestart() },
    .init(3) { $0.attempt(.fire(.replica($0.randomSource.one(of: $0.replicas)), .viewChange)) },
    .init(2) { $0.attempt(.fire(.replica($0.randomSource.one(of: $0.replicas)), .resend)) },
    .init(1) { $0.attempt(.fire(.replica($0.randomSource.one(of: $0.replicas)), .idle)) },
    .init(2) { $0.attempt(.fire(.client($0.randomSource.one(of: $0.clients)), .retry)) },
    .init(3) { $0.attempt(.run(.milliseconds($0.randomSource.number(100...1_500)))) },
    .init(2) { if let client = $0.faultyClient { $0.misbehave(client) } },
    .init(18) { if !$0.faulty.isEmpty { $0.lie($0.randomSource.one(of: $0.faulty)) } },
  ]

  /// Runs some hundreds of deliveries, interleaved with every fault that the network and at most f
  /// Byzantine replicas can cause.
  package mutating func injectFaults(rounds: Int = RandomWalk.roundCount) {
    for _ in 0..<rounds {
      attempt(.run(.milliseconds(randomSource.number(0...40))))
      randomSource.draw(from: Self.rounds)(&self)
      if changesMembers, randomSource.chance(8) { changeMembers() }
      if !world.violations.isEmpty { return }
    }
  }
}
