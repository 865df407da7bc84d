import Cells
import Language
import PBFT
import Simulation

@testable import Screens

/// A seeded run under load, with random faults.
struct RandomRun {
  var driver: ScreenDriver
  private var random: SplitMix64

  init(_ settings: String, seed: Int) throws {
    driver = try ScreenDriver("seed=\(seed) " + settings, "load 150ms")
    random = SplitMix64(UInt64(seed))
  }

  mutating func number(in range: ClosedRange<Int>) -> Int {
    range.lowerBound + Int(random.next() % UInt64(range.count))
  }

  /// Tries one random command, which may be impossible in this state, and runs for a while.
  mutating func advance() {
    let world = driver.model.world
    let id = ReplicaID(number(in: 0...world.machines.count - 1))
    let commands = [
      world.machines.first(where: world.isCrashed).map { "restart \($0)" } ?? "crash \(id)",
      "heal", "heal", "cut \(id)<>*", "lose *>\(id) 40%", "delay \(id)>* 300ms",
      "lose CHECKPOINT *>\(id)", "fire \(id) view-change", "equivocate R0", "honest R0",
      "misbehave R1 two-faced", "step 1", "step 1", "step 1",
    ]
    for line in [commands[number(in: 0...commands.count - 1)], "run \(number(in: 10...900))ms"] {
      driver.command(line)
      driver.finishPendingWork()
      if !driver.model.tabTakesKeys { driver.press(.escape) }
    }
  }
}
