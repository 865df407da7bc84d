import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Search

@Suite struct `The automatic search for attacks on the protocol` {
  @Test(arguments: Sweep.sample(forkRules, offset: 1))
  func `the attack search finds an agreement violation when a safety rule is disabled`(
    rule: String
  )
    throws
  {
    let world = try playScenario("without=\(rule)").world
    for seed in Seeds.sweep(1...5) {
      let attack = try #require(world.search(seed: seed).attack, "seed \(seed)")
      #expect((1...6).contains(attack.attackerMoveCount))
      #expect(try world.replayAndVerify(attack) <= 1)
      #expect(try Opening("without=\(rule)").replayCount(of: attack) >= 9, "seed \(seed)")
      var worldWithAllRules = try playScenario("").world
      for command in attack.commands.dropLast() + [.run(.seconds(10))] {
        _ = try? worldWithAllRules.perform(command)
      }
      #expect(worldWithAllRules.violations.isEmpty, "seed \(seed)")
    }
  }

  @Test(
    arguments: Sweep.sample([
      ("", 2), ("auth=macs", 2), ("protocol=vr", 1), ("protocol=paxos", 1), ("n=7", 3),
    ]))
  func `the attack search finds an agreement violation if too many replicas are Byzantine`(
    settings: String, byzantineCount: Int
  ) throws {
    let world = try playScenario(settings).world
    let attack = try #require(world.search(byzantine: byzantineCount).attack)
    #expect(try world.replayAndVerify(attack) == byzantineCount)
  }

  @Test(
    arguments: Sweep.sample([
      ("", ["request alice put x 1", "run until R1 prepared 1"]),
      ("", ["load 300ms", "run 5s"]), ("without=active", ["load 20ms", "run 200ms"]),
      ("", ["request alice put x 1", "crash R0", "run until R1 changing 1"]),
      ("", ["partition R0 R1 | R2 R3", "request alice put x 1", "run 3s"]),
      ("clients=1", ["request alice put x 1", "run 1s"]),
      ("auth=macs primaries=random", ["request alice put x 1", "run 1s"]),
      ("spare=1", ["request admin members 0: +R4", "run 5s"]),
    ]))
  func `the attack search can start in the middle of a run`(settings: String, lines: [String])
    throws
  {
    let world = try playScenario(settings, lines.joined(separator: "\n"), "rule committed off")
      .world
    #expect(try world.replayAndVerify(#require(world.search().attack)) <= 1)
  }

  @Test(arguments: [
    "", "n=7 K=2 L=4", "auth=macs", "tentative=on reads=fast", "clients=3 W=1 batch=2 latency=60ms",
    "protocol=vr", "protocol=paxos", "spare=3 K=2 L=4 reads=fast", "n=7 spare=1",
  ])
  func `the attack search finds no violation when all protocol rules are enabled`(settings: String)
    throws
  {
    let world = try playScenario(settings).world
    let planCount = Sweep.count(1_000)
    let search = try world.search("violated", plans: planCount, seed: Seeds.fromEnvironment ?? 1)
    #expect(search.attack?.commands.map(\.text) == nil)
    #expect(search.planCount == planCount && search.stepCount > Sweep.threshold(20_000))
  }

  @Test func `the attack search finds a reproducible attack after a membership change`() throws {
    let world = try playScenario("spare=1", "request admin members 0: +R4", "run 5s").world
    let attack = try #require(world.search("R3 refused one-pre-prepare", byzantine: 1).attack)
    try world.replayAndVerify(attack)
    let line = "misbehave R0 withhold PRE-PREPARE v 1.2"
    #expect(try Command(parsing: line, in: Vocabulary(world.configuration)).text == line)
  }

  @Test func `the search finds an attack even if heartbeats keep the cluster from ever going idle`()
    throws
  {
    let world = try playScenario(
      "protocol=vr heartbeat=100ms T=20s", "cut alice>*", "request alice put x 2"
    ).world
    try world.replayAndVerify(#require(world.search("R2 crashed").attack))
  }

  @Test func `replicas that are already faulty count towards the search's fault limit`() throws {
    let worldWithOneCrash = try playScenario("", "crash R3").world
    let goal = "R3 crashed and R0 faulty"
    #expect(try worldWithOneCrash.search(goal, plans: 1_000).attack == nil)
    #expect(try worldWithOneCrash.search(goal, byzantine: 2).attack != nil)
    let worldWithTwoCrashes = try playScenario("", "crash R1", "crash R2").world
    let plans = Sweep.count(8_000, atLeast: 1_000)
    #expect(try worldWithTwoCrashes.search("R0 crashed and R3 crashed", plans: plans).attack == nil)
    let worldWithByzantineReplica = try playScenario("", "misbehave R3 lie-to-clients").world
    #expect(
      try worldWithByzantineReplica.search("R0 faulty or R1 faulty or R2 faulty", plans: 1_000)
        .attack == nil)
  }

  @Test func `the attack search respects its limits on attacker actions and Byzantine replicas`()
    throws
  {
    let world = try playScenario("without=one-pre-prepare").world
    #expect(try world.search(byzantine: 0, plans: 1_000).attack == nil)
    #expect(try playScenario("").world.search("view 4", moves: 1, plans: 500).attack == nil)
  }

  @Test(arguments: [
    ("", "view 3", 3), ("protocol=vr", "view 2", 2), ("", "executed 12", 0), ("", "time 9s", 0),
    ("", "R1 changing 1", 1), ("", "R2 refused one-pre-prepare", 2), ("", "R0 crashed", 1),
  ])
  func `the attack search accepts goals other than violations, such as reaching view 3`(
    settings: String, goal: String, maxMoves: Int
  ) throws {
    let world = try playScenario(settings).world
    let attack = try #require(world.search(goal).attack)
    try world.replayAndVerify(attack)
    #expect(attack.attackerMoveCount <= maxMoves)
  }

  @Test
  func `the search finds an agreement violation even if another invariant is already broken`()
    throws
  {
    let initialWorld = try playScenario("without=prepared").world
    var world = initialWorld
    for command in try #require(initialWorld.search("violated prepared-unique").attack).commands {
      _ = try world.perform(command)
    }
    try world.replayAndVerify(#require(world.search().attack))
  }

  /// Both seeds find their attack in the third batch, but that of seed 6 is quicker to minimise.
  @Test(arguments: Sweep.sample([6, 1] as [UInt64]))
  func `running the attack search in parallel or incrementally does not change its result`(
    seed: UInt64
  ) throws {
    let world = try playScenario("without=highest-view").world
    let singleJobSearch = try world.search(seed: seed)
    let attack = try #require(singleJobSearch.attack)
    #expect(attack.attemptNumber > 2 * AttackPlanBatch.size)
    var incrementalSearch = try AttackSearch(
      for: attack.goal, from: world, limits: SearchLimits(seed: seed))
    while !incrementalSearch.isOver { incrementalSearch.advanceSearch() }
    let parallelSearches = try [2, 7].map { try world.search(seed: seed, jobs: $0) }
    for otherSearch in parallelSearches + [incrementalSearch] {
      #expect(otherSearch.attack == attack && otherSearch.planCount == singleJobSearch.planCount)
    }
    #expect(try world.search(seed: 5).attack != attack)
  }

  @Test func `a search split into shards does the same total work as an undivided search`() throws {
    // Besides random attacks, the search tries variations of attacks that nearly violated an
    // invariant. Disabling the `committed` rule produces many of these near misses.
    let world = try playScenario("without=committed").world
    // No attack reaches this goal, so each search runs to its limit.
    let goal = "violated only-requested"
    let unshardedSearch = try world.search(goal, plans: 1_600)
    let shardSearches = try (1...4).map {
      try world.search(goal, plans: 1_600, shard: #require(Shard("\($0)/4")))
    }
    #expect(shardSearches.map(\.planCount) == [500, 500, 350, 250])
    #expect(shardSearches.map(\.stepCount).reduce(0, +) == unshardedSearch.stepCount)
  }

  @Test
  func `mutating a randomly generated attack leaves about 75% of its random seeds unchanged`() {
    var random = RandomSource(1)
    let seeds = AttackPlanSeeds(&random)
    let unchangedCount = (0..<100).map { _ in
      let mutatedSeeds = seeds.mutated(&random)
      return AttackPlanSeeds.RandomChoice.allCases.count { mutatedSeeds[$0] == seeds[$0] }
    }.reduce(0, +)
    #expect((70...80).contains(unchangedCount / AttackPlanSeeds.RandomChoice.allCases.count))
  }

  @Test(arguments: ["", "0/4", "5/4", "1/0", "1", "1/2/3", "a/b", "-1/4", "1/2000000"])
  func `an invalid shard specification, such as 5/4 or a/b, is rejected`(text: String) {
    #expect(Shard(text) == nil)
  }

  @Test func `delta debugging shrinks a list to just the elements needed to satisfy a predicate`() {
    for requiredElements in [[], [0], [19], [3, 4, 17], Array(0..<20)] {
      var debugger = DeltaDebugger(Array(0..<20))
      while let candidate = debugger.candidate {
        if requiredElements.allSatisfy(candidate.contains) {
          debugger.accept(candidate)
        } else {
          debugger.reject()
        }
      }
      #expect(debugger.shortestPassingList == requiredElements)
    }
  }
}
