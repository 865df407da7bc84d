import Cells
import Foundation
import Language
import Scenarios
import Simulation
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Cancelling long operations` {
    /// Starts a run that would take hours, and waits for its progress message.
    private func running() async throws -> MirroredTerminal {
      let twin = try await MirroredTerminal.started(columns: 100, rows: 28)
      try twin.terminal.type(":load 300ms")
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("load 300ms")
      try twin.terminal.type(":run 99999s")
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("Esc stops")
      return twin
    }

    /// Returns the step number shown in the timeline row of `screen`.
    private func step(_ screen: String) throws -> Int {
      try #require(screen.matches(of: #/step (\d+)\/\d+/#).last.flatMap { Int($0.output.1) })
    }

    @Test func `pressing Esc stops a long run and discards the keys typed during the run`() async throws {
      let twin = try await running()
      try twin.terminal.type("cnq:quit")
      try twin.terminal.press("Enter", "Escape")
      let screen = try await twin.terminal.shows("stopped at step")
      let loaded = try twin.loadedJournal()
      #expect(loaded.history.step == (try step(screen)) && loaded.history.branches.count == 1)
      #expect(loaded.scenario.session?.commands == ["request alice append x a", "load 300ms"])
      try twin.terminal.press("l")
      try await twin.terminal.shows("step \(loaded.history.step + 1)/")
    }

    @Test func `pressing Esc cancels a search and leaves the history unchanged`() async throws {
      let twin = try await MirroredTerminal.started(columns: 100, rows: 28)
      try twin.terminal.type(":search --seconds 9999")
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("of 9999 s; Esc stops")
      try twin.terminal.press("Escape")
      #expect(try step(await twin.terminal.shows("nothing has changed")) == 1)
      try twin.terminal.type(":rule committed off")
      try twin.terminal.press("Enter", "F")
      try await twin.terminal.shows("Agreement is violated")
    }

    @Test func `the first Ctrl-C stops a long run, and the second quits`() async throws {
      let twin = try await running()
      try twin.terminal.press("C-c")
      try await twin.terminal.shows("stopped at step")
      try twin.terminal.press("C-c")
      try await twin.terminal.leftWith(130)
    }

    @Test(arguments: [("TERM", 143), ("HUP", 129)])
    func `a signal ends a long run, and the journal keeps the steps already shown`(signal: String, status: Int) async throws
    {
      let twin = try await running()
      let seen = try step(try twin.terminal.screen())
      let process = try #require(try twin.terminal.processID(of: "pbftscope"))
      try Tmux.shell("kill -\(signal) \(process)")
      try await twin.terminal.leftWith(status)
      #expect(try twin.loadedJournal().history.step >= seen)
    }

    @Test func `a SIGTERM ends the program even if a SIGINT follows at once`() async throws {
      let twin = try await running()
      let process = try #require(try twin.terminal.processID(of: "pbftscope"))
      try Tmux.shell("kill -TERM \(process); kill -INT \(process)")
      try await twin.terminal.leftWith(143)
    }

    @Test(arguments: ["TSTP", "STOP"])
    func `a suspended run that is interrupted waits until it is back in the foreground`(
      stop: String
    ) async throws {
      let twin = try await running()
      let process = try #require(try twin.terminal.processID(of: "pbftscope"))
      try Tmux.shell("kill -\(stop) \(process)")
      try await twin.terminal.eventually("the shell is back", twin.terminal.modes) {
        !$0.hasSuffix("pbftscope")
      }
      try Tmux.shell("kill -INT \(process); kill -CONT \(process)")
      // A process stopped by SIGSTOP leaves the terminal in raw mode, where Enter does not end a
      // line, so press Ctrl-J.
      try twin.terminal.type("fg")
      try twin.terminal.press("C-j")
      try await twin.terminal.shows("stopped at step")
      try twin.terminal.press("q")
      try await twin.terminal.leftWith(0)
    }

    @Test func `closing the terminal during a long run ends the program and keeps the journal`() async throws {
      let twin = try await running()
      let seen = try step(try twin.terminal.screen())
      let process = try #require(try twin.terminal.processID(of: "pbftscope"))
      let journal = try #require(try twin.journals().first)
      try twin.terminal.close()
      try await twin.terminal.eventually("the program has ended", { kill(process, 0) }) { $0 != 0 }
      #expect(try MirroredTerminal.session(journal).history.step >= seen)
    }

    @Test func `pasted commands run in order even if one of them is a long run`() async throws {
      let twin = try await MirroredTerminal.started(columns: 100, rows: 28)
      try twin.terminal.type(":")
      try twin.terminal.paste("load 300ms\nrun 60s\ncrash R0\n")
      try await twin.terminal.shows("ran 3 pasted lines (last result: crash R0")
    }

    /// Writes a session file that is slow to load, and returns its path.
    private func session(_ terminal: Tmux) throws -> String {
      try FileManager.default.createDirectory(
        atPath: terminal.stateHome, withIntermediateDirectories: true)
      let path = terminal.stateHome + "/long.pbft"
      let text = "world scheme=ideal\nsession 1 \"0.1\"\nload 300ms\nstep 900000\n"
      try text.write(toFile: path, atomically: false, encoding: .utf8)
      return path
    }

    @Test func `cancelling a slow load keeps the current session open`() async throws {
      var twin = try await MirroredTerminal.started(columns: 100, rows: 28)
      try twin.press(.right, "Right")
      try await twin.waitUntilScreenMatches()
      let path = try session(twin.terminal)
      try twin.terminal.type(":load \"\(path)\"")
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("reading long.pbft: line 4 of ")
      try twin.terminal.type("q")
      try twin.terminal.press("Escape")
      try await twin.terminal.shows("loading was cancelled")
      try twin.press(.escape, "Escape")
      try await twin.waitUntilScreenMatches()
    }

    @Test(arguments: ["", "resume "])
    func `cancelling a slow load at launch exits and leaves the file unchanged`(
      command: String
    ) async throws {
      let terminal = try Tmux(columns: 160)
      let path = try session(terminal)
      let before = try String(contentsOfFile: path, encoding: .utf8)
      try terminal.runProgram("\(command)'\(path)'")
      try await terminal.shows("reading long.pbft: line 4 of ")
      try terminal.press("Escape")
      try await terminal.shows("loading was cancelled, and nothing has changed")
      try await terminal.leftWith(2)
      #expect(try String(contentsOfFile: path, encoding: .utf8) == before)
    }
  }
}

extension Session {
  /// The text of all commands except those that advance the simulation.
  ///
  /// The journal records a long run in parts whose sizes depend on timing. It writes a part of one
  /// event as `step`, and a part without events as `run`.
  fileprivate var commands: [String] {
    lines.compactMap {
      guard case .command(let command) = $0.entry else { return nil }
      switch command {
      case .step, .run: return nil
      default: return command.text
      }
    }
  }
}
