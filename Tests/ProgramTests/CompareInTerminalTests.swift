import Cells
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Three protocols side by side` {
    /// Each screen of the real program is compared with the screen of an in-process model that
    /// received the same key presses.
    @Test(arguments: [(80, 24), (120, 36)])
    func `a lesson that compares the protocols is drawn correctly when stepping forwards and back`(
      columns: Int, rows: Int
    ) async throws {
      var mirroredTerminal = try await MirroredTerminal.launch(
        demo: "demos/32-byzantine-fault-compared.pbft", columns: columns, rows: rows)
      var violationScreenCount = 0
      for stop in 1...7 {
        try mirroredTerminal.press(.character(" "), "Space")
        let screen = try await mirroredTerminal.waitUntilScreenMatches()
        #expect(screen.contains(" \(stop)/7 "))
        #expect(screen.contains("─ VR") && screen.contains("─ Multi-Paxos"))
        if screen.contains("VIOLATED agreement") { violationScreenCount += 1 }
      }
      #expect(violationScreenCount >= 4)
      for _ in 0..<15 {
        try mirroredTerminal.press(.left, "Left")
        try await mirroredTerminal.waitUntilScreenMatches()
      }
      for _ in 0..<15 {
        try mirroredTerminal.press(.right, "Right")
        try await mirroredTerminal.waitUntilScreenMatches()
      }
      try mirroredTerminal.press(.down, "Down")
      try mirroredTerminal.press(.enter, "Enter")
      #expect(try await mirroredTerminal.waitUntilScreenMatches().contains("R2 "))
      try mirroredTerminal.press(.escape, "Escape")
      #expect(try await mirroredTerminal.waitUntilScreenMatches().contains("─ Multi-Paxos"))
    }
  }
}
