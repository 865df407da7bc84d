internal import PBFT
internal import Simulation
internal import SoakTest

/// Benchmarks for generating successor states in a state-space search, and for running random
/// simulations.
extension Bench {
  /// Measures the time, in microseconds, to copy a simulation and deliver one message in the copy.
  ///
  /// It also measures the extra time to compute the `SearchKey`, the hash by which a search
  /// recognises visited states.
  func measureSuccessorGeneration(_ name: String) throws {
    let (deliveryName, searchKeyName) = ("\(name)-deliver", "\(name)-situation")
    guard begins(deliveryName) || begins(searchKeyName) else { return }
    var world = try Self.typicalInitialState()
    let messageIDs = world.inFlight.map(\.id)
    func run(computingKeys: Bool) throws -> Double {
      if computingKeys { _ = world.searchKey() }
      let start = ContinuousClock.now
      let keyCount: Int = try world.deliverInCopies(
        messageIDs, rounds: 1_000, computingKeys: computingKeys)
      precondition(
        !computingKeys || keyCount == messageIDs.count,
        "two deliveries gave the same search key")
      return Self.seconds(since: start) / Double(1_000 * messageIDs.count) * 1e6
    }
    var (timeWithoutKeys, timeWithKeys) = (Double.infinity, Double.infinity)
    // Alternate the two variants, so that background load affects both equally.
    for _ in 0..<20 {
      timeWithoutKeys = min(timeWithoutKeys, try run(computingKeys: false))
      timeWithKeys = min(timeWithKeys, try run(computingKeys: true))
    }
    if isSelected(deliveryName) { Self.print(deliveryName, timeWithoutKeys, "us") }
    if isSelected(searchKeyName) { Self.print(searchKeyName, timeWithKeys - timeWithoutKeys, "us") }
  }

  /// Returns a typical starting state for a search, with some executed requests and twelve messages
  /// in flight.
  private static func typicalInitialState() throws -> World {
    var world = World(Configuration(scheme: .ideal), observing: [])
    _ = try world.perform(.load(every: .milliseconds(300)))
    while world.lastExecuted(of: ReplicaID(0)).number < 27 || world.inFlight.count != 12 {
      _ = try world.perform(.step)
    }
    return world
  }

  /// Measures how many random simulations run per second with 1, 2, 4, … parallel jobs, up to the
  /// processor count.
  func measureRandomSimulations(_ name: String) {
    var jobs = 1
    while jobs <= ParallelOptions.processorCount {
      if begins("\(name)-\(jobs)") {
        var fuzzCampaign = FuzzCampaign()
        let start = ContinuousClock.now
        fuzzCampaign.search(from: 1, jobs: jobs) { $0.statistics.runCount >= 1_000 }
        let seconds = Self.seconds(since: start)
        Self.print(
          "\(name)-\(jobs)", Double(fuzzCampaign.statistics.runCount) / seconds, "worlds/s",
          extraFields: "\"jobs\":\(jobs),\"worlds\":\(fuzzCampaign.statistics.runCount)")
      }
      jobs *= 2
    }
  }
}
