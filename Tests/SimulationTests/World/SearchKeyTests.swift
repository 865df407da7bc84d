import PBFT
import SeedSupport
import Simulation
import Testing

/// Tests `SearchKey`, a hash that identifies a simulation state regardless of the order of the
/// events that produced the state.
@Suite struct `Hashes that identify equivalent states (SearchKey)` {
  /// Returns a simulation under load with messages in flight.
  ///
  /// For even seeds the primary has crashed, which causes a view change.
  private func worldUnderLoad(_ seed: UInt64) throws -> World {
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

  @Test
  func `two states have the same hash if and only if they are equivalent`()
    throws
  {
    var (transitionCount, revisitCount) = (0, 0)
    for seed in Seeds.sweep(1...12) {
      // Keep two copies of each state to detect a stale cache. The `cached` copy is hashed after
      // every delivery, which fills its cache. The `uncached` copy is always hashed from scratch.
      let initialWorld = try worldUnderLoad(seed)
      var worlds = [(cached: initialWorld, uncached: initialWorld)]
      var hashesByFullState: [ReferenceSearchKey: SearchKey] = [:]
      var fullStatesByHash: [SearchKey: ReferenceSearchKey] = [:]
      var worldIndex = 0
      while worldIndex < worlds.count, worldIndex < 60 {
        for id in worlds[worldIndex].cached.inFlight.map(\.id) {
          var (cachedWorld, uncachedWorld) = worlds[worldIndex]
          _ = try cachedWorld.perform(.deliver(.number(id)))
          _ = try uncachedWorld.perform(.deliver(.number(id)))
          let key = cachedWorld.searchKey()
          var uncachedCopy = uncachedWorld
          if uncachedCopy.searchKey() != key { fail("what was remembered no longer holds", seed) }
          let fullState = ReferenceSearchKey(cachedWorld)
          transitionCount += 1
          if let previousFullState = fullStatesByHash[key], previousFullState != fullState {
            let difference = zip(previousFullState.lines, fullState.lines).first { $0 != $1 }
            fail("two situations are one: \(difference.map { "\($0)" } ?? "")", seed)
          }
          if let previousKey = hashesByFullState[fullState], previousKey != key {
            fail("equivalent states have different search keys", seed)
          }
          if fullStatesByHash[key] == nil {
            worlds.append((cachedWorld, uncachedWorld))
          } else {
            revisitCount += 1
          }
          (fullStatesByHash[key], hashesByFullState[fullState]) = (fullState, key)
        }
        worldIndex += 1
      }
    }
    // The test is meaningful only if states recur, so require that over a fifth of the deliveries
    // lead to an already visited state.
    if Seeds.fromEnvironment == nil {
      #expect(
        revisitCount * 5 > transitionCount && transitionCount > Sweep.threshold(2_000),
        "\(revisitCount) of \(transitionCount)")
    }
  }

  @Test func `applying different commands to the same state gives different hashes`() throws {
    let world = try worldUnderLoad(3)
    let firstMessageID = try #require(world.inFlight.first?.id)
    let link = LinkPattern(from: .replica(r1), to: .replica(r2))
    let commands: [Command] = [
      .deliver(.number(firstMessageID)), .drop(.number(firstMessageID)),
      .hold(.number(firstMessageID)),
      .duplicate(.number(firstMessageID)), .alter(.number(firstMessageID), .corrupt), .crash(r1),
      .crash(r2),
      .corruptState(r1), .fire(.replica(r1), .viewChange), .cut(link), .silence(r1), .twin(r1, []),
      .misbehaveClient(alice, .mute), .timeout(r1, .seconds(1)), .rule(.join, isOn: false),
      .load(every: nil), .request(alice, .get(key: "y")),
    ]
    var unchangedWorld = world
    var commandsByKey = [unchangedWorld.searchKey(): "nothing"]
    for command in commands {
      var changedWorld = world
      _ = try changedWorld.perform(command)
      let collidingCommand = commandsByKey.updateValue(
        "\(command)", forKey: changedWorld.searchKey())
      #expect(collidingCommand == nil, "\(command) leads where \(collidingCommand ?? "") does")
    }
    // Advancing the clock without any event does not change the hash.
    _ = try unchangedWorld.perform(.run(.microseconds(1)))
    #expect(commandsByKey[unchangedWorld.searchKey()] == "nothing")
  }
}

extension Duration {
  fileprivate static func microseconds(_ count: Int) -> Duration { Duration(microseconds: count) }
}
