internal import PBFT
internal import Simulation

/// Repeats a run's requests at their original times, without any other command.
struct FaultFreeRun: Sendable {
  private var run: RepeatedRun
  private var requests: RequestTimes
  private let deadline: Instant

  init(
    from start: World, workload: [RepeatedRun.TimedCommand],
    measuring names: [RequestName],
    until deadline: Instant
  ) {
    (run, self.deadline) = (RepeatedRun(workload, from: start), deadline)
    requests = RequestTimes(following: Set(names))
  }

  /// The cost of the slowest request; nil unless all have their results.
  var cost: RequestTimes.Cost? { requests.isComplete ? requests.slowest : nil }

  /// Runs at most this many events, and returns whether the run is over.
  mutating func advance(events: Int) -> Bool {
    for _ in 0..<events {
      guard let events = run.step() else { return true }
      for event in events { requests.add(event) }
      if requests.isComplete || run.world.now > deadline { return true }
    }
    return false
  }
}
