import Foundation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `The progress of long work` {
    private let terminal: Tmux
    private var folder: String { terminal.stateHome + "/work" }

    init() throws {
      terminal = try Tmux()
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      for (name, text) in [
        ("endless", "load 50ms\nrun 1000000s\n"),
        ("large", "world n=16 clients=64 scheme=ideal\nload 50ms\nstep 15000\n"),
      ] {
        try text.write(toFile: "\(folder)/\(name).pbft", atomically: false, encoding: .utf8)
      }
      try terminal.run("cd '\(folder)'")
    }

    private func expectNoNewFiles() throws {
      #expect(
        try FileManager.default.contentsOfDirectory(atPath: folder).sorted() == [
          "endless.pbft", "large.pbft",
        ])
    }

    @Test(arguments: [
      ("run endless", "s] running line 2: step"), ("shot endless", "s] running: step"),
      ("export large -o x.html", "s] exporting: "),
    ])
    func `a subcommand shows its progress until it is stopped`(arguments: String, progress: String)
      async throws
    {
      try terminal.runProgram(arguments)
      try await terminal.waitForText(progress)
      try terminal.press("C-c")
      try await terminal.expectExit(status: 130)
      try expectNoNewFiles()
    }

    @Test func `the progress line is erased before the result is printed`() async throws {
      try terminal.runProgram("search --seconds 600 --jobs 1 --json")
      try await terminal.waitForText("s] searching: ")
      try Tmux.shell("kill -TERM \(try #require(try terminal.processID(of: "pbftscope")))")
      #expect(try await !terminal.waitForText("{\"goal\"").contains("searching"))
    }

    @Test func `plain mode reports progress in whole lines`() async throws {
      try terminal.runProgram("endless --plain --no-journal")
      try await terminal.waitForText("main>")
      try terminal.press("Enter")
      try await terminal.waitForText("; Ctrl-C stops\n")
    }

    @Test func `an export from the prompt follows a resize and stops on Esc`() async throws {
      try terminal.runProgram("large --no-journal")
      try await terminal.waitForText("space play")
      try terminal.press("Space")
      try await terminal.waitForText("step 15001/15001")
      try terminal.run(":export x.html")
      try await terminal.waitForText("of 15,001; Esc stops")
      try terminal.resize(columns: 120, rows: 36)
      _ = try await terminal.eventually("the screen is wider", terminal.screen) {
        $0.contains("Esc stops") && $0.split(separator: "\n").contains { $0.count > 100 }
      }
      try terminal.press("Escape")
      try await terminal.waitForText("x.html was not written")
      try expectNoNewFiles()
    }
  }
}
