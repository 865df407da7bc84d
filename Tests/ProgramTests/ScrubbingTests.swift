import Cells
import Screens
import Simulation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Scrubbing the timeline` {
    @Test func `dragging the timeline back and injecting a fault creates a second history branch`()
      async throws
    {
      var mirroredTerminal = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: 80, rows: 24)
      for _ in 0..<3 { try mirroredTerminal.press(.character(" "), "Space") }
      try await mirroredTerminal.waitUntilScreenMatches()
      let lastStep = mirroredTerminal.model.history.step
      #expect(lastStep > 20)

      // Drag the timeline bar from right to left.
      for (action, x) in [
        (MouseEvent.Action.press, 60), (.drag, 50), (.drag, 40), (.drag, 35), (.release, 35),
      ] {
        try mirroredTerminal.sendLeftButton(action, x, 22)
        try await mirroredTerminal.waitUntilScreenMatches()
      }
      let step = mirroredTerminal.model.history.step
      #expect(step > 0 && step < lastStep)

      // Silence R2 at this step to create a branch, then compare the two branches.
      try mirroredTerminal.press(.character("2"), "2")
      try mirroredTerminal.press(.character("u"), "u")
      for _ in 0..<5 { try mirroredTerminal.press(.right, "Right") }
      try mirroredTerminal.press(.character("T"), "T")
      try await mirroredTerminal.waitUntilScreenMatches()
      #expect(mirroredTerminal.model.history.branches.count == 2)
      try mirroredTerminal.press(.character("v"), "v")
      let screen = try await mirroredTerminal.waitUntilScreenMatches()
      #expect(screen.contains("silence-R2 and main, which split after step \(step)"))
      #expect(screen.contains("≠"))
    }
  }
}
