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
      var runningProgram = try await MirroredTerminal.launch(columns: 80, rows: 24)
      try runningProgram.type("]]]]V2f3f")
      try runningProgram.press(.down, "Down")
      #expect(
        try await runningProgram.waitUntilScreenMatches().contains(#/R3 timed out .*\[in flight\]/#)
      )
      try runningProgram.type("g2")
      try runningProgram.press(.down, "Down")
      try runningProgram.type("g")
      #expect(try await runningProgram.waitUntilScreenMatches().contains("A keeps seq 1"))

      try runningProgram.type("1")
      try runningProgram.press(.down, "Down")
      try runningProgram.press(.control("x"), "C-x")
      #expect(try await runningProgram.waitUntilScreenMatches().contains("NEW-VIEWs cut"))
      #expect(!runningProgram.model.world.inFlight.contains { $0.message.kind == .newView })

      try runningProgram.press(.delete, "DC")
      #expect(
        try await runningProgram.waitUntilScreenMatches().contains("undid \"NEW-VIEWs"))
      #expect(runningProgram.model.world.linkFaults.isEmpty)
      #expect(runningProgram.model.world.inFlight.count { $0.message.kind == .newView } == 3)
      #expect(runningProgram.model.history.branches.count == 2)
    }
  }
}
