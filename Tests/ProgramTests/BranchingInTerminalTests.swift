import Cells
import Language
import PBFT
import Scenarios
@testable import Screens
import Simulation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Branching the history in a terminal` {
    @Test
    func `a session with two history branches is restored after the program is killed`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: 100, rows: 30)
      let lessonStopCount = try await runningProgram.playToTheEnd()
      let mainHistory = runningProgram.model.history
      #expect(mainHistory.world.replicas[2].view == View(1))

      // Go back to before the primary's crash, and crash a backup instead.
      try await runningProgram.runCommand("back until R3 prepared 3")
      let forkStep = runningProgram.model.history.step
      #expect(forkStep < mainHistory.end && !runningProgram.model.world.isCrashed(ReplicaID(0)))
      try runningProgram.type("1c")
      try await runningProgram.waitUntilScreenMatches()
      try await runningProgram.runCommand("run until alice/2 accepted")
      let branchedHistory = runningProgram.model.history
      #expect(branchedHistory.branches.map(\.name) == ["main", "crash-R1"])
      #expect(
        branchedHistory.branches[1].forkStep == forkStep
          && branchedHistory.branches[0].end == mainHistory.end)
      #expect(branchedHistory.world.replicas[2].view == View(0))
      #expect(branchedHistory.world.replicas[2].lastExecuted == SequenceNumber(3))

      try runningProgram.type("T")
      let timelineScreen = try await runningProgram.waitUntilScreenMatches()
      #expect(timelineScreen.contains("main") && timelineScreen.contains("crash-R1"))
      try runningProgram.type("v")
      let comparisonScreen = try await runningProgram.waitUntilScreenMatches()
      #expect(comparisonScreen.contains("split after step \(forkStep)"))
      #expect(comparisonScreen.contains("┃ R1 crashed ") && comparisonScreen.contains("┃ main "))
      try runningProgram.type("vC")
      for _ in 0..<3 { try runningProgram.type("h") }
      try await runningProgram.waitUntilScreenMatches()
      let path = "\(runningProgram.terminal.stateHome)/story.pbft"
      try runningProgram.type(":save \"\(path)\"")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("saved: ")
      try runningProgram.dismissNotice()
      try await runningProgram.waitUntilScreenMatches()
      try runningProgram.type("#")
      let screenBeforeKill = try await runningProgram.waitUntilScreenMatches()
      try runningProgram.type("#")
      try await runningProgram.waitUntilScreenMatches()

      var resumedProgram = try await runningProgram.killAndResume()
      try await resumedProgram.waitUntilScreenMatches()
      try resumedProgram.type("#")
      let screen = try await resumedProgram.waitUntilScreenMatches()
      let history = resumedProgram.model.history
      for frame in [screenBeforeKill, screen] {
        #expect(frame.contains(history.world.stateHash.short))
        #expect(frame.contains(" R1 crashed, step \(history.step)/\(history.end) "))
      }
      #expect(history.step == history.end - 3)
      // Loading the autosave journal or the saved file must give the same history as the one on
      // screen.
      for loaded in [
        try resumedProgram.loadedJournal(), try MirroredTerminal.loadSession(at: path),
      ] {
        #expect(loaded.history.step == history.step)
        #expect(loaded.history.branch == history.branch)
        #expect(loaded.history.branches.map(\.name) == history.branches.map(\.name))
        #expect(loaded.history.branches.map(\.end) == history.branches.map(\.end))
        #expect(loaded.history.world == history.world)
        #expect(loaded.history.world.stateHash == history.world.stateHash)
        #expect(loaded.reachedLessonStops.count == lessonStopCount)
      }

      // The resumed program appends to the same journal and survives a second kill.
      try resumedProgram.type("r")
      for _ in 0..<3 { try resumedProgram.press(.right, "Right") }
      try await resumedProgram.waitUntilScreenMatches()
      let twiceResumedProgram = try await resumedProgram.killAndResume()
      #expect(
        try twiceResumedProgram.loadedJournal().history.world
          == twiceResumedProgram.model.history.world)
      #expect(try twiceResumedProgram.journalPaths().count == 1)
    }
  }
}

extension MirroredTerminal {
  /// Plays the whole lesson by pressing Space repeatedly, and returns the number of lesson stops
  /// (points where the lesson waits).
  fileprivate mutating func playToTheEnd() async throws -> Int {
    let lessonStopCount = model.lesson?.scenario.lessonStopCount ?? 0
    for _ in 0..<lessonStopCount {
      try press(.character(" "), "Space")
      try await waitUntilScreenMatches()
    }
    #expect(model.lesson?.stopPositionsToSave.count == lessonStopCount && lessonStopCount > 5)
    return lessonStopCount
  }

  /// Runs `line` at the command prompt and waits for the screen to show the result.
  fileprivate mutating func runCommand(_ line: String) async throws {
    try type(":" + line)
    try press(.enter, "Enter")
    try await waitUntilScreenMatches()
    #expect(model.tabTakesKeys, "\(line)")
  }
}
