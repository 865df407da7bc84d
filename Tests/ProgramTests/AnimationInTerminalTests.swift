import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `The Network and Diagram tabs in a terminal` {
    @Test func `a primary's conflicting proposals appear in both the Network and Diagram tabs`()
      async throws
    {
      let tmux = try Tmux()
      try tmux.runProgram("--no-journal --no-tour --page network")
      try await tmux.waitForText("select a link")
      try tmux.press("e", "Right", "Right")
      try await tmux.waitForText("R0 equivocates: seq 1 is A for R1 and R2, B for R3.")
      try await tmux.waitForText("[PRE-PREPARE B R0→R3]")
      try tmux.press("D")
      try await tmux.waitForText("conflict:")
      try tmux.press("*", "*", "*", "Space")
      try await tmux.waitForText("view 1  primary R1")
    }
  }
}
