import Cells
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Three protocols side by side` {
    /// Each screen of the real program is compared with the screen of an in-process model that
    /// received the same key presses.
    @Test(arguments: [(80, 24), (120, 36)])
    func `a lesson that compares the protocols is drawn correctly when stepping forwards and back`(
      columns: Int, rows: Int
    ) async throws {
      var mirror = try await MirroredTerminal.started(
        demo: "demos/32-byzantine-fault-compared.pbft", columns: columns, rows: rows)
      var violationScreenCount = 0
      for stop in 1...7 {
        try mirror.press(.character(" "), "Space")
        let screen = try await mirror.waitUntilScreenMatches()
        #expect(screen.contains(" \(stop)/7 "))
        #expect(screen.contains("─ VR") && screen.contains("─ Multi-Paxos"))
        if screen.contains("VIOLATED agreement") { violationScreenCount += 1 }
      }
      #expect(violationScreenCount >= 4)
      for _ in 0..<15 {
        try mirror.press(.left, "Left")
        try await mirror.waitUntilScreenMatches()
      }
      for _ in 0..<15 {
        try mirror.press(.right, "Right")
        try await mirror.waitUntilScreenMatches()
      }
      try mirror.press(.down, "Down")
      try mirror.press(.enter, "Enter")
      #expect(try await mirror.waitUntilScreenMatches().contains("R2 "))
      try mirror.press(.escape, "Escape")
      #expect(try await mirror.waitUntilScreenMatches().contains("─ Multi-Paxos"))
    }
  }
}
