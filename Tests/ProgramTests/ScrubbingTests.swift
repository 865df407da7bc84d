import Cells
import Screens
import Simulation
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Scrubbing the timeline` {
    @Test func `dragging the timeline back and adding a fault creates a branch to compare`() async throws {
      var twin = try await MirroredTerminal.started(
        demo: "2-primary-crash.pbft", columns: 80, rows: 24)
      for _ in 0..<3 { try twin.press(.character(" "), "Space") }
      try await twin.waitUntilScreenMatches()
      let end = twin.model.history.step
      #expect(end > 20)

      // Drag the timeline bar from right to left.
      for (action, x) in [
        (Mouse.Action.press, 60), (.drag, 50), (.drag, 40), (.drag, 35), (.release, 35),
      ] {
        try twin.point(action, x, 22)
        try await twin.waitUntilScreenMatches()
      }
      let step = twin.model.history.step
      #expect(step > 0 && step < end)

      // Silence R2 at this step to create a branch, then compare the two branches.
      try twin.press(.character("2"), "2")
      try twin.press(.character("u"), "u")
      for _ in 0..<5 { try twin.press(.right, "Right") }
      try twin.press(.character("T"), "T")
      try await twin.waitUntilScreenMatches()
      #expect(twin.model.history.branches.count == 2)
      try twin.press(.character("v"), "v")
      let screen = try await twin.waitUntilScreenMatches()
      #expect(screen.contains("silence-R2 and main, which split after step \(step)"))
      #expect(screen.contains("≠"))
    }
  }
}
