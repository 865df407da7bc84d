import Foundation
import Language
import PBFT
import Scenarios
import Screens
import Simulation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `The Start tab in a terminal` {
    @Test
    func
      `each demo or cluster opened from the Start tab is autosaved to a separate file`()
      async throws
    {
      let runningProgram = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: 100, rows: 30)
      let terminal = runningProgram.terminal
      try terminal.type("2c")
      try await terminal.waitForText("R2 ✗ CRASHED")

      // The Start tab selects the demo that is open, Lesson 2. Move up to open Lesson 1.
      try terminal.type("S")
      try await terminal.waitForText("►Lesson 2 ")
      try await terminal.waitForText("open now")
      try terminal.press("Up", "Enter")
      try await terminal.waitForText("opened: ")
      try await terminal.waitForText("space begin")
      try terminal.press("Space")
      try await terminal.waitForText("1 of 12")

      try terminal.type("S")
      try await terminal.waitForText("Enter restarts this demo")
      try terminal.press("Enter")
      try await terminal.waitForText("space begin")
      try terminal.type("n")
      try await terminal.waitForText("step 1/1")

      // Open the Start tab, and move to its section of cluster settings.
      try terminal.type("SE")
      try terminal.press("BTab", "BTab", "BTab")
      try await terminal.waitForText("►n ")
      try terminal.press("Enter")
      try await terminal.waitForText("f = 2, a quorum is 5")
      try terminal.press("Down", "Down", "Down", "Enter")
      try await terminal.waitForText("n=7 is set for the new cluster")
      // Move down past the remaining settings to the start button.
      for _ in 0..<27 { try terminal.press("Down") }
      try await terminal.waitForText("►Start the new cluster with n=7")
      try terminal.press("Enter")
      try await terminal.waitForText("new cluster: n=7")
      try await terminal.waitForText("paused  7 replicas")
      try terminal.press("Right")
      try await terminal.waitForText("step 2/2")

      // Opening a missing demo changes nothing.
      try terminal.type(":open \"demos/nowhere.pbft\"")
      try terminal.press("Enter")
      try await terminal.waitForText("there is no such file")
      try terminal.press("C-u")
      try terminal.type("open again")
      try terminal.press("Enter")
      try await terminal.waitForText("step 1/1")
      try terminal.type("q")
      try await terminal.expectExit(status: 0)

      let autosavePaths = try runningProgram.journalPaths()
      let summaries = try autosavePaths.map { path -> String in
        let session = try MirroredTerminal.loadSession(at: path)
        let replicaCount = session.history.world.replicas.count
        let crashedSuffix = session.history.world.isCrashed(ReplicaID(2)) ? " crashed" : ""
        return
          "\(session.scenario.title ?? "-") n=\(replicaCount) stops \(session.reachedLessonStops.count)\(crashedSuffix)"
      }
      #expect(
        summaries.sorted() == [
          "- n=7 stops 0", "- n=7 stops 0",
          "The normal case, from request to checkpoint n=4 stops 0",
          "The normal case, from request to checkpoint n=4 stops 1",
          "The primary crashes between PREPARE and COMMIT n=4 stops 0 crashed",
        ])
    }
  }
}
