import Cells
import Testing
import TmuxSupport

extension RealProgram {
  /// Steps event by event across the start of an epoch on an 80x24 screen.
  @Suite struct `Reconfiguration in a terminal` {
    @Test(arguments: [
      ("two-changes", "e0 +R4 after seq 4", 5), ("primary-leaves", "e0 +R4 -R0", 4),
      ("all-replaced", "e0 4►4 replicas", 4),
    ])
    func `the header follows the epoch when stepping back and forth across a reconfiguration`(story: String, before: String, after: Int) async throws {
      // The header abbreviates the epoch and the cluster size when space is short.
      let epochOne = try Regex("^ (e1|epoch 1,) (n=\(after)|\(after) replicas) ")
      var twin = try await MirroredTerminal.started(
        demo: "Tests/IntegrationTests/ScenarioFiles/members-\(story).pbft", columns: 80, rows: 24)
      try twin.press(.character(" "), "Space")
      try await twin.waitUntilScreenMatches()
      try twin.type(":back view")
      try twin.press(.enter, "Enter")
      #expect(try await twin.waitUntilScreenMatches().contains(epochOne))
      for _ in 0..<12 {
        try twin.press(.left, "Left")
        try await twin.waitUntilScreenMatches()
      }
      #expect(try await twin.waitUntilScreenMatches().contains(before))
      for _ in 0..<24 {
        try twin.press(.right, "Right")
        try await twin.waitUntilScreenMatches()
      }
      #expect(try await twin.waitUntilScreenMatches().contains(epochOne))
    }
  }
}
