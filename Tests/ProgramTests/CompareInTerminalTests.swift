import Cells
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Three protocols side by side` {
    /// Every screen is compared with the drawing of a model that received the same keys.
    @Test(arguments: [(80, 24), (120, 36)])
    func `the Compare tab steps forwards and back through the Byzantine-fault lesson`(columns: Int, rows: Int) async throws
    {
      var twin = try await MirroredTerminal.started(
        demo: "demos/32-one-lie.pbft", columns: columns, rows: rows)
      var forked = 0
      for stop in 1...7 {
        try twin.press(.character(" "), "Space")
        let picture = try await twin.waitUntilScreenMatches()
        #expect(picture.contains(" \(stop)/7 "))
        #expect(picture.contains("─ VR") && picture.contains("─ Multi-Paxos"))
        if picture.contains("VIOLATED agreement") { forked += 1 }
      }
      #expect(forked >= 4)
      for _ in 0..<15 {
        try twin.press(.left, "Left")
        try await twin.waitUntilScreenMatches()
      }
      for _ in 0..<15 {
        try twin.press(.right, "Right")
        try await twin.waitUntilScreenMatches()
      }
      try twin.press(.down, "Down")
      try twin.press(.enter, "Enter")
      #expect(try await twin.waitUntilScreenMatches().contains("R2 "))
      try twin.press(.escape, "Escape")
      #expect(try await twin.waitUntilScreenMatches().contains("─ Multi-Paxos"))
    }
  }
}
