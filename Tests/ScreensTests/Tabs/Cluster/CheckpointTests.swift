import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Display of checkpoints and watermarks`
{
  private static func driver(_ lines: [String]) throws -> ScreenDriver {
    let scenario = try Scenario(parsing: "title \"Checkpoints\"\n" + lines.joined(separator: "\n"))
    return try ScreenDriver(lesson: Lesson(scenario))
  }

  /// Scenarios in which checkpoints become stable, a replica sends wrong CHECKPOINTs, or a replica
  /// misses checkpoints.
  static let stories = [
    ["world K=2 L=4 W=4 clients=2", "load 200ms", "run 2s"],
    ["world n=7 K=3 L=9 W=4", "load 200ms", "run 2s"],
    ["world K=2 L=4 W=4", "misbehave R3 wrong-checkpoints", "load 200ms", "run 2s"],
    ["world K=2 L=4 W=4", "cut R3<>*", "load 200ms", "run 2s", "heal", "run 3s"],
    ["world K=50 L=150", "load 50ms", "run 3s"],
  ]

  @Test(arguments: stories.indices)
  func
    `each card's watermark bar and CHECKPOINT tally match the replica's state`(
      _ index: Int
    ) throws
  {
    var driver = try Self.driver(Self.stories[index])
    for _ in 0..<3 { driver.press(.character(" ")) }
    let end = driver.model.history.end
    var tallies: Set<String> = []
    for step in stride(from: 1, through: end, by: max(end / 250, 1)) {
      driver.model.goTo(step: step)
      let (world, scene) = (driver.model.world, Scene(driver.model))
      for replica in world.replicas {
        let status = scene.watermarkLine(replica.id, width: 40).text
        let window = replica.high.number - replica.low.number
        let executed = max(replica.lastExecuted.number - replica.low.number, 0)
        let ticks = status.count { $0 == "▐" }
        let cells = ticks + status.count { $0 == "·" }
        #expect(cells >= min(window, 4) && cells <= window, "\(status)")
        if cells == window { #expect(ticks == executed, "step \(step): \(status)") }
        #expect((ticks == cells) == (executed == window), "step \(step): \(status)")
        #expect(status.hasPrefix("watermarks \(replica.low.number)-\(replica.high.number) "))
        // Independently count the matching CHECKPOINTs for the next checkpoint.
        let above = replica.checkpoints.filter { $0.sequence > replica.low }
        let next = above.map(\.sequence).min()
        let own = replica.ownCheckpoints.first { $0.sequence == next }?.digest
        let said = above.filter { $0.sequence == next }.map(\.digest)
        let have =
          own.map { digest in said.count { $0 == digest } }
          ?? said.map { digest in
            said.count { $0 == digest }
          }.max()
        let foot = scene.checkpointLabel(replica.id, width: 28)?.text ?? ""
        if let next, let have {
          let tally =
            "checkpoint \(next.number) "
            + (0..<world.settings.needs.stable).map { $0 < have ? "●" : "○" }.joined()
          #expect(foot.hasPrefix(tally), "step \(step), \(replica.id): \(foot), not \(tally)")
          tallies.insert(tally)
        } else {
          #expect(
            foot.isEmpty || foot == "checkpoint \(replica.low.number) stable ✓",
            "step \(step), \(replica.id): \(foot)")
        }
      }
    }
    #expect(index == 4 || tallies.count > 3, "\(tallies)")
  }

  @Test
  func `the Quorums tab shows the next checkpoint's CHECKPOINTs with their digests`() throws {
    var driver = try Self.driver([
      "world latency=60ms", "load 100ms", "run until R0 executed 5", "run 61ms",
    ])
    driver.press(.character(" "), .character("Q"))
    while driver.model.shownNumber.number > 5 { driver.press(.up) }
    while driver.model.shownNumber.number < 5 { driver.press(.down) }
    #expect(driver.shows("CHECKPOINT 5 2f+1"))
    #expect(driver.picture(120, 36).text.contains("CHECKPOINT 5 2f+1=3"))
    let digest = try #require(driver.model.world.replicas[0].ownCheckpoints.last?.message.digest)
    #expect(driver.picture(120, 36).text.contains("✓ \(digest.description.prefix(4))"))
  }
}
