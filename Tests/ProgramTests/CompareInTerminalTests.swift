import Cells
import SeedSupport
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Three protocols side by side` {
    /// Each screen of the real program is compared with the screen of an in-process model that
    /// received the same key presses.
    @Test(arguments: Sweep.sample([(80, 24), (120, 36)]))
    func `a lesson that compares the protocols is drawn correctly when stepping forwards and back`(
      columns: Int, rows: Int
    ) async throws {
      var runningProgram = try await MirroredTerminal.launch(
        demo: "demos/32-byzantine-fault-compared.pbft", columns: columns, rows: rows)
      var violationScreenCount = 0
      for stop in 1...7 {
        try runningProgram.press(.character(" "), "Space")
        let screen = try await runningProgram.waitUntilScreenMatches()
        #expect(screen.contains(" \(stop) of 7"))
        #expect(screen.contains("─ VR") && screen.contains("─ Multi-Paxos"))
        if screen.contains("VIOLATED agreement") { violationScreenCount += 1 }
      }
      #expect(violationScreenCount >= 4)
      for _ in 0..<15 {
        try runningProgram.press(.left, "Left")
        try await runningProgram.waitUntilScreenMatches()
      }
      for _ in 0..<15 {
        try runningProgram.press(.right, "Right")
        try await runningProgram.waitUntilScreenMatches()
      }
      try runningProgram.press(.down, "Down")
      try runningProgram.press(.enter, "Enter")
      #expect(try await runningProgram.waitUntilScreenMatches().contains("R2 "))
      try runningProgram.press(.escape, "Escape")
      #expect(try await runningProgram.waitUntilScreenMatches().contains("─ Multi-Paxos"))
    }
  }
}
