import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Display of checkpoints and watermarks` {
  private static func driver(_ lines: [String]) throws -> ScreenDriver {
    let scenario = try Scenario(parsing: "title \"Checkpoints\"\n" + lines.joined(separator: "\n"))
    return try ScreenDriver(lesson: Lesson(scenario))
  }

  /// Scenarios in which checkpoints become stable, a replica sends wrong CHECKPOINTs, or a replica
  /// misses checkpoints.
  static let scenarios = [
    ["world K=2 L=4 W=4 clients=2", "load 200ms", "run 2s"],
    ["world n=7 K=3 L=9 W=4", "load 200ms", "run 2s"],
    ["world K=2 L=4 W=4", "misbehave R3 wrong-checkpoints", "load 200ms", "run 2s"],
    ["world K=2 L=4 W=4", "cut R3<>*", "load 200ms", "run 2s", "heal", "run 3s"],
    ["world K=50 L=150", "load 50ms", "run 3s"],
  ]

  @Test(arguments: scenarios.indices)
  func
    `the screen shows the right watermarks and CHECKPOINT count for each replica`(
      _ index: Int
    ) throws
  {
    var driver = try Self.driver(Self.scenarios[index])
    for _ in 0..<3 { driver.press(.character(" ")) }
    let lastStep = driver.model.history.end
    var checkpointTallyTexts: Set<String> = []
    for step in stride(from: 1, through: lastStep, by: max(lastStep / 250, 1)) {
      driver.model.goTo(step: step)
      let (world, scene) = (driver.model.world, Scene(driver.model))
      for replica in world.replicas {
        #expect(
          scene.watermarkLabel(replica.id, width: 40).text
            == "watermarks \(replica.lowWatermark.number)-\(replica.highWatermark.number)")
        // Independently count the matching CHECKPOINTs for the next checkpoint.
        let unstableCheckpoints = replica.checkpoints.filter { $0.sequence > replica.lowWatermark }
        let nextCheckpointSequence = unstableCheckpoints.map(\.sequence).min()
        let ownDigest = replica.ownCheckpoints.first { $0.sequence == nextCheckpointSequence }?
          .digest
        let reportedDigests = unstableCheckpoints.filter { $0.sequence == nextCheckpointSequence }
          .map(\.digest)
        let matchingCount =
          ownDigest.map { digest in reportedDigests.count { $0 == digest } }
          ?? reportedDigests.map { digest in
            reportedDigests.count { $0 == digest }
          }.max()
        let label = scene.checkpointLabel(replica.id, width: 28)?.text ?? ""
        if let nextCheckpointSequence, let matchingCount {
          let tally =
            "checkpoint \(nextCheckpointSequence.number) "
            + (0..<world.settings.voteThresholds.stableCheckpoint).map {
              $0 < matchingCount ? "●" : "○"
            }.joined()
          #expect(label.hasPrefix(tally), "step \(step), \(replica.id): \(label), not \(tally)")
          checkpointTallyTexts.insert(tally)
        } else {
          #expect(
            label.isEmpty || label == "checkpoint \(replica.lowWatermark.number) stable ✓",
            "step \(step), \(replica.id): \(label)")
        }
      }
    }
    #expect(index == 4 || checkpointTallyTexts.count > 3, "\(checkpointTallyTexts)")
  }

  @Test
  func `the Quorums tab lists the votes for the next checkpoint with their digests`() throws {
    var driver = try Self.driver([
      "world latency=60ms", "load 100ms", "run until R0 executed 5", "run 61ms",
    ])
    driver.press(.character(" "), .character("Q"))
    while driver.model.shownSequence.number > 5 { driver.press(.up) }
    while driver.model.shownSequence.number < 5 { driver.press(.down) }
    #expect(driver.shows("CHECKPOINT 5 2f+1"))
    #expect(driver.render(120, 36).text.contains("CHECKPOINT 5 2f+1=3"))
    let digest = try #require(driver.model.world.replicas[0].ownCheckpoints.last?.message.digest)
    #expect(driver.render(120, 36).text.contains("✓ \(digest.description.prefix(4))"))
  }
}
