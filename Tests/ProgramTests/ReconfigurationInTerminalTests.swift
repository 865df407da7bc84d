import Cells
import Testing
import TmuxSupport

extension RealProgram {
  /// Tests stepping, one event at a time, across a membership change on an 80x24 screen.
  @Suite struct `Reconfiguration in a terminal` {
    @Test(arguments: [
      ("two-changes", "e0 +R4 after seq 4", 5), ("primary-leaves", "e0 +R4 -R0", 4),
      ("all-replaced", "e0 4►4 replicas", 4),
    ])
    func `the header shows the new epoch number after the user steps past a membership change`(
      scenario: String, headerBefore: String, replicaCountAfter: Int
    ) async throws {
      // The header abbreviates the epoch and the cluster size when space is short.
      let epochOneHeaderPattern = try Regex(
        "^ (e1|epoch 1,) (n=\(replicaCountAfter)|\(replicaCountAfter) replicas) ")
      var mirror = try await MirroredTerminal.started(
        demo: "Tests/IntegrationTests/ScenarioFiles/members-\(scenario).pbft", columns: 80, rows: 24
      )
      try mirror.press(.character(" "), "Space")
      try await mirror.waitUntilScreenMatches()
      try mirror.type(":back view")
      try mirror.press(.enter, "Enter")
      #expect(try await mirror.waitUntilScreenMatches().contains(epochOneHeaderPattern))
      for _ in 0..<12 {
        try mirror.press(.left, "Left")
        try await mirror.waitUntilScreenMatches()
      }
      #expect(try await mirror.waitUntilScreenMatches().contains(headerBefore))
      for _ in 0..<24 {
        try mirror.press(.right, "Right")
        try await mirror.waitUntilScreenMatches()
      }
      #expect(try await mirror.waitUntilScreenMatches().contains(epochOneHeaderPattern))
    }
  }
}
