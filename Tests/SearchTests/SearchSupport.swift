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
