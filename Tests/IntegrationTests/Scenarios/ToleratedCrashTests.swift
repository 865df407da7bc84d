import Evidence
import Explanations
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import SoakTest
import Testing

@Suite struct `Progress after tolerated crashes` {
  private static let folder = "Tests/IntegrationTests/ScenarioFiles/ToleratedCrashes"

  private func scenario(_ file: String) throws -> Scenario {
    var scenario = try Scenario(parsing: RepositoryFiles.text(of: "\(Self.folder)/\(file)"))
    scenario.configuration.scheme = .ideal
    return scenario
  }

  private func play(_ scenario: Scenario, seed: UInt64? = nil, like release: Release? = nil) throws
    -> ScenarioPlayer
  {
    var scenario = scenario
    if let seed { scenario.configuration.seed = seed }
    scenario.configuration.settings.emulatedRelease = release
    var player = ScenarioPlayer(scenario)
    try player.play()
    return player
  }

  @Test(arguments: try RepositoryFiles.entryNames(in: folder))
  func `each scenario passes with its own seed and with others, and fails as release 0.5`(
    file: String
  ) throws {
    let scenario = try scenario(file)
    for seed in Seeds.sweep(101...120, keeping: [scenario.configuration.seed]) {
      let player = try play(scenario, seed: seed)
      #expect(player.outcomes.compactMap(\.failure) == [], "seed \(seed)")
      #expect(player.history.world.violations.isEmpty, "seed \(seed)")
      #expect(player.history.world.guarantee.status == .holds, "seed \(seed)")
    }
    #expect(try !play(scenario, like: .fifth).passed)
  }

  @Test func `other replicas may crash instead of those in the scenarios, and later`() throws {
    var scenarioCount = 0
    for file in try RepositoryFiles.entryNames(in: Self.folder) {
      let scenario = try scenario(file)
      guard let end = scenario.commands.lastIndex(of: .heal(nil)) else { continue }
      var commands = Array(scenario.commands[..<end])
      while case .crash? = commands.last { commands.removeLast() }
      let outcome = CrashPointWalk.outcome(
        of: CrashPointSetup(scenario.configuration, commands: commands),
        trying: .sample(Sweep.count(60)))
      #expect(outcome.isSuccess, "\(file): \(outcome.livenessFailure ?? "violation")")
      #expect(outcome.statistics.crashPointCount > 0, "\(file)")
      scenarioCount += 1
    }
    #expect(scenarioCount > 10)
  }

  @Test(arguments: [nil, Release.fifth])
  func `three correct replicas in different views start a timer`(release: Release?) throws {
    // With a fixed latency and timeouts by hand, the seed has no effect.
    let setup = try Scenario(
      parsing: """
        world auth=macs latency=50ms scheme=ideal
        cut COMMIT *>R0
        cut COMMIT *>R1
        cut COMMIT *>R3
        cut NEW-VIEW *>R0
        cut NEW-VIEW *>R3
        cut VIEW-CHANGE R1>*
        cut VIEW-CHANGE R2>*
        request alice put x 1
        request bob put y 1
        run 400ms
        fire R0 view-change
        fire R3 view-change
        run 400ms
        fire R3 view-change
        crash R1
        heal
        run 100ms
        """)
    var world = try play(setup, like: release).history.world
    let replicas = world.correctReplicas.compactMap(world.pbftReplica)
    #expect(replicas.map(\.view.number) == [1, 1, 2])
    #expect(replicas.map(\.isActive) == [false, true, false])
    #expect(replicas.map(\.lastExecuted.number) == [0, 2, 0])
    #expect(replicas.allSatisfy { $0.viewChangeTimer == nil })
    #expect(world.clients.map(\.replies.count) == [1, 1])
    _ = try world.perform(.run(.seconds(60)))
    #expect(world.clients.count { $0.outstandingRequest == nil } == (release == nil ? 2 : 0))
  }

  @Test func `a skipped checkpoint does not displace the later one on disk`() throws {
    var world = World(try scenario("skipped-checkpoint-holds-the-window.pbft").configuration)
    let r4 = ReplicaID(4)
    for command in try scenario("skipped-checkpoint-holds-the-window.pbft").commands.dropLast() + [
      .runUntil(.stable(SequenceNumber(2), .replica(r4)), within: nil), .crash(r4), .restart(r4),
    ] { _ = try world.perform(command) }
    #expect(world.replicas[4].ownCheckpoints.map(\.sequence.number) == [2, 3])
    #expect(world.replicas[4].lastExecuted.number == 3)
  }

  @Test(arguments: [
    (
      "every-holder-of-the-state-crashes",
      "the state at seq 1 has not arrived, so the replica stops waiting"
    ),
    (
      "skipped-checkpoint-holds-the-window",
      "seq 2, so the replica fetches that state, which it had skipped"
    ),
    ("too-few-can-forward-the-batch", "the checkpoint at seq 2 is still not stable"),
  ])
  func `the events give the reason for a remedy`(name: String, reason: String) throws {
    var player = ScenarioPlayer(try scenario("\(name).pbft"))
    var results: [RuleResult] = []
    try player.play { _, events in
      for case .observed(_, .held(let result)) in events.map(\.kind) { results.append(result) }
    }
    #expect(results.map(player.history.world.formatter.reason).contains { $0.contains(reason) })
  }

  @Test(arguments: [
    ("cut DATA *>*", 4, Guarantee.Status.mayStall), ("cut EPOCH *>*", 4, .mayStall),
    ("cut DATA *>*", 3, .holds), ("", 4, .holds),
  ])
  func `former members count towards the guarantee until they have handed over`(
    fault: String, crashCount: Int, status: Guarantee.Status
  ) throws {
    let player = try play(
      Scenario(
        parsing: """
          world spare=4 scheme=ideal
          \(fault)
          request admin members 0: +R4 +R5 +R6 +R7 -R0 -R1 -R2 -R3
          run 3s
          \((0..<crashCount).map { "crash R\($0)\n" }.joined())
          heal
          request alice put x 1
          run until alice/1 accepted within 60s
          """))
    #expect(player.history.world.guarantee.status == status)
    #expect(player.passed == (status == .holds))
  }
}
