import Testing
import TmuxSupport

extension ProgramInTerminal {
  /// Tests the introductory tour, which starts by itself only on the first run.
  @Suite struct `The first run` {
    @Test
    func `the tour starts automatically only on the first run, and pressing Esc ends the tour`()
      async throws
    {
      let terminal = try Tmux()
      try terminal.runProgram(isFirstRun: true)
      try await terminal.waitForText("1/5 Press")
      try terminal.type(" ")
      try await terminal.waitForText("running")
      try terminal.type("c")
      try await terminal.waitForText("3/5")
      try terminal.press("Escape")
      try await terminal.waitForText("you left the tour")
      try terminal.press("q")
      try await terminal.expectExit(status: 0)
      try terminal.runProgram(isFirstRun: true)
      let screen = try await terminal.waitForText("? help")
      #expect(!screen.contains("1/5"))
      try terminal.press("q")
      try await terminal.expectExit(status: 0)
    }

    @Test func `the --tour flag starts the tour even if the program has run before`() async throws {
      let terminal = try Tmux()
      try terminal.runProgram("--tour --no-journal")
      try await terminal.waitForText("1/5 Press")
      try terminal.press("q")
      try await terminal.expectExit(status: 0)
    }
  }
}
