import Cells
import Testing
import TmuxSupport

extension RealProgram {
  /// On a screen of 80x24, event by event over the beginning of an epoch.
  @Suite struct `Other members, step by step` {
    @Test(arguments: [
      ("two-changes", "e0 +R4 after seq 4", 5), ("primary-leaves", "e0 +R4 -R0", 4),
      ("all-replaced", "e0 4►4 replicas", 4),
    ])
    func `forwards and backwards`(story: String, before: String, after: Int) async throws {
      // The header words the epoch and the size as fully as it has room for.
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
