import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `The Network and Diagram tabs in a terminal` {
    @Test func `the Network and Diagram tabs show an equivocation that ends in a view change`()
      async throws
    {
      let tmux = try Tmux()
      try tmux.runProgram("--no-journal --no-tour --page network")
      try await tmux.shows("select a link")
      try tmux.press("e", "Right", "Right")
      try await tmux.shows("R0 equivocates: seq 1 is A for R1 and R2, B for R3.")
      try await tmux.shows("[PRE-PREPARE B R0→R3]")
      try tmux.press("D")
      try await tmux.shows("conflict:")
      try tmux.press("*", "*", "*", "Space")
      try await tmux.shows("view 1  primary R1")
    }
  }
}
