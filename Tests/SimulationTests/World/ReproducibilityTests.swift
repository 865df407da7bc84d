import PBFT
import Simulation
import SoakTest
import Testing

@Suite struct `Reproducing runs and revisiting steps` {
  private let script: [Command] = [
    .request(alice, .append(key: "x", value: "a")), .run(.milliseconds(120)),
    .lose(LinkPattern(from: .replica(r0), to: nil), percent: 30),
    .request(bob, .append(key: "x", value: "b")), .run(.milliseconds(700)),
    .crash(r0), .run(.seconds(4)), .heal(nil), .restart(r0), .load(every: .milliseconds(300)),
    .equivocate(r2, Equivocation(votes: true)), .run(.seconds(6)), .load(every: nil),
    .run(.seconds(4)), .honest(r2),
    .misbehave(r1, FaultSpecification(.slow, .time(.milliseconds(300)))),
    .misbehave(r1, FaultSpecification(.skipNumber)),
    .misbehave(r1, FaultSpecification(.askForView, .view(View(9)))),
    .misbehave(r2, FaultSpecification(.usurp)),
    .misbehave(r2, FaultSpecification(.repeatVotes, .count(3))),
    .request(alice, .append(key: "x", value: "c")), .request(bob, .append(key: "x", value: "d")),
    .run(.seconds(3)),
  ]

  @Test(arguments: [1, 2, 3] as [UInt64])
  func `the same seed and commands give the same events`(seed: UInt64) {
    var randomWalk = RandomWalk(seed: seed)
    randomWalk.injectFaults(rounds: 60)
    var configuration = randomWalk.world.configuration
    var replay = World(configuration)
    var secondReplay = World(configuration)
    configuration.seed += 1
    var replayWithOtherSeed = World(configuration)
    for command in randomWalk.soakRun.commands {
      let events = try? replay.perform(command)
      #expect(events == (try? secondReplay.perform(command)))
      _ = try? replayWithOtherSeed.perform(command)
    }
    #expect(replay == randomWalk.world && replay == secondReplay)
    #expect(
      replay.stateHash == randomWalk.world.stateHash && replay.stateHash == secondReplay.stateHash)
    #expect(
      replayWithOtherSeed.inFlight != replay.inFlight
        || replayWithOtherSeed.pendingTimers != replay.pendingTimers)
  }

  @Test func `real and simulated signatures produce the same events`() throws {
    var realSignatureWorld = World(Configuration(seed: 7, scheme: .ed25519))
    var simulatedSignatureWorld = World(Configuration(seed: 7, scheme: .ideal))
    for command in script.prefix(8) {
      #expect(try realSignatureWorld.perform(command) == simulatedSignatureWorld.perform(command))
    }
  }

  @Test(arguments: [Scheme.ideal, .ed25519])
  func `seeking to any step gives the same state and events as running straight through`(
    scheme: Scheme
  ) throws {
    let configuration = Configuration(seed: 7, scheme: scheme)
    var history = History(configuration)
    var traceEvents: [[TraceEvent]] = [[]]
    var worlds = [history.world]
    for command in script.prefix(scheme == .ideal ? script.count : 6) {
      let events = try history.perform(command)
      var eventsByStep = Dictionary(grouping: events, by: \.step)
      while traceEvents.count <= history.step {
        traceEvents.append(eventsByStep.removeValue(forKey: traceEvents.count) ?? [])
      }
    }
    var historyCopy = history
    historyCopy.seek(0)
    for step in 1...history.end {
      historyCopy.seek(step)
      worlds.append(historyCopy.world)
    }
    #expect(historyCopy.world == history.world)

    var randomSource = RandomSource(1)
    for _ in 0..<25 {
      let targetStep = randomSource.integerBelow(history.end + 1)
      history.seek(targetStep)
      #expect(history.step == targetStep)
      #expect(history.world == worlds[targetStep])
      let otherStep = randomSource.integerBelow(history.end) + 1
      #expect(history.traceEvents(of: otherStep) == traceEvents[otherStep])
      #expect(history.world(at: otherStep) == worlds[otherStep])
      if randomSource.chance(percent: 50), history.back() {
        #expect(history.world == worlds[targetStep - 1])
      }
    }
  }

  @Test
  func `rewinding and running a different command forks the history and keeps the original run`()
    throws
  {
    var history = History(Configuration(seed: 7, scheme: .ideal))
    try history.perform(.request(alice, .append(key: "x", value: "a")))
    try history.perform(.run(.seconds(2)))
    let end = history.end
    let originalWorld = history.world

    history.seek(1)
    try history.perform(.crash(r0))
    try history.perform(.run(.seconds(6)))
    #expect(history.branch == 1 && history.branches.count == 2)
    #expect(history.branches[1].parent == 0 && history.branches[1].forkStep == 1)
    #expect(history.world.holds(.view(View(1), .replica(r1))))
    let branchedWorld = history.world
    let newEnd = history.end

    history.go(to: 0)
    #expect(history.step == end && history.world == originalWorld)
    history.go(to: 1)
    #expect(history.step == newEnd && history.world == branchedWorld)
    // Both branches have the same state at the fork.
    history.seek(1)
    let worldAtFork = history.world
    history.go(to: 0, step: 1)
    #expect(history.world == worldAtFork)
  }

  @Test func `rewinding and repeating the same commands does not fork the history`() throws {
    var history = History(Configuration(seed: 7, scheme: .ideal))
    try history.perform(.request(alice, .append(key: "x", value: "a")))
    try history.perform(.run(.seconds(2)))
    let end = history.end
    history.seek(0)
    try history.perform(.request(alice, .append(key: "x", value: "a")))
    for _ in 0..<10 { try history.perform(.step) }
    #expect(history.branches.count == 1 && history.end == end && history.step == 11)
  }

  @Test func `a rejected command leaves the history unchanged`() throws {
    var history = History(Configuration(seed: 7, scheme: .ideal))
    try history.perform(.request(alice, .append(key: "x", value: "a")))
    let worldBefore = history.world
    for command: Command in [
      .restart(r0), .deliver(.number(99)), .crash(ReplicaID(9)), .release(.number(1)),
      .fire(.client(bob), .retry), .honest(r1), .partition([[.replica(r0)]]),
      .request(ClientID(5), .get(key: "x")),
    ] {
      #expect(throws: CommandError.self) { try history.perform(command) }
    }
    #expect(history.step == worldBefore.step && history.end == worldBefore.step)
    #expect(history.world == worldBefore)
  }
}
