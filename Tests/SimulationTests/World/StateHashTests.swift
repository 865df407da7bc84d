import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@Suite struct `Equality and hashes of simulation states` {
  /// A selection of the simulation's public properties, all of which the state hash covers.
  private struct VisibleState: Equatable {
    let replicas: [Replica]
    let clients: [Client]
    let disks: [StableStorage]
    /// For each replica, the clone that runs under the same ID, or nil if it has none.
    let replicaClones: [Replica?]
    let inFlight: [Envelope]
    let timers: [PendingTimer]
    let now: Instant
    /// The `isCrashed` flags of all replicas, followed by their `isFaulty` flags.
    let crashedAndFaultyFlags: [Bool]
    let links: [LinkState]
    let faultBehaviours: [[ActiveFault.Behaviour]]
    let violations: [Violation]

    init(_ world: World) {
      let ids = world.cluster.replicas
      replicas = Array(world.replicas)
      clients = Array(world.clients)
      disks = ids.map(world.disk)
      replicaClones = ids.map(world.twin)
      inFlight = world.inFlight
      timers = world.pendingTimers
      now = world.now
      crashedAndFaultyFlags = ids.map(world.isCrashed) + ids.map(world.isFaulty)
      links = world.linkFaults.map(\.state)
      faultBehaviours = ids.map { world.activeFaults(of: $0).map(\.behaviour) }
      violations = world.violations
    }
  }

  /// Returns the history of a random faulty run, and the state after each step.
  ///
  /// Near the end, the run tries to start a second copy of one replica (the `twin` fault).
  private func randomHistory(_ seed: UInt64, rounds: Int) throws -> (
    history: History, worlds: [World]
  ) {
    var walk = RandomWalk(seed: seed)
    walk.injectFaults(rounds: rounds)
    var randomSource = RandomSource(seed)
    var history = History(walk.world.configuration)
    var worlds = [history.world]
    func performAndRecord(_ commands: [Command]) {
      for command in commands {
        var command = command
        if case .run(let duration) = command {
          // Run one event at a time, so that the state after every step is recorded.
          let endTime = history.world.now + duration
          while let due = history.world.nextEvent?.due, due <= endTime {
            guard (try? history.perform(.step)) != nil else { break }
            worlds.append(history.world)
          }
          let remainingMicroseconds = endTime.microseconds - history.world.now.microseconds
          command = .run(Duration(microseconds: remainingMicroseconds))
        }
        let stepBefore = history.step
        _ = try? history.perform(command)
        if history.step > stepBefore { worlds.append(history.world) }
      }
    }
    performAndRecord(walk.soakRun.commands)
    performAndRecord([
      .twin(randomSource.randomElement(of: history.world.cluster.replicas), []),
      .run(.milliseconds(500)),
    ])
    return (history, worlds)
  }

  @Test
  func `revisiting a step gives an equal state and the same hash`() throws {
    for seed in Seeds.sweep(1...12) {
      var (history, worlds) = try randomHistory(seed, rounds: 40)
      guard worlds.count == history.end + 1 else {
        fail("\(worlds.count) worlds of \(history.end) steps", seed)
        continue
      }
      let hashes = worlds.map(\.stateHash)
      var randomSource = RandomSource(seed)
      for _ in 0..<25 {
        let targetStep = randomSource.integerBelow(history.end + 1)
        history.seek(targetStep)
        if history.world != worlds[targetStep] {
          fail("step \(targetStep) differs once sought", seed)
        }
        if history.world.stateHash != hashes[targetStep] {
          fail("step \(targetStep): \(history.world.stateHash), was \(hashes[targetStep])", seed)
        }
        let otherStep = randomSource.integerBelow(history.end + 1)
        let revisitedWorld = history.world(at: otherStep)
        if revisitedWorld != worlds[otherStep] || revisitedWorld.stateHash != hashes[otherStep] {
          fail("step \(otherStep) differs when only looked at", seed)
        }
      }
    }
  }

  @Test
  func `simulation states with the same hash have the same replicas, messages and timers`()
    throws
  {
    var (stepCount, repeatedHashCount) = (0, 0)
    for seed in Seeds.sweep(1...24) {
      let worlds = try randomHistory(seed, rounds: 90).worlds
      stepCount += worlds.count
      var firstStepByHash: [StateHash: Int] = [:]
      for (step, world) in worlds.enumerated() {
        if let earlierStep = firstStepByHash[world.stateHash] {
          repeatedHashCount += 1
          if VisibleState(world) != VisibleState(worlds[earlierStep]) {
            fail("steps \(earlierStep) and \(step) both have \(world.stateHash)", seed)
          }
          if world == worlds[earlierStep] {
            fail("steps \(earlierStep) and \(step) are equal", seed)
          }
        } else {
          firstStepByHash[world.stateHash] = step
        }
        if step > 0, world == worlds[step - 1] { fail("step \(step) changed nothing", seed) }
      }
    }
    // Most steps change the state, so fewer than 10% of the steps should repeat an earlier hash.
    if Seeds.fromEnvironment == nil {
      #expect(
        stepCount > Sweep.threshold(4_000) && repeatedHashCount * 10 < stepCount,
        "\(repeatedHashCount) of \(stepCount)")
    }
  }

  @Test func `the state hash does not depend on how the state was reached`() throws {
    let initialWorld = try busyWorld()
    let link = LinkPattern(from: .replica(r1), to: .replica(r2))
    var (crashThenCutWorld, cutThenCrashWorld) = (initialWorld, initialWorld)
    for command: Command in [.crash(r3), .cut(link)] { _ = try crashThenCutWorld.perform(command) }
    for command: Command in [.cut(link), .crash(r3)] { _ = try cutThenCrashWorld.perform(command) }
    #expect(
      crashThenCutWorld == cutThenCrashWorld
        && crashThenCutWorld.stateHash == cutThenCrashWorld.stateHash)

    // Adding and healing a fault takes two steps but restores the same hash.
    var healedWorld = initialWorld
    let fault = Command.delay(link, by: .milliseconds(10))
    for command in [fault, .heal(link)] { _ = try healedWorld.perform(command) }
    #expect(healedWorld.stateHash == initialWorld.stateHash)
    #expect(healedWorld != initialWorld && healedWorld.step == initialWorld.step + 2)
  }

  @Test func `the state and its hash are the same with Ed25519 signatures as with mock signatures`()
    throws
  {
    var worlds = [Scheme.ed25519, .ideal].map { World(Configuration(seed: 7, scheme: $0)) }
    for command in script.prefix(9) {
      for index in worlds.indices { _ = try worlds[index].perform(command) }
      #expect(worlds[0] == worlds[1] && worlds[0].stateHash == worlds[1].stateHash)
    }
    // Corrupting a message must change the hash under both signature schemes.
    var corruptedWorlds = worlds
    let messageID = try #require(worlds[0].inFlight.first { $0.message.isFromClaimedSender }?.id)
    for index in worlds.indices {
      _ = try corruptedWorlds[index].perform(.alter(.number(messageID), .corrupt))
      #expect(corruptedWorlds[index].stateHash != worlds[index].stateHash)
    }
    #expect(
      corruptedWorlds[0] == corruptedWorlds[1]
        && corruptedWorlds[0].stateHash == corruptedWorlds[1].stateHash)
  }

  // MARK: Stability across processes

  private let script: [Command] = [
    .request(alice, .append(key: "x", value: "a")), .run(.milliseconds(120)),
    .lose(LinkPattern(from: .replica(r0), to: nil), percent: 30),
    .request(bob, .append(key: "x", value: "b")), .run(.milliseconds(700)),
    .crash(r0), .run(.seconds(4)), .heal(nil), .restart(r0), .load(every: .milliseconds(300)),
    .equivocate(r2, Equivocation(votes: true)), .run(.seconds(6)), .honest(r2),
    .misbehave(r1, FaultSpecification(.slow, .time(.milliseconds(300)))),
    .misbehave(r1, FaultSpecification(.skipNumber)),
    .misbehave(r1, FaultSpecification(.askForView, .view(View(9)))),
    .misbehave(r2, FaultSpecification(.usurp)), .misbehaveClient(bob, .slow(.milliseconds(80))),
    .rule(.joinWeak, isOn: false), .run(.seconds(3)), .twin(r3, []), .run(.seconds(5)),
  ]

  /// The combined hash of the states after each command of `script`.
  ///
  /// Update this value after a deliberate change to the protocol or to what the state hash covers.
  private let expectedHash = "~84f9f2b6058300cd"

  @Test func `a fixed list of commands produces the expected hash`() throws {
    var world = World(Configuration(seed: 7, scheme: .ideal))
    var combinedHash = Fingerprint()
    for command in script {
      _ = try world.perform(command)
      combinedHash.combine(world.stateHash.bits)
    }
    #expect(StateHash(bits: combinedHash.bits).description == expectedHash, "\(world)")
  }

  // MARK: Changes that affect the hash

  /// Returns a simulation after three seconds of steady load, with messages in flight.
  private func busyWorld() throws -> World {
    var world = World(Configuration(seed: 7, clientCount: 3, scheme: .ideal))
    _ = try world.perform(.load(every: .milliseconds(150)))
    _ = try world.perform(.run(.seconds(3)))
    return world
  }

  @Test func `different commands lead to different state hashes`() throws {
    var world = try busyWorld()
    let inFlightMessages = world.inFlight
    let heldMessageID = try #require(inFlightMessages.last?.id)
    let link = LinkPattern(from: .replica(r1), to: .replica(r2))
    for command: Command in [
      .hold(.number(heldMessageID)), .cut(link), .misbehave(r0, FaultSpecification(.byHand)),
      .crash(r3),
      .misbehave(r0, FaultSpecification(.slow, .time(.milliseconds(40)))),
    ] { _ = try world.perform(command) }
    let envelopeFromR0 = try #require(
      inFlightMessages.first { envelope in
        envelope.from == .replica(r0) && envelope.id != heldMessageID
          && envelope.message.kind != .reply
      })
    let message = MessageReference.number(envelopeFromR0.id)
    let group: [Principal] = [.replica(r0), .replica(r1)]
    let commands: [Command] = [
      .step, .run(.milliseconds(1)), .run(.milliseconds(2)), .deliver(message), .drop(message),
      .duplicate(message), .hold(message), .release(.number(heldMessageID)),
      .alter(message, .corrupt),
      .alter(message, .sender(r1)), .alter(message, .repeated(after: .milliseconds(5))),
      .request(alice, .append(key: "x", value: "a")), .request(alice, .get(key: "x")),
      .request(bob, .get(key: "x")), .request(alice, .put(key: "x", value: "a")),
      .load(every: nil), .load(every: .milliseconds(10)), .crash(r1), .crash(r2), .restart(r3),
      .restartEmpty(r3), .corruptState(r1), .corruptState(r2),
      .fire(.replica(r1), .viewChange), .fire(.replica(r1), .resend),
      .fire(.client(alice), .retry), .delay(link, by: .milliseconds(5)),
      .delay(link, by: .milliseconds(6)), .holdLink(link), .lose(link, percent: 10),
      .lose(link, percent: 11), .heal(link), .partition([group, [.replica(r2)]]),
      .jitter(link, upTo: .milliseconds(5)), .duplicateLink(link, percent: 10),
      .lose(
        LinkPattern(from: .replica(r1), to: .replica(r2), only: MessageFilter(.commit)), percent: 10
      ),
      .lose(
        LinkPattern(
          from: .replica(r1), to: .replica(r2),
          only: MessageFilter(.commit, numbers: n1...n1)), percent: 10),
      .timeout(r1, .milliseconds(700)), .timeout(r2, .milliseconds(700)),
      .rule(.join, isOn: false), .rule(.joinWeak, isOn: false), .silence(r0), .silence(r1),
      .equivocate(r0, Equivocation()), .equivocate(r0, Equivocation(votes: true)),
      .misbehave(r0, FaultSpecification(.slow, .time(.milliseconds(41)))),
      .misbehave(r0, FaultSpecification(.withhold, .message(.commit))),
      .misbehave(r0, FaultSpecification(.withhold, .message(.prepare))),
      .misbehave(
        r0,
        FaultSpecification(.withhold, .message(.commit), target: FaultTarget(to: [.replica(r1)]))),
      .misbehave(r0, FaultSpecification(.repeatVotes, .count(3))),
      .misbehave(r0, FaultSpecification(.usurp)),
      .honest(r0), .twin(r1, []),
      .twin(r1, [group, [.replica(r2)]].map { $0.filter { $0 != .replica(r1) } }),
      .misbehaveClient(alice, .mute), .misbehaveClient(alice, .slow(.milliseconds(5))),
      .misbehaveClient(alice, .onlyTo(r1)), .misbehaveClient(bob, .mute),
      .forge(Forgery(from: r0, to: .replica(r1), content: .status(v0))),
      .forge(Forgery(from: r0, to: .replica(r2), content: .status(v0))),
      .forge(Forgery(from: r0, to: .replica(r1), claim: r2, content: .status(v0))),
    ]
    var commandsByHash = [world.stateHash: "nothing"]
    for command in commands {
      var changedWorld = world
      _ = try changedWorld.perform(command)
      let collidingCommand = commandsByHash.updateValue(
        "\(command)", forKey: changedWorld.stateHash)
      #expect(collidingCommand == nil, "\(command)")
      #expect(changedWorld != world, "\(command)")
    }
    #expect(commandsByHash.count == commands.count + 1)
  }

  @Test func `different configurations give different initial state hashes`() {
    var configurations = Array(repeating: Configuration(scheme: .ideal), count: 12)
    configurations[1].seed = 2
    configurations[2].clientCount = 3
    configurations[3].leastLatency = .milliseconds(49)
    configurations[4].mostLatency = .milliseconds(101)
    configurations[5].settings.checkpointInterval = 4
    configurations[6].settings.logSize = 11
    configurations[7].settings.assignAhead = 4
    configurations[8].settings.batchSize = 2
    configurations[9].settings.viewChangeTimeout = .seconds(3)
    configurations[10].settings.clientTimeout = .seconds(2)
    configurations[11].settings.primaries = .permuted(seed: 3)
    #expect(Set(configurations.map { World($0).stateHash }).count == configurations.count)
    #expect(World(configurations[0]) == World(configurations[0]))
    #expect(World(configurations[0]) != World(configurations[1]))
  }

  // MARK: Text form

  @Test func `a state hash round-trips through text, and malformed text is rejected`() {
    for bits: UInt64 in [0, 1, 0xA41F_C09E_5B2D_7716, .max] {
      let hash = StateHash(bits: bits)
      #expect(StateHash(hash.description) == hash && hash.description.count == 17)
      #expect(hash.description.hasPrefix(hash.short) && hash.short.count == 5)
    }
    #expect(StateHash(bits: 0xA41F_C09E_5B2D_7716).description == "~a41fc09e5b2d7716")
    #expect(StateHash(bits: 0xA41F_C09E_5B2D_7716).short == "~a41f")
    #expect(StateHash(bits: 10).description == "~000000000000000a")
    for text in [
      "", "~", "a41fc09e5b2d7716", "~a41fc09e5b2d771", "~a41fc09e5b2d77160", "~A41FC09E5B2D7716",
      "~a41fc09e5b2d771g", "~+41fc09e5b2d7716", " ~a41fc09e5b2d7716", "~a41fc09e5b2d771é",
    ] { #expect(StateHash(text) == nil, "\(text)") }
  }
}
