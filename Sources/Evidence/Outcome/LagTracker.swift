internal import PBFT
internal import Simulation

/// Notes at each result which correct replicas still lack a request that was answered a while ago.
struct LagTracker: Sendable {
  /// What the cluster had executed at recent results, oldest first.
  private var recent: [(time: Instant, sequence: SequenceNumber)]
  private var samples: [[ReplicaID]] = []

  init(in world: World) { recent = [(world.now, world.lastExecutedByCluster)] }

  /// Adds the step that led to `world`.
  mutating func add(_ events: [TraceEvent], in world: World) {
    // Punctual messages have reached every replica within the shortest wait.
    while let first = recent.first, world.now > first.time + world.configuration.shortestWait {
      samples.append(world.replicas(behind: first.sequence))
      recent.removeFirst()
    }
    for case .observed(_, .accepted) in events.lazy.map(\.kind) {
      recent.append((world.now, world.lastExecutedByCluster))
    }
  }

  var lags: [ReplicaID: LaterTraffic.Lag] {
    Dictionary(uniqueKeysWithValues: Set(samples.joined()).map { ($0, lag(of: $0)) })
  }

  private func lag(of id: ReplicaID) -> LaterTraffic.Lag {
    if samples.allSatisfy({ $0.contains(id) }) { return .throughout }
    let secondHalf = samples.dropFirst(samples.count / 2)
    return secondHalf.contains { $0.contains(id) } ? .atTimes : .atFirst
  }
}
