import Cells
import Language
import PBFT
import Scenarios
@testable import Screens
import Simulation
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Branching the history in a terminal` {
    @Test
    func `a session with two history branches is restored after the program is killed`()
      async throws
    {
      var mirror = try await MirroredTerminal.started(
        demo: "2-primary-crash.pbft", columns: 100, rows: 30)
      let lessonStopCount = try await mirror.playToTheEnd()
      let mainHistory = mirror.model.history
      #expect(mainHistory.world.replicas[2].view == View(1))

      // Go back to before the primary's crash, and crash a backup instead.
      try await mirror.runCommand("back until R3 prepared 3")
      let forkStep = mirror.model.history.step
      #expect(forkStep < mainHistory.end && !mirror.model.world.isCrashed(ReplicaID(0)))
      try mirror.type("1c")
      try await mirror.waitUntilScreenMatches()
      try await mirror.runCommand("run until alice/2 accepted")
      let branchedHistory = mirror.model.history
      #expect(branchedHistory.branches.map(\.name) == ["main", "crash-R1"])
      #expect(
        branchedHistory.branches[1].forkStep == forkStep
          && branchedHistory.branches[0].end == mainHistory.end)
      #expect(branchedHistory.world.replicas[2].view == View(0))
      #expect(branchedHistory.world.replicas[2].lastExecuted == SequenceNumber(3))

      try mirror.type("T")
      let timeline = try await mirror.waitUntilScreenMatches()
      #expect(timeline.contains("main") && timeline.contains("crash-R1"))
      try mirror.type("v")
      let comparison = try await mirror.waitUntilScreenMatches()
      #expect(comparison.contains("crash-R1 and main, which split after step \(forkStep)"))
      #expect(comparison.contains("≠"))
      try mirror.type("vC")
      for _ in 0..<3 { try mirror.type("h") }
      try await mirror.waitUntilScreenMatches()
      let path = "\(mirror.terminal.stateHome)/story.pbft"
      try mirror.type(":save \"\(path)\"")
      try mirror.terminal.press("Enter")
      try await mirror.terminal.waitForText("saved: ")
      try mirror.press(.escape, "Escape")
      let screenBeforeKill = try await mirror.waitUntilScreenMatches()

      var resumedMirror = try await mirror.killedAndResumed()
      let screen = try await resumedMirror.waitUntilScreenMatches()
      let history = resumedMirror.model.history
      for frame in [screenBeforeKill, screen] {
        #expect(frame.contains(history.world.stateHash.short))
        #expect(frame.contains(" crash-R1 step \(history.step)/\(history.end) "))
      }
      #expect(history.step == history.end - 3)
      // Loading the autosave journal or the saved file must give the same history as the one on
      // screen.
      for loaded in [try resumedMirror.loadedJournal(), try MirroredTerminal.loadSession(at: path)]
      {
        #expect(loaded.history.step == history.step)
        #expect(loaded.history.branch == history.branch)
        #expect(loaded.history.branches.map(\.name) == history.branches.map(\.name))
        #expect(loaded.history.branches.map(\.end) == history.branches.map(\.end))
        #expect(loaded.history.world == history.world)
        #expect(loaded.history.world.stateHash == history.world.stateHash)
        #expect(loaded.reachedStops.count == lessonStopCount)
      }

      // The resumed program appends to the same journal and survives a second kill.
      try resumedMirror.type("r")
      for _ in 0..<3 { try resumedMirror.press(.right, "Right") }
      try await resumedMirror.waitUntilScreenMatches()
      let resumedAgain = try await resumedMirror.killedAndResumed()
      #expect(try resumedAgain.loadedJournal().history.world == resumedAgain.model.history.world)
      #expect(try resumedAgain.journalPaths().count == 1)
    }
  }
}

extension MirroredTerminal {
  /// Presses Space once for each pause (`stop` line) in the lesson, and returns the number of
  /// pauses.
  fileprivate mutating func playToTheEnd() async throws -> Int {
    let stopCount = model.lesson?.scenario.stopCount ?? 0
    for _ in 0..<stopCount {
      try press(.character(" "), "Space")
      try await waitUntilScreenMatches()
    }
    #expect(model.lesson?.reachedMoments.count == stopCount && stopCount > 5)
    return stopCount
  }

  /// Runs `line` in the command palette and waits for the screen to show the result.
  fileprivate mutating func runCommand(_ line: String) async throws {
    try type(":" + line)
    try press(.enter, "Enter")
    try await waitUntilScreenMatches()
    #expect(model.overlay == nil, "\(line)")
  }
}
