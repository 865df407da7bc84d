import Cells
import PBFT
import Screens
import Simulation
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Driving a view change from the keyboard` {
    @Test func `key presses can force a view change, drop its NEW-VIEW and undo the drop`()
      async throws
    {
      var mirror = try await MirroredTerminal.started(columns: 80, rows: 24)
      try mirror.type("]]]]V2f3f")
      try mirror.press(.down, "Down")
      #expect(try await mirror.waitUntilScreenMatches().contains("the VIEW-CHANGE from R3 to R1"))
      try mirror.type("g2")
      try mirror.press(.down, "Down")
      try mirror.type("g")
      #expect(try await mirror.waitUntilScreenMatches().contains("seq 1 gets A"))

      try mirror.type("1")
      try mirror.press(.down, "Down")
      try mirror.press(.control("x"), "C-x")
      #expect(try await mirror.waitUntilScreenMatches().contains("NEW-VIEWs cut"))
      #expect(!mirror.model.world.inFlight.contains { $0.message.kind == .newView })

      try mirror.press(.delete, "DC")
      #expect(try await mirror.waitUntilScreenMatches().contains("Take back a fault"))
      try mirror.press(.enter, "Enter")
      #expect(try await mirror.waitUntilScreenMatches().contains("took back `cut NEW-VIEW"))
      #expect(mirror.model.world.linkFaults.isEmpty)
      #expect(mirror.model.world.inFlight.count { $0.message.kind == .newView } == 3)
      #expect(mirror.model.history.branches.count == 2)
    }
  }
}
