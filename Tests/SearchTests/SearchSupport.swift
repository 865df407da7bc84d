import Language
import PBFT
import Scenarios
import Search
import Simulation
import Testing

/// Plays the scenario `lines` in a cluster with simulated signatures, and returns the history.
func playScenario(_ settings: String, _ lines: String...) throws -> History {
  let text = (["world scheme=ideal \(settings)", "expect not violated"] + lines).joined(
    separator: "\n")
  var player = ScenarioPlayer(try Scenario(parsing: text))
  try player.play()
  try #require(player.passed)
  return player.history
}

extension World {
  func condition(_ text: String) throws -> Condition {
    try Condition(parsing: text, in: Vocabulary(configuration))
  }

  /// Searches for an attack that starts from this state, and returns the finished search.
  func search(
    _ goal: String = "violated agreement", byzantine: Int? = nil, moves: Int? = nil,
    plans: Int = 50_000, seed: UInt64 = 1, shard: Shard = .wholeSearch, jobs: Int = 1
  ) throws -> AttackSearch {
    var search = try AttackSearch(
      for: condition(goal), from: self,
      limits: SearchLimits(
        maxByzantine: byzantine, maxMovesPerPlan: moves, maxPlans: plans, seed: seed))
    search.runToCompletion(shard: shard, jobs: jobs)
    return search
  }

  /// Replays an attack, checks that it reaches its goal, and returns the peak number of faulty
  /// replicas.
  @discardableResult
  func replayAndVerify(_ attack: Attack) throws -> Int {
    var (world, peakFaultCount) = (self, faultCount)
    for command in attack.commands {
      _ = try world.perform(command)
      peakFaultCount = max(peakFaultCount, world.faultCount)
      // Every command must survive printing and parsing, so that the attack can be saved to a file.
      #expect(try Command(parsing: command.text, in: Vocabulary(configuration)) == command)
    }
    #expect(world.holds(attack.goal))
    return peakFaultCount
  }
}

/// A cluster and the commands, separated by semicolons, that run before a search.
struct Opening {
  let configuration: Configuration
  let commands: [Command]

  init(_ settings: String, _ lines: String = "") throws {
    let configuration = try playScenario(settings).world.configuration
    self.configuration = configuration
    commands = try lines.split(separator: ";").map {
      try Command(parsing: String($0), in: Vocabulary(configuration))
    }
  }

  func world(seed: UInt64? = nil, then laterCommands: [Command] = []) throws -> World {
    var configuration = configuration
    configuration.seed = seed ?? configuration.seed
    var world = World(configuration)
    for command in commands + laterCommands { _ = try world.perform(command) }
    return world
  }

  func attack(_ goal: String = "violated agreement", byzantine: Int? = nil) throws -> Attack {
    var search = try AttackSearch(
      for: world().condition(goal), from: world(), after: commands,
      limits: SearchLimits(maxByzantine: byzantine, maxPlans: 20_000))
    search.runToCompletion()
    return try #require(search.attack)
  }

  /// Returns with how many of ten other seeds the attack reaches its goal.
  func replayCount(of attack: Attack) -> Int {
    (101...110).count { (try? world(seed: $0, then: attack.commands))?.holds(attack.goal) == true }
  }
}

/// The rules without which a cluster of the default settings can fork.
let forkRules = [
  "proofs-in-view-change", "committed", "active", "highest-view", "durable-prepared",
  "durable-pre-prepared", "durable-view", "one-pre-prepare", "prepared", "new-view-quorum",
  "new-view-computed", "not-from-primary", "prepared-proofs", "one-vote",
]
