import Cells
import Testing
import TmuxSupport

extension ProgramInTerminal {
  /// Steps through a membership change one event at a time, and checks the header of an 80x24
  /// screen.
  @Suite struct `Reconfiguration in a terminal` {
    @Test(arguments: [
      ("two-changes", "e0 +R4 after seq 4", 5),
      ("primary-leaves", "epoch 0, +R4 -R0", 4),
      ("all-replaced", "e0 4►4 replicas", 4),
    ])
    func `the header shows the new epoch number after the user steps past a membership change`(
      scenario: String, headerBefore: String, replicaCountAfter: Int
    ) async throws {
      // The header abbreviates the epoch and the cluster size when space is short.
      let epochOneHeaderPattern = try Regex(
        " (e1|epoch 1,) (n=\(replicaCountAfter)|\(replicaCountAfter) replicas) ")
      var runningProgram = try await MirroredTerminal.launch(
        demo: "Tests/IntegrationTests/ScenarioFiles/members-\(scenario).pbft", columns: 80, rows: 24
      )
      try runningProgram.press(.character(" "), "Space")
      try await runningProgram.waitUntilScreenMatches()
      try runningProgram.type(":back view")
      try runningProgram.press(.enter, "Enter")
      #expect(try await runningProgram.waitUntilScreenMatches().contains(epochOneHeaderPattern))
      for _ in 0..<12 {
        try runningProgram.press(.left, "Left")
        try await runningProgram.waitUntilScreenMatches()
      }
      #expect(try await runningProgram.waitUntilScreenMatches().contains(headerBefore))
      for _ in 0..<24 {
        try runningProgram.press(.right, "Right")
        try await runningProgram.waitUntilScreenMatches()
      }
      #expect(try await runningProgram.waitUntilScreenMatches().contains(epochOneHeaderPattern))
    }
  }
}
