import Cells
import PBFT
import Screens
import Simulation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Driving a view change from the keyboard` {
    @Test func `key presses can force a view change, drop its NEW-VIEW and undo the drop`()
      async throws
    {
      var mirroredTerminal = try await MirroredTerminal.launch(columns: 80, rows: 24)
      try mirroredTerminal.type("]]]]V2f3f")
      try mirroredTerminal.press(.down, "Down")
      #expect(
        try await mirroredTerminal.waitUntilScreenMatches().contains(
          "the VIEW-CHANGE from R3 to R1"))
      try mirroredTerminal.type("g2")
      try mirroredTerminal.press(.down, "Down")
      try mirroredTerminal.type("g")
      #expect(try await mirroredTerminal.waitUntilScreenMatches().contains("seq 1 gets A"))

      try mirroredTerminal.type("1")
      try mirroredTerminal.press(.down, "Down")
      try mirroredTerminal.press(.control("x"), "C-x")
      #expect(try await mirroredTerminal.waitUntilScreenMatches().contains("NEW-VIEWs cut"))
      #expect(!mirroredTerminal.model.world.inFlight.contains { $0.message.kind == .newView })

      try mirroredTerminal.press(.delete, "DC")
      #expect(try await mirroredTerminal.waitUntilScreenMatches().contains("Take back a fault"))
      try mirroredTerminal.press(.enter, "Enter")
      #expect(
        try await mirroredTerminal.waitUntilScreenMatches().contains("took back `cut NEW-VIEW"))
      #expect(mirroredTerminal.model.world.linkFaults.isEmpty)
      #expect(mirroredTerminal.model.world.inFlight.count { $0.message.kind == .newView } == 3)
      #expect(mirroredTerminal.model.history.branches.count == 2)
    }
  }
}
