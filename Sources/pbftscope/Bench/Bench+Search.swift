internal import PBFT
internal import Search
internal import Simulation

/// What a search costs: from one world to the next, and from one seed to the next.
extension Bench {
  /// Measures the microseconds to copy a world and deliver one message in the copy, for each of
  /// twelve messages in flight, and the extra cost of computing the search key after each.
  func measureBranching(_ name: String) throws {
    let (copying, asking) = ("\(name)-deliver", "\(name)-situation")
    guard isWanted(copying) || isWanted(asking) else { return }
    var world = try Self.worldInAgreement()
    let ids = world.inFlight.map(\.id)
    func run(asking: Bool) throws -> Double {
      if asking { _ = world.searchKey() }
      var situations: Set<SearchKey> = []
      let start = ContinuousClock.now
      for _ in 0..<1_000 {
        for id in ids {
          var copy = world
          _ = try copy.perform(.deliver(.number(id)))
          if asking { situations.insert(copy.searchKey()) }
        }
      }
      precondition(!asking || situations.count == ids.count, "two messages lead to one situation")
      return Self.seconds(since: start) / Double(1_000 * ids.count) * 1e6
    }
    var (without, with) = (Double.infinity, Double.infinity)
    // In turn, so that whatever else the machine does slows both.
    for _ in 0..<20 {
      without = min(without, try run(asking: false))
      with = min(with, try run(asking: true))
    }
    if isWanted(copying) { Self.print(copying, without, "us") }
    if isWanted(asking) { Self.print(asking, with - without, "us") }
  }

  /// A world as a search begins in: the settings that a person starts with, some requests executed, and twelve
  /// messages on their way.
  private static func worldInAgreement() throws -> World {
    var world = World(Configuration(scheme: .ideal), observing: [])
    _ = try world.perform(.load(every: .milliseconds(300)))
    while world.lastExecuted(of: ReplicaID(0)).number < 27 || world.inFlight.count != 12 {
      _ = try world.perform(.step)
    }
    return world
  }

  /// Random worlds a second, with one job, two, and so on up to the number of processors.
  func measureSoak(_ name: String) {
    var jobs = 1
    while jobs <= ParallelOptions.processors {
      if isWanted("\(name)-\(jobs)") {
        var campaign = Campaign()
        let start = ContinuousClock.now
        campaign.search(from: 1, jobs: jobs) { $0.tally.worlds >= 1_000 }
        let seconds = Self.seconds(since: start)
        Self.print(
          "\(name)-\(jobs)", Double(campaign.tally.worlds) / seconds, "worlds/s",
          more: "\"jobs\":\(jobs),\"worlds\":\(campaign.tally.worlds)")
      }
      jobs *= 2
    }
  }
}
