import PBFT
import SeedSupport
import Simulation
import Testing

/// A search key identifies a simulation state regardless of the order of events that produced it.
@Suite struct `Search keys` {
  /// Returns a simulation under load with messages in flight.
  ///
  /// For even seeds the primary has crashed, which causes a view change.
  private func busy(_ seed: UInt64) throws -> World {
    let settings = Settings(checkpointInterval: 2, logSize: 4, assignAhead: 4)
    var world = World(
      Configuration(settings: settings, seed: seed, scheme: .ideal),
      observing: seed % 3 == 0 ? .everything : .storage)
    _ = try world.perform(.load(every: .milliseconds(200)))
    if seed % 2 == 0 {
      _ = try world.perform(.run(.milliseconds(900)))
      _ = try world.perform(.crash(r0))
      _ = try world.perform(.run(.milliseconds(2_000)))
    }
    for _ in 0..<20 + seed * 7 { _ = try world.perform(.step) }
    while world.inFlight.count < 5 { _ = try world.perform(.step) }
    return world
  }

  @Test(arguments: 0..<2)
  func `search keys are equal exactly when states match apart from order, time and randomness`(part: Int)
    throws
  {
    var (ways, merged) = (0, 0)
    for seed in Seeds.part(part, of: 2, outOf: 12) {
      // Keep two copies of each state to detect stale caching: one computes its key after every
      // delivery, and the other only from scratch.
      let start = try busy(seed)
      var worlds = [(asked: start, unasked: start)]
      var bits: [ReferenceSearchKey: SearchKey] = [:]
      var texts: [SearchKey: ReferenceSearchKey] = [:]
      var next = 0
      while next < worlds.count, next < 60 {
        for id in worlds[next].asked.inFlight.map(\.id) {
          var (asked, unasked) = worlds[next]
          _ = try asked.perform(.deliver(.number(id)))
          _ = try unasked.perform(.deliver(.number(id)))
          let situation = asked.searchKey()
          var fresh = unasked
          if fresh.searchKey() != situation { fail("what was remembered no longer holds", seed) }
          let text = ReferenceSearchKey(asked)
          ways += 1
          if let known = texts[situation], known != text {
            let difference = zip(known.lines, text.lines).first { $0 != $1 }
            fail("two situations are one: \(difference.map { "\($0)" } ?? "")", seed)
          }
          if let known = bits[text], known != situation { fail("one situation is two", seed) }
          if texts[situation] == nil { worlds.append((asked, unasked)) } else { merged += 1 }
          (texts[situation], bits[text]) = (text, situation)
        }
        next += 1
      }
    }
    // Many delivery orders must share a key, because merging them is the key's purpose.
    if Seeds.chosen == nil { #expect(merged * 5 > ways && ways > 1_000, "\(merged) of \(ways)") }
  }

  @Test func `different commands lead to different search keys`() throws {
    let world = try busy(3)
    let first = try #require(world.inFlight.first?.id)
    let link = LinkPattern(from: .replica(r1), to: .replica(r2))
    let commands: [Command] = [
      .deliver(.number(first)), .drop(.number(first)), .hold(.number(first)),
      .duplicate(.number(first)), .alter(.number(first), .corrupt), .crash(r1), .crash(r2),
      .corruptState(r1), .fire(.replica(r1), .viewChange), .cut(link), .silence(r1), .twin(r1, []),
      .misbehaveClient(alice, .mute), .timeout(r1, .seconds(1)), .rule(.join, isOn: false),
      .load(every: nil), .request(alice, .get(key: "y")),
    ]
    var unchanged = world
    var seen = [unchanged.searchKey(): "nothing"]
    for command in commands {
      var other = world
      _ = try other.perform(command)
      let earlier = seen.updateValue("\(command)", forKey: other.searchKey())
      #expect(earlier == nil, "\(command) leads where \(earlier ?? "") does")
    }
    // Advancing the clock without any event does not change the key.
    _ = try unchanged.perform(.run(.microseconds(1)))
    #expect(seen[unchanged.searchKey()] == "nothing")
  }
}

extension Duration {
  fileprivate static func microseconds(_ count: Int) -> Duration { Duration(microseconds: count) }
}
