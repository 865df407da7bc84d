import Cells
import PBFT
import Screens
import Simulation
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Driving a view change from the keyboard` {
    @Test func `keys can force a view change, drop its NEW-VIEW and undo that fault`()
      async throws
    {
      var twin = try await MirroredTerminal.started(columns: 80, rows: 24)
      try twin.type("]]]]V2f3f")
      try twin.press(.down, "Down")
      #expect(try await twin.waitUntilScreenMatches().contains("the VIEW-CHANGE from R3 to R1"))
      try twin.type("g2")
      try twin.press(.down, "Down")
      try twin.type("g")
      #expect(try await twin.waitUntilScreenMatches().contains("seq 1 gets A"))

      try twin.type("1")
      try twin.press(.down, "Down")
      try twin.press(.control("x"), "C-x")
      #expect(try await twin.waitUntilScreenMatches().contains("NEW-VIEWs cut"))
      #expect(!twin.model.world.inFlight.contains { $0.message.kind == .newView })

      try twin.press(.delete, "DC")
      #expect(try await twin.waitUntilScreenMatches().contains("Take back a fault"))
      try twin.press(.enter, "Enter")
      #expect(try await twin.waitUntilScreenMatches().contains("took back `cut NEW-VIEW"))
      #expect(twin.model.world.linkFaults.isEmpty)
      #expect(twin.model.world.inFlight.count { $0.message.kind == .newView } == 3)
      #expect(twin.model.history.branches.count == 2)
    }
  }
}
