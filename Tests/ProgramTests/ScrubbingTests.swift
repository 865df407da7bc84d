import Cells
import Screens
import Simulation
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Scrubbing the timeline` {
    @Test func `dragging the timeline back and injecting a fault creates a second history branch`()
      async throws
    {
      var mirror = try await MirroredTerminal.started(
        demo: "2-primary-crash.pbft", columns: 80, rows: 24)
      for _ in 0..<3 { try mirror.press(.character(" "), "Space") }
      try await mirror.waitUntilScreenMatches()
      let lastStep = mirror.model.history.step
      #expect(lastStep > 20)

      // Drag the timeline bar from right to left.
      for (action, x) in [
        (MouseEvent.Action.press, 60), (.drag, 50), (.drag, 40), (.drag, 35), (.release, 35),
      ] {
        try mirror.sendLeftButton(action, x, 22)
        try await mirror.waitUntilScreenMatches()
      }
      let step = mirror.model.history.step
      #expect(step > 0 && step < lastStep)

      // Silence R2 at this step to create a branch, then compare the two branches.
      try mirror.press(.character("2"), "2")
      try mirror.press(.character("u"), "u")
      for _ in 0..<5 { try mirror.press(.right, "Right") }
      try mirror.press(.character("T"), "T")
      try await mirror.waitUntilScreenMatches()
      #expect(mirror.model.history.branches.count == 2)
      try mirror.press(.character("v"), "v")
      let screen = try await mirror.waitUntilScreenMatches()
      #expect(screen.contains("silence-R2 and main, which split after step \(step)"))
      #expect(screen.contains("≠"))
    }
  }
}
