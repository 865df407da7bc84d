import Cells
import Foundation
import PBFT
import Screens
import Simulation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `The line-based --plain mode in a terminal` {
    @Test func `the --plain prompt shows the step number and the name of the history branch`()
      async throws
    {
      let terminal = try Tmux(columns: 120, rows: 40)
      try terminal.runProgram("--plain")
      try await terminal.waitForText("step 1 main>")
      try terminal.run("step 3")
      try await terminal.waitForText("step 4 main>")
      #expect(try terminal.screen().contains("step 2, 0.07 s: R0 receives REQUEST"))
      try terminal.run("quit")
      try await terminal.expectExit(status: 0)
    }

    @Test func `pressing Ctrl-C or Ctrl-D at the prompt exits --plain mode`() async throws {
      let terminal = try Tmux(columns: 120, rows: 40)
      try terminal.runProgram("--plain")
      try await terminal.waitForText("step 1 main>")
      try terminal.press("C-c")
      try await terminal.expectExit(status: 130)
      try terminal.runProgram("--plain")
      try await terminal.waitForText("step 1 main>")
      try terminal.press("C-d")
      try await terminal.expectExit(status: 0)
    }

    @Test func `pressing Ctrl-C stops a long run without leaving --plain mode`() async throws {
      let terminal = try Tmux(columns: 120, rows: 40)
      try terminal.runProgram("--plain")
      try await terminal.waitForText("step 1 main>")
      try terminal.run("load 300ms")
      try await terminal.waitForText("step 2 main>")
      try terminal.run("run 99999s")
      // Wait until the run has started.
      if HostSystem.isLinux {
        // SIGINT is masked only while a command runs, which shows sooner than the progress line.
        let processID = try #require(try terminal.processID(of: "pbftscope"))
        try await terminal.eventually("it is at work", { try Self.blockedSignals(processID) }) {
          $0 & 1 << (SIGINT - 1) != 0
        }
      } else {
        try await terminal.waitForText("; Ctrl-C stops\n")
      }
      try terminal.press("C-c")
      let screen = try await terminal.waitForText("s` to continue")
      let stoppedStepText = try #require(
        screen.firstMatch(of: #/stopped at step ([\d,]+), /#)?.output.1)
      let step = try #require(Int(stoppedStepText.filter { $0 != "," }))
      #expect(screen.contains("steps 3 to \(step) were not printed"))
      try await terminal.waitForText("step \(step) main>")
      try terminal.run("step")
      try await terminal.waitForText("step \(step + 1) main>")
      try terminal.press("C-c")
      try await terminal.expectExit(status: 130)
    }

    private static func blockedSignals(_ processID: pid_t) throws -> UInt64 {
      let status = try String(contentsOfFile: "/proc/\(processID)/status", encoding: .utf8)
      let mask = try #require(status.firstMatch(of: #/SigBlk:\s*(\w+)/#)?.output.1)
      return try #require(UInt64(mask, radix: 16))
    }

    @Test func `the --plain mode works with TERM=dumb`() async throws {
      let terminal = try Tmux(columns: 120, rows: 40, environment: "TERM=dumb")
      try terminal.runProgram("--plain")
      try await terminal.waitForText("step 1 main>")
      try terminal.run("quit")
      try await terminal.expectExit(status: 0)
    }
  }

  @Suite struct `Screenshots` {
    @Test func `the s key saves a screenshot without overwriting earlier ones`() async throws {
      let folder = FileManager.default.temporaryDirectory
        .appendingPathComponent("pbftscope-\(UUID().uuidString)").path
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      defer { try? FileManager.default.removeItem(atPath: folder) }
      let terminal = try Tmux(columns: 100, rows: 28)
      try terminal.run("cd '\(folder)'")
      try terminal.runProgram()
      try await terminal.waitForText("? help")
      try terminal.type("llLs")
      try await terminal.waitForText(
        "saved: pbftscope-main-3-ladder.svg and pbftscope-main-3-ladder.txt")
      // Pressing `s` again straight away creates no new file.
      try terminal.type("sss")
      try await terminal.waitForText("already saved: pbftscope-main-3-ladder.svg")
      try terminal.type("Cs")
      try await terminal.waitForText("saved: pbftscope-main-3-cluster.svg")
      try terminal.type("Ls")
      try await terminal.waitForText("saved: pbftscope-main-3-ladder-2.svg")
      try terminal.press("q")
      try await terminal.expectExit(status: 0)

      var history = History(Configuration())
      try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
      var model = Model(history: history)
      let size = Size(columns: 100, rows: 28)
      _ = model.update(.resize(size))
      for character in "llL" { _ = model.update(.key(.character(character))) }
      for name in ["pbftscope-main-3-ladder.txt", "pbftscope-main-3-ladder-2.txt"] {
        let text = try String(contentsOfFile: "\(folder)/\(name)", encoding: .utf8)
        #expect(text == draw(model, size).text + "\n")
      }
      #expect(try FileManager.default.contentsOfDirectory(atPath: folder).count == 6)
    }
  }
}
