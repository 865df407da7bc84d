internal import PBFT
internal import Simulation

/// The start of a search under other seeds, which shows whether an attack relies on lucky timing.
struct LatencySeeds: Sendable {
  private var worlds: [World] = []

  /// No other seed.
  init() {}

  /// Creates up to 64 starting states, and fewer if a run of `stepCount` steps is expensive.
  ///
  /// If the run before the search is known and short, it is repeated with each seed as well.
  init(in space: SearchSpace, forRunsOf stepCount: Int) {
    worlds = (0..<min(max(40_000 / max(stepCount, 1), 8), 64)).map { index in
      let seed: UInt64 = space.start.configuration.seed &+ 1_000 &+ UInt64(index)
      if let world = Self.replayStart(of: space, seed: seed) { return world }
      var world: World = space.initialRunner.world
      world.reseed(seed)
      return world
    }
  }

  private static func replayStart(of space: SearchSpace, seed: UInt64) -> World? {
    guard let commands = space.earlierCommands, (1...2_000).contains(space.start.step) else {
      return nil
    }
    var configuration: Configuration = space.start.configuration
    (configuration.seed, configuration.scheme) = (seed, .ideal)
    var world: World = World(configuration).copyForTrialRun(for: space.goal)
    return commands.allSatisfy { (try? world.perform($0)) != nil } ? world : nil
  }

  var count: Int { worlds.count }

  func prefix(_ count: Int) -> LatencySeeds {
    var seeds: LatencySeeds = self
    seeds.worlds = Array(worlds.prefix(count))
    return seeds
  }

  /// Whether the commands of a successful run also reach the goal with the seed at `index`.
  func repeats(_ run: AttackPlanRunner, withSeedAt index: Int, in space: SearchSpace) -> Bool {
    var world: World = worlds[index]
    let maxEvents: Int = 2 * (run.world.step - space.start.step) + 100
    for step in run.steps {
      switch step.command {
      case .run(let duration):
        let end: Instant = world.now + duration
        guard world.processEvents(dueBy: end, orUntil: nil, maxEvents: maxEvents) == .noEventDue
        else { return false }
        world.wait(until: end)
      case .runUntil(let goal, _):
        guard !world.holds(goal) else { continue }
        let end: Instant = max(world.now, run.world.now) + world.settings.viewChangeTimeout
        _ = world.processEvents(dueBy: end, orUntil: goal, maxEvents: maxEvents)
      default: guard (try? world.perform(step.command)) != nil else { return false }
      }
    }
    return world.holds(space.goal)
  }
}
