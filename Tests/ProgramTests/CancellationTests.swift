import Cells
import Foundation
import Language
import Scenarios
import Simulation
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Something long` {
    /// A run that would last for hours, and tells how far it is.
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

    /// The step that the row of the timeline shows.
    private func step(_ screen: String) throws -> Int {
      try #require(screen.matches(of: #/step (\d+)\/\d+/#).last.flatMap { Int($0.output.1) })
    }

    @Test func `is stopped by Esc, and keys typed meanwhile were for nothing`() async throws {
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

    @Test func `such as a search, is stopped by Esc with nothing changed`() async throws {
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

    @Test func `is stopped by Ctrl-C, which then quits`() async throws {
      let twin = try await running()
      try twin.terminal.press("C-c")
      try await twin.terminal.shows("stopped at step")
      try twin.terminal.press("C-c")
      try await twin.terminal.leftWith(130)
    }

    @Test(arguments: [("TERM", 143), ("HUP", 129)])
    func `is ended by a signal, and what was seen is kept`(signal: String, status: Int) async throws
    {
      let twin = try await running()
      let seen = try step(try twin.terminal.screen())
      let process = try #require(try twin.terminal.processID(of: "pbftscope"))
      try Tmux.shell("kill -\(signal) \(process)")
      try await twin.terminal.leftWith(status)
      #expect(try twin.loadedJournal().history.step >= seen)
    }

    @Test func `is ended by a signal that means it, although Ctrl-C comes with it`() async throws {
      let twin = try await running()
      let process = try #require(try twin.terminal.processID(of: "pbftscope"))
      try Tmux.shell("kill -TERM \(process); kill -INT \(process)")
      try await twin.terminal.leftWith(143)
    }

    @Test(arguments: ["TSTP", "STOP"])
    func `stopped in the background by a signal, it waits for its terminal`(
      stop: String
    ) async throws {
      let twin = try await running()
      let process = try #require(try twin.terminal.processID(of: "pbftscope"))
      try Tmux.shell("kill -\(stop) \(process)")
      try await twin.terminal.eventually("the shell is back", twin.terminal.modes) {
        !$0.hasSuffix("pbftscope")
      }
      try Tmux.shell("kill -INT \(process); kill -CONT \(process)")
      // Who was stopped from outside has left the line as it was: there, Enter ends no line.
      try twin.terminal.type("fg")
      try twin.terminal.press("C-j")
      try await twin.terminal.shows("stopped at step")
      try twin.terminal.press("q")
      try await twin.terminal.leftWith(0)
    }

    @Test func `ends with its terminal`() async throws {
      let twin = try await running()
      let seen = try step(try twin.terminal.screen())
      let process = try #require(try twin.terminal.processID(of: "pbftscope"))
      let journal = try #require(try twin.journals().first)
      try twin.terminal.close()
      try await twin.terminal.eventually("the program has ended", { kill(process, 0) }) { $0 != 0 }
      #expect(try MirroredTerminal.session(journal).history.step >= seen)
    }

    @Test func `that is pasted with other lines is done in its turn`() async throws {
      let twin = try await MirroredTerminal.started(columns: 100, rows: 28)
      try twin.terminal.type(":")
      try twin.terminal.paste("load 300ms\nrun 60s\ncrash R0\n")
      try await twin.terminal.shows("ran 3 pasted lines (last result: crash R0")
    }

    /// A session that takes long to read.
    private func session(_ terminal: Tmux) throws -> String {
      try FileManager.default.createDirectory(
        atPath: terminal.stateHome, withIntermediateDirectories: true)
      let path = terminal.stateHome + "/long.pbft"
      let text = "world scheme=ideal\nsession 1 \"0.1\"\nload 300ms\nstep 900000\n"
      try text.write(toFile: path, atomically: false, encoding: .utf8)
      return path
    }

    @Test func `that is loaded can be stopped, and what was open is open`() async throws {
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
    func `that is opened from the shell can be stopped, and the file is as it was`(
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
