import Foundation
import SeedSupport
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Presenting a lesson in a terminal` {
    /// Returns the name and the number of stops of a sample of the lessons, as reported by the
    /// `demos` and `check` commands.
    private static func lessons(offset: Int) throws -> [(name: String, stops: Int)] {
      let program = "'\(builtProgramPath("pbftscope"))'"
      let names = try runShell("\(program) demos").output.split(separator: "\n")
        .compactMap { $0.split(separator: " ").first }.filter { !$0.contains("/") }
      let sample = Sweep.sample(names, offset: offset)
      return try runShell("\(program) check \(sample.joined(separator: " "))").output
        .matches(of: #/demos\/(\S+)\.pbft: (\d+) stops/#)
        .map { (String($0.output.1), Int($0.output.2) ?? 0) }
    }

    @Test(arguments: Sweep.sample([("Space", 0), ("PageDown", 5)]))
    func `repeatedly pressing Space or Page Down plays a lesson to its end`(
      key: String, offset: Int
    ) async throws {
      let lessons = try Self.lessons(offset: offset)
      #expect(lessons.count > Sweep.threshold(20))
      let tmux = try Tmux()
      for (name, stopCount) in lessons {
        try tmux.runProgram("--no-journal \(name)")
        try await tmux.waitForText("space begin")
        for stop in 1...stopCount {
          try tmux.press(key)
          try await tmux.waitForText(" \(stop) of \(stopCount)")
        }
        try tmux.press("q")
        try await tmux.expectExit(status: 0)
      }
    }

    @Test
    func `the user can complete a lesson that contains a question and a hands-on task`()
      async throws
    {
      let tmux = try Tmux()
      let scenario = """
        world n=4 seed=1
        request alice "append x a"
        ask "Who leads view 1?"
        choice "R0"
        choice "R1"
        answer primary 1
        reveal
        free "Crash R2."
        until R2 crashed
        run until alice/1 accepted
        stop "The end."
        """
      let path = tmux.stateHome + "/asking.pbft"
      try FileManager.default.createDirectory(
        atPath: tmux.stateHome, withIntermediateDirectories: true)
      try (scenario + "\n").write(toFile: path, atomically: true, encoding: .utf8)
      try tmux.runProgram("'\(path)'")
      try await tmux.waitForText("space begin")
      try tmux.press("Space")
      try await tmux.waitForText("[R0]   [R1]")
      try tmux.press("1")
      try await tmux.waitForText("✓ Answer: R1")
      try tmux.press("Space")
      try await tmux.waitForText("Crash R2.")
      try tmux.press("2", "c")
      try await tmux.waitForText("solved; press space for the lesson's next stop")
      try tmux.press("Space")
      try await tmux.waitForText("The end.")
    }

    @Test func `the notes command prints presenter notes for the running lesson`() async throws {
      let tmux = try Tmux()
      try tmux.runProgram("10-computing-set-o")
      try await tmux.waitForText("space begin")
      for stop in 1...4 {
        try tmux.press("Space")
        try await tmux.waitForText(" \(stop) of 13")
      }
      let notes = try runShell(
        "XDG_STATE_HOME='\(tmux.stateHome)' '\(builtProgramPath("pbftscope"))' notes --once"
      ).output
      #expect(notes.contains("stop 4 of 13") && notes.contains("answer: 2"), "\(notes)")
      #expect(notes.contains("next:"))
    }
  }
}
