import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `Regular view changes` {
  private func cluster(
    after milliseconds: Int = 2_000, seed: UInt64 = 1, _ change: (inout Settings) -> Void = { _ in }
  ) -> World {
    var configuration = Configuration(seed: seed, clientCount: 3, scheme: .ideal)
    configuration.timerJitterPercent = 0
    configuration.settings.rotationInterval = .milliseconds(milliseconds)
    change(&configuration.settings)
    return World(configuration)
  }

  private let request = Command.request(alice, .append(key: "x", value: "a"))

  @discardableResult
  private func run(_ commands: Command..., in world: inout World) throws -> [TraceEvent] {
    try commands.flatMap { try world.perform($0) }
  }

  @Test func `every replica starts its timer once, at the view's first request`() throws {
    var world = cluster()
    #expect(try run(.run(.seconds(10)), in: &world).allSatisfy { $0.kind.participant == nil })
    let events = try run(request, .run(.seconds(1)), request, .run(.seconds(1)), in: &world)
    for id in world.machines {
      let first = events.first {
        if case .observed(.replica(id), .executed) = $0.kind { true } else { false }
      }
      let timer = world.pendingTimers.first { $0.owner == .replica(id) && $0.name == .rotate }
      #expect(timer?.due == (try #require(first)).time + .seconds(2))
    }
    try run(.run(.seconds(60)), in: &world)
    #expect(world.holds(.idle) && world.replicas.allSatisfy { $0.isActive && $0.view == View(1) })
  }

  @Test(arguments: [false, true])
  func `after traffic, all replicas come to rest in one view without a timeout`(usesMACs: Bool)
    throws
  {
    for seed in Seeds.sweep(1...200) {
      var world = cluster(after: [1, 100, 500, 2_000][Int(seed % 4)], seed: seed) {
        $0.usesMACs = usesMACs
      }
      try run(
        .load(every: .milliseconds(150)), .run(.seconds(5)), .load(every: nil), .run(.seconds(60)),
        in: &world)
      #expect(world.holds(.idle) && world.violations.isEmpty, "seed \(seed)")
      #expect(world.coverage[.timeout].accepted == 0, "seed \(seed)")
      #expect(
        world.replicas.allSatisfy {
          $0.isActive && $0.view >= View(2) && $0.timeout == .seconds(2)
        }, "seed \(seed)")
      #expect(Set(world.replicas.map(\.view)).count == 1, "seed \(seed)")
    }
  }

  @Test(arguments: [nil, Duration.seconds(1)])
  func `a request that is new to one replica alone does not end the next view`(idle: Duration?)
    throws
  {
    var world = cluster { $0.idleInterval = idle }
    let commits = LinkPattern(
      from: nil, to: .replica(r3), only: MessageFilter(.commit, views: v0...v0))
    try run(.cut(commits), request, .run(.seconds(2)), in: &world)
    #expect(world.replicas[3].lastExecuted == .zero)
    try run(.run(.seconds(30)), in: &world)
    #expect(
      world.replicas.allSatisfy { $0.isActive && $0.view == View(1) && $0.lastExecuted > .zero })
  }

  @Test func `the timeout doubles only once the next primary fails`() throws {
    var world = cluster()
    try run(.crash(r1), request, .run(.seconds(3)), in: &world)
    #expect(world.replicas[2].view == View(1) && world.replicas[2].timeout == .seconds(2))
    try run(.run(.seconds(3)), in: &world)
    #expect(world.replicas[2].view == View(2) && world.replicas[2].timeout == .seconds(4))
  }

  @Test func `restarted replicas start their timers again`() throws {
    var world = cluster()
    try run(request, .run(.seconds(1)), in: &world)
    for _ in 0..<2 {
      for id in world.machines { try run(.crash(id), .restart(id), in: &world) }
      try run(.run(.seconds(30)), in: &world)
      #expect(world.replicas.allSatisfy { $0.isActive && $0.view == View(1) })
    }
  }

  @Test func `disabling the rule stops the timers`() throws {
    var world = cluster()
    try run(
      request, .run(.seconds(1)), .rule(.regularViewChange, isOn: false), .run(.seconds(9)),
      in: &world)
    #expect(world.replicas.allSatisfy { $0.view == v0 })
  }
}
