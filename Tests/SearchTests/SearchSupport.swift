import Language
import PBFT
import Scenarios
import Search
import Simulation
import Testing

/// The history after some lines of a scenario, in a cluster with ideal signatures.
func played(_ settings: String, _ lines: String...) throws -> History {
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

  /// A finished search from this state.
  func search(
    _ goal: String = "violated agreement", byzantine: Int? = nil, moves: Int? = nil,
    plans: Int = 50_000, seed: UInt64 = 1, shard: Shard = .whole, jobs: Int = 1
  ) throws -> AttackSearch {
    var search = try AttackSearch(
      for: condition(goal), from: self,
      limits: SearchLimits(byzantine: byzantine, moves: moves, plans: plans, seed: seed))
    search.finish(shard: shard, jobs: jobs)
    return search
  }

  /// Replays an attack, and returns the most replicas that were faulty at once.
  @discardableResult
  func expectReplays(_ attack: Attack) throws -> Int {
    var (world, mostFaulty) = (self, faultCount)
    for command in attack.commands {
      _ = try world.perform(command)
      mostFaulty = max(mostFaulty, world.faultCount)
      // Every command can be written to a file.
      #expect(try Command(parsing: command.text, in: Vocabulary(configuration)) == command)
    }
    #expect(world.holds(attack.goal))
    return mostFaulty
  }
}
