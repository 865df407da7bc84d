import Cells
import Foundation
import PBFT
import Scenarios
import Simulation
import Testing
import TmuxSupport

@testable import Screens

extension ProgramInTerminal {
  @Suite struct `The autosave journal` {
    // The arguments use ␀ for NUL, because a real NUL would cut off the test's failure message.
    @Test(arguments: ["step 1", "crsh R0\n", "st␀␀␀", "␀␀␀␀"])
    func `resuming from a journal with a damaged last line warns and starts a new journal`(
      damagedLine: String
    )
      async throws
    {
      let line = damagedLine.replacing("␀", with: "\u{0}")
      var runningProgram = try await MirroredTerminal.launch()
      for _ in 0..<4 { try runningProgram.press(.right, "Right") }
      try await runningProgram.waitUntilScreenMatches()
      try runningProgram.kill()
      let journal = try #require(try runningProgram.journalPaths().first)
      let intactText = try String(contentsOfFile: journal, encoding: .utf8)
      #expect(intactText.hasSuffix("\n"))
      try (intactText + line).write(toFile: journal, atomically: false, encoding: .utf8)

      var resumedTerminal = try await runningProgram.restartProgram(
        expecting: "ignored the last line")

      #expect(resumedTerminal.model.history.step == 5)
      try resumedTerminal.press(.right, "Right")
      #expect(resumedTerminal.model.playback.stepAnimation == nil)
      try await resumedTerminal.waitUntilScreenMatches()
      #expect(try String(contentsOfFile: journal, encoding: .utf8) == intactText + line)
      #expect(try resumedTerminal.journalPaths().count == 2)
      #expect(try resumedTerminal.loadedJournal().report.lines == [])
    }

    @Test
    func `a journal is written only if the simulation has changed and --no-journal is not given`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch()
      try runningProgram.type("?")
      try await runningProgram.waitUntilScreenMatches()
      #expect(try runningProgram.journalPaths() == [])
      try runningProgram.kill()
      let terminal = runningProgram.terminal
      try terminal.restart()
      try terminal.runProgram("--no-journal")
      try await terminal.waitForText("? help")
      try terminal.press("Right", "Right")
      try await terminal.waitForText("step 3")
      #expect(try runningProgram.journalPaths() == [])
      try terminal.press("q")
      try await terminal.expectExit(status: 0)
      try terminal.runProgram("resume")
      try await terminal.waitForText("there is nothing to resume in")
      try await terminal.expectExit(status: 2)
    }

    @Test func `a session in use by another process is listed but cannot be resumed`() async throws
    {
      var runningProgram = try await MirroredTerminal.launch()
      try runningProgram.press(.right, "Right")
      try await runningProgram.waitUntilScreenMatches()
      let program = builtProgramPath("pbftscope")
      let environment = "XDG_STATE_HOME='\(runningProgram.terminal.stateHome)'"
      let sessionListing = try Tmux.shell("\(environment) '\(program)' resume --list")
      #expect(
        sessionListing.contains(
          #/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d  step 2  open now  untitled  \/.*\.pbft$/#),
        "\(sessionListing)")
      let resumeOutput = try Tmux.shell("\(environment) '\(program)' resume || echo $?")
      #expect(resumeOutput.contains("is open in a running program"))
      #expect(resumeOutput.hasSuffix("\n2"), "\(resumeOutput)")

      try runningProgram.kill()
      let listAfterKill = try Tmux.shell("\(environment) '\(program)' resume --list")
      #expect(
        !listAfterKill.contains("open now") && listAfterKill.contains("step 2"), "\(listAfterKill)")
    }

    @Test func `only the newest twenty journals are kept`() async throws {
      let terminal = try Tmux()
      let folder = terminal.stateHome + "/pbftscope"
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      let names = (10..<40).map { "2026-01-01-0000\($0)-7.pbft" }
      for (index, name) in names.enumerated() {
        try "world seed=1\n".write(toFile: "\(folder)/\(name)", atomically: false, encoding: .utf8)
        let date = Date(timeIntervalSince1970: 1_000_000 + Double(index))
        try FileManager.default.setAttributes(
          [.modificationDate: date], ofItemAtPath: "\(folder)/\(name)")
      }
      try "mine".write(toFile: folder + "/notes.txt", atomically: false, encoding: .utf8)
      try terminal.runProgram()
      try await terminal.waitForText("? help")
      try terminal.press("n")
      try terminal.press("q")
      try await terminal.eventually(
        "its own is one of the twenty",
        { try FileManager.default.contentsOfDirectory(atPath: folder).sorted() }
      ) { $0.prefix(19) == names.suffix(19) && $0.count == 22 && $0.contains("notes.txt") }
    }

    @Test func `the program reports that autosave is off when it has no folder to save in`()
      async throws
    {
      let terminal = try Tmux(columns: 120, environment: "-u HOME -u XDG_STATE_HOME")
      try terminal.runProgram()
      try await terminal.waitForText(
        "autosave is off because neither XDG_STATE_HOME nor HOME names a folder")
    }

    @Test func `if the journal cannot be written, the program shows a warning and keeps running`()
      async throws
    {
      let terminal = try Tmux(columns: 200, environment: "XDG_STATE_HOME=/dev/null")
      try terminal.runProgram()
      try await terminal.waitForText("? help")
      try terminal.press("Right")
      try await terminal.waitForText("autosave is paused: /dev/null")
      try terminal.press("Right")
      try await terminal.eventually("all goes on without it", terminal.screen) {
        $0.contains("step 3") && !$0.contains("autosave is paused") && $0.contains("no autosave")
      }
      try terminal.press("q")
      try await terminal.waitForText("pbftscope: the latest steps were not autosaved: /dev/null")
      try await terminal.expectExit(status: 0)
    }

    @Test func `autosave writes the unsaved steps once the journal folder is writable again`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch(columns: 200)
      let folder = runningProgram.terminal.stateHome + "/pbftscope"
      let movedFolderPath = folder + "-hidden"
      // Temporarily replace the journal folder with a regular file.
      try FileManager.default.moveItem(atPath: folder, toPath: movedFolderPath)
      try "no folder".write(toFile: folder, atomically: false, encoding: .utf8)
      try runningProgram.press(.right, "Right")
      try await runningProgram.terminal.waitForText("autosave is paused: ")
      try FileManager.default.removeItem(atPath: folder)
      try FileManager.default.moveItem(atPath: movedFolderPath, toPath: folder)
      try await runningProgram.terminal.eventually(
        "it is journalled again",
        {
          try runningProgram.press(.right, "Right")
          return try runningProgram.journalPaths().count
        }
      ) { $0 == 1 }
      // The next key press clears the autosave message.
      try runningProgram.press(.left, "Left")
      try await runningProgram.waitUntilScreenMatches()
      #expect(
        try runningProgram.loadedJournal().history.world == runningProgram.model.history.world)
    }

    @Test func `a deleted journal is rewritten in full`() async throws {
      var runningProgram = try await MirroredTerminal.launch()
      for _ in 0..<3 { try runningProgram.press(.right, "Right") }
      try await runningProgram.waitUntilScreenMatches()
      try FileManager.default.removeItem(atPath: runningProgram.terminal.stateHome + "/pbftscope")
      #expect(try runningProgram.journalPaths() == [])
      try runningProgram.press(.right, "Right")
      try await runningProgram.waitUntilScreenMatches()
      #expect(
        try runningProgram.loadedJournal().history.world == runningProgram.model.history.world)
    }

    @Test func `a full disk does not leave a half-written line in the journal`() async throws {
      let terminal = try Tmux(columns: 200)
      try await terminal.waitForText("$")
      try terminal.run("ulimit -f 1")
      try terminal.runProgram()
      try await terminal.waitForText("? help")
      for step in 2...30 {
        try terminal.press("l")
        try await terminal.waitForText("step \(step)/\(step) ")
      }
      try terminal.press("q")
      try await terminal.expectExit(status: 0)
      let folder = terminal.stateHome + "/pbftscope"
      let names = try FileManager.default.contentsOfDirectory(atPath: folder)
      let name = try #require(names.first { $0.hasSuffix(".pbft") })
      let text = try String(contentsOfFile: "\(folder)/\(name)", encoding: .utf8)
      #expect(text.hasSuffix("\n"))
      let loadedSession = try SessionReader.read(text)
      #expect((2..<30).contains(loadedSession.history.step))
    }
  }
}

extension MirroredTerminal {
  /// Returns the paths of this test's autosave journals, oldest first.
  ///
  /// Sorting by name would be unreliable: the names of files created in the same second differ only
  /// by a process ID, which can wrap around.
  func journalPaths() throws -> [String] {
    let folder = terminal.stateHome + "/pbftscope"
    guard FileManager.default.fileExists(atPath: folder) else { return [] }
    return try Tmux.shell("ls -tr '\(folder)'").split(separator: "\n")
      .filter { $0.hasSuffix(".pbft") }.map { "\(folder)/\($0)" }
  }

  func loadedJournal() throws -> SessionReader.LoadedSession {
    try Self.loadSession(at: try #require(try journalPaths().last))
  }

  static func loadSession(at path: String) throws -> SessionReader.LoadedSession {
    try SessionReader.read(try String(contentsOfFile: path, encoding: .utf8))
  }

  func kill() throws {
    let programProcessID = try #require(try terminal.processID(of: "pbftscope"))
    try Tmux.shell(
      "kill -KILL \(programProcessID); while kill -0 \(programProcessID) 2> /dev/null; do sleep 0.01; done"
    )
  }

  /// Kills the program, resumes its session in a new process, and checks that the screen is
  /// restored.
  func killAndResume() async throws -> MirroredTerminal {
    try kill()
    return try await restartProgram(expecting: "resumed the last session")
  }

  /// Restarts the killed program, waits for `message` to appear, and checks that the screen is
  /// restored.
  ///
  /// Use the returned terminal for the rest of the test.
  func restartProgram(
    _ arguments: String = "resume", expecting message: String
  ) async throws -> MirroredTerminal {
    try terminal.restart()
    try terminal.runProgram(arguments)
    try await terminal.waitForText(message)
    var model = Model(history: model.history, lesson: model.lesson)
    model.restore(self.model.shownScreen)
    var runningProgram = MirroredTerminal(terminal: terminal, model: model, size: size)
    try runningProgram.resize(columns: size.columns, rows: size.rows)
    try runningProgram.dismissNotice()
    try await runningProgram.waitUntilScreenMatches()
    return runningProgram
  }
}
