import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `The Network and Diagram tabs in a terminal` {
    @Test func `a primary's conflicting proposals appear in both the Network and Diagram tabs`()
      async throws
    {
      let tmux = try Tmux()
      try tmux.runProgram("--no-journal --no-tour --tab network")
      try await tmux.waitForText("select a link")
      try tmux.press("e", "Right", "Right")
      try await tmux.waitForText("R0 equivocates: seq 1 is A for R1 and R2, B for R3.")
      try await tmux.waitForText("pp = PRE-PREPARE")
      try tmux.press("D")
      try await tmux.waitForText("conflict:")
      try tmux.press("*", "*", "*", "Space")
      try await tmux.waitForText("view 1  primary R1")
    }

    @Test func `shifted arrows move by rounds, and Page Down plays an outcome`() async throws {
      let tmux = try Tmux()
      try tmux.runProgram("--no-journal --no-tour")
      try await tmux.waitForText("→ step")
      try tmux.press("c", "S-Right", "S-Right", "S-Right")
      try await tmux.waitForText("R1, R2 and R3 time out and send VIEW-CHANGEs")
      try tmux.press("S-Left")
      try await tmux.waitForText("After 1 s, alice has no result")
      try tmux.press("O")
      try await tmux.waitForText("space play")
      try tmux.press("PageDown", "PageDown")
      try await tmux.waitForText("alice's REQUEST is lost")
    }
  }
}
