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
      var runningProgram = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: 80, rows: 24)
      for _ in 0..<3 { try runningProgram.press(.character(" "), "Space") }
      // A stop has no time bar.
      try runningProgram.press(.left, "Left")
      try await runningProgram.waitUntilScreenMatches()
      let lastStep = runningProgram.model.history.step
      #expect(lastStep > 20)

      // Drag the timeline bar from right to left.
      for (action, x) in [
        (MouseEvent.Action.press, 60), (.drag, 50), (.drag, 40), (.drag, 35), (.release, 35),
      ] {
        try runningProgram.sendLeftButton(action, x, 22)
        try await runningProgram.waitUntilScreenMatches()
      }
      let step = runningProgram.model.history.step
      #expect(step > 0 && step < lastStep)

      // Silence R2 at this step to create a branch, then compare the two branches.
      try runningProgram.press(.character("2"), "2")
      try runningProgram.press(.character("u"), "u")
      for _ in 0..<5 { try runningProgram.press(.right, "Right") }
      try runningProgram.press(.character("T"), "T")
      try await runningProgram.waitUntilScreenMatches()
      #expect(runningProgram.model.history.branches.count == 2)
      try runningProgram.press(.character("v"), "v")
      let screen = try await runningProgram.waitUntilScreenMatches()
      #expect(screen.contains("split after step \(step)"))
      #expect(screen.contains("┃ R2 silent ") && screen.contains("┃ main "))
    }
  }
}
