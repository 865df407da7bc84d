internal import PBFT
internal import Simulation

/// Repeats a run's requests at their original times, without any other command.
struct FaultFreeRun: Sendable {
  private var world: World
  private var workload: ArraySlice<(time: Instant, command: Command)>
  private var requests: RequestTimes
  private let deadline: Instant

  init(
    from start: World, workload: [(time: Instant, command: Command)],
    measuring names: [RequestName],
    until deadline: Instant
  ) {
    (world, self.workload, self.deadline) = (start, workload[...], deadline)
    requests = RequestTimes(following: Set(names))
  }

  /// The cost of the slowest request; nil unless all have their results.
  var cost: RequestTimes.Cost? { requests.isComplete ? requests.slowest : nil }

  /// Runs at most this many events, and returns whether the run is over.
  mutating func advance(events: Int) -> Bool {
    for _ in 0..<events {
      var command: Command = .step
      let due: Instant? = world.nextEvent?.due
      if let next = workload.first, due.map({ next.time < $0 }) ?? true {
        world.wait(until: next.time)
        command = workload.removeFirst().command
      } else if due == nil {
        return true
      }
      for event in (try? world.perform(command)) ?? [] { requests.add(event) }
      if requests.isComplete || world.now > deadline { return true }
    }
    return false
  }
}
