import Cells
import Foundation
import Scenarios
import Screens
import Simulation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Saving and loading sessions` {
    @Test func `the export command in the command palette writes the run as an SVG figure`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: 100, rows: 30)
      try runningProgram.press(.character(" "), "Space")
      let path = try runningProgram.scratchFile("figure.svg")
      try await runningProgram.runCommand("export \"\(path)\" --seq 1", expecting: "exported: ")
      #expect(try String(contentsOfFile: path, encoding: .utf8).contains("Seq 1 in view 0"))
    }

    @Test func `Ctrl-S offers a free file name, and leaves other files alone`() async throws {
      let folder = NSTemporaryDirectory() + "pbftscope-save-\(UUID().uuidString)"
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      defer { try? FileManager.default.removeItem(atPath: folder) }
      try "mine".write(toFile: folder + "/session.pbft", atomically: false, encoding: .utf8)
      let terminal = try Tmux(columns: 80, rows: 24)
      try terminal.run("cd '\(folder)'")
      try terminal.runProgram()
      try await terminal.waitForText("? help")
      try terminal.press("C-s")
      try await terminal.waitForText(": save \"session-2.pbft\"")
      try terminal.press("Enter")
      try await terminal.waitForText("saved: session-2.pbft")
      #expect(try String(contentsOfFile: folder + "/session.pbft", encoding: .utf8) == "mine")
    }

    @Test func `a saved session reopens at the step where it was saved`() async throws {
      var runningProgram = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: 100, rows: 30)
      try runningProgram.press(.character(" "), "Space")
      try runningProgram.press(.character(" "), "Space")
      for _ in 0..<5 { try runningProgram.press(.left, "Left") }
      try runningProgram.type("C2c")
      try runningProgram.press(.right, "Right")
      try runningProgram.press(.escape, "Escape")
      try await runningProgram.waitUntilScreenMatches()
      let path = try runningProgram.scratchFile("session.pbft")

      try await runningProgram.runCommand("save \"\(path)\"", expecting: "saved: ")
      let savedModel = runningProgram.model
      try runningProgram.press(.right, "Right")
      try await runningProgram.waitUntilScreenMatches()
      try runningProgram.terminal.press("q")
      try await runningProgram.terminal.expectExit(status: 0)

      let reopenedProgram = try await savedModel.expectOpened(
        in: runningProgram, "'\(path)'", message: "? help")
      #expect(reopenedProgram.model.history.step == savedModel.history.step)
      #expect(reopenedProgram.model.history.branches.count == 2)
      let loaded = try SessionReader.read(String(contentsOfFile: path, encoding: .utf8))
      #expect(loaded.history.world == savedModel.history.world)
      #expect(loaded.reachedLessonStops.count == 2)
      // Space must resume the lesson, not start it again.
      var resumedProgram = reopenedProgram
      try resumedProgram.press(.character(" "), "Space")
      try await resumedProgram.waitUntilScreenMatches()
    }

    @Test func `loading a session from the command palette replaces the current session`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch()
      for _ in 0..<5 { try runningProgram.press(.right, "Right") }
      let path = try runningProgram.scratchFile("session.pbft")
      try await runningProgram.runCommand("save \"\(path)\"", expecting: "saved: ")
      let savedModel = runningProgram.model
      for _ in 0..<5 { try runningProgram.press(.right, "Right") }
      try await runningProgram.waitUntilScreenMatches()

      try runningProgram.type(":load \"\(path)\"")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("loaded: ")
      let reloadedProgram = try await savedModel.expectOpened(in: runningProgram)

      var resumedProgram = reloadedProgram
      try resumedProgram.press(.right, "Right")
      try await resumedProgram.waitUntilScreenMatches()
      // The session that `load` replaced is still complete in its own autosave journal.
      let finalSteps = try resumedProgram.journalPaths().map { path in
        try SessionReader.read(String(contentsOfFile: path, encoding: .utf8)).history.step
      }
      #expect(finalSteps.sorted() == [7, 11])

      // Add a `title` line to the saved file by hand. The title must survive loading and saving.
      let textWithTitle =
        "title \"By hand\"\n" + (try String(contentsOfFile: path, encoding: .utf8))
      try textWithTitle.write(toFile: path, atomically: false, encoding: .utf8)
      try runningProgram.type(":load \"\(path)\"")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText(
        "the file was edited or damaged in lines 1 to 4")
      try runningProgram.type(":save \"\(path)\"")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("saved: ")
      let checksumPattern = #/checksum ~\w+/#
      #expect(
        try String(contentsOfFile: path, encoding: .utf8).replacing(checksumPattern, with: "")
          == textWithTitle.replacing(checksumPattern, with: ""))
      #expect(try MirroredTerminal.loadSession(at: path).report.lines == [])

      try runningProgram.type(":load \"\(path)\" to line 5")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("loaded: ")
    }

    @Test func `loading an invalid file gives an error and changes nothing`() async throws {
      var runningProgram = try await MirroredTerminal.launch(columns: 160, rows: 30)
      try runningProgram.press(.right, "Right")
      let invalidFilePath = try runningProgram.scratchFile("bad.pbft")
      let text = "world seed=1\nsession 1 \"0.1\"\nrequest alice get x\nrestart R0\n"
      try text.write(toFile: invalidFilePath, atomically: false, encoding: .utf8)
      for (path, message) in [
        (invalidFilePath, "line 4, step 1: `restart R0`: R0 is running"),
        ("/nowhere", "there is no such file"),
        ("/tmp", "this is a folder"), ("/dev/zero", "this is not a regular file"),
      ] {
        try await runningProgram.runCommand("load \"\(path)\"", expecting: message)
        #expect(runningProgram.model.history.step == 2)
      }
      #expect(try String(contentsOfFile: invalidFilePath, encoding: .utf8) == text)
    }

    @Test
    func `the command suggested for recovering a damaged file is shown in full on a small screen`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch()
      let invalidFilePath = try runningProgram.scratchFile("bad.pbft")
      let text = "world seed=1\nsession 1 \"0.1\"\nrequest alice get x\nrestart R0\n"
      try text.write(toFile: invalidFilePath, atomically: false, encoding: .utf8)
      let suggestedCommand = "load \"\(invalidFilePath)\" to line 4"
      try runningProgram.type(":load \"\(invalidFilePath)\"")
      try runningProgram.terminal.press("Enter")
      // The suggested command wraps over several rows of the command palette, so compare without
      // spaces.
      let message = "can be loaded (3 lines, up to step 1): \(suggestedCommand)".filter {
        $0 != " "
      }
      try await runningProgram.terminal.eventually(
        "\(message) is offered", { try runningProgram.terminal.screen() }
      ) {
        $0.filter { !$0.isWhitespace && $0 != "┃" }.contains(message)
      }
      try runningProgram.terminal.press("C-u")
      try runningProgram.terminal.type(suggestedCommand)
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("loaded: ")
      try await runningProgram.terminal.waitForText("step 1/1")
    }

    @Test
    func `a file's saved lesson progress is discarded if it skips the first part of the lesson`()
      async throws
    {
      let runningProgram = try await MirroredTerminal.launch()
      let scenarioPath = try runningProgram.scratchFile("page.pbft")
      let text = "stop\nrequest alice get x\nstop\nsession 1 \"0.1\"\nrequest alice get x\n"
      for (reachedLines, expectedCount) in [("reached 2\n", 0), ("reached 1\nreached 2\n", 2)] {
        try (text + reachedLines).write(toFile: scenarioPath, atomically: false, encoding: .utf8)
        try runningProgram.terminal.restart()
        try runningProgram.terminal.runProgram("'\(scenarioPath)'")
        try await runningProgram.terminal.waitForText("? help")
        try runningProgram.terminal.type(":save \"\(scenarioPath)\"")
        try runningProgram.terminal.press("Enter")
        try await runningProgram.terminal.waitForText("saved: ")
        #expect(
          try MirroredTerminal.loadSession(at: scenarioPath).reachedLessonStops.count
            == expectedCount)
      }
    }

    @Test func `saving to a full disk leaves the previous file intact`() async throws {
      let runningProgram = try await MirroredTerminal.launch(columns: 200)
      let scenarioPath = try runningProgram.scratchFile("page.pbft")
      let demo = try String(
        contentsOfFile: repositoryPath("demos/2-primary-crash.pbft"), encoding: .utf8)
      let sessionText = demo + "session 1 \"0.1\"\nrequest alice append x a\nstep 3\n"
      try sessionText.write(toFile: scenarioPath, atomically: false, encoding: .utf8)
      try runningProgram.terminal.restart()
      try await runningProgram.terminal.waitForText("$")
      try runningProgram.terminal.run("ulimit -f 1")
      try runningProgram.terminal.runProgram("--no-journal '\(scenarioPath)'")
      try await runningProgram.terminal.waitForText("? help")
      try runningProgram.terminal.type(":save \"\(scenarioPath)\"")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("the output is incomplete: ")
      #expect(try String(contentsOfFile: scenarioPath, encoding: .utf8) == sessionText)
      let remainingFiles = try FileManager.default.contentsOfDirectory(
        atPath: runningProgram.terminal.stateHome)
      // Only the autosave folder and the scenario remain: there is no partly written file.
      #expect(remainingFiles.filter { $0 != "pbftscope" } == ["page.pbft"])
    }

    @Test func `saving refuses to overwrite a file that was written or edited outside the program`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch(columns: 160, rows: 30)
      try runningProgram.press(.right, "Right")
      let notesPath = try runningProgram.scratchFile("mine.txt")
      try "my notes\n".write(toFile: notesPath, atomically: false, encoding: .utf8)
      let otherScenarioPath = try runningProgram.scratchFile("other.pbft")
      try "step\n".write(toFile: otherScenarioPath, atomically: false, encoding: .utf8)
      let scenarioPath = try runningProgram.scratchFile("page.pbft")

      try await runningProgram.runCommand(
        "save \"\(notesPath)\"", expecting: "already exists with other content")
      #expect(try String(contentsOfFile: notesPath, encoding: .utf8) == "my notes\n")
      try await runningProgram.runCommand(
        "save \"\(otherScenarioPath)\"", expecting: "already exists with other content")
      #expect(try String(contentsOfFile: otherScenarioPath, encoding: .utf8) == "step\n")
      try await runningProgram.runCommand(
        "save \"\(runningProgram.terminal.stateHome)\"", expecting: "is not a regular file")
      try await runningProgram.runCommand(
        "save \"/nowhere/at/all\"", expecting: "cannot be written")
      let journal = try #require(try runningProgram.journalPaths().first)
      try await runningProgram.runCommand(
        "save \"\(journal)\"", expecting: "is the journal of a running pbftscope")

      try await runningProgram.runCommand("save \"\(scenarioPath)\"", expecting: "saved: ")
      #expect(
        try SessionReader.read(String(contentsOfFile: scenarioPath, encoding: .utf8))
          .replayedLineCount
          > 0)
      try runningProgram.press(.right, "Right")
      try await runningProgram.runCommand("save \"\(scenarioPath)\"", expecting: "saved: ")
      // A file that the user has changed since the last save is not overwritten either.
      try "my notes\n".write(toFile: scenarioPath, atomically: false, encoding: .utf8)
      try await runningProgram.runCommand(
        "save \"\(scenarioPath)\"", expecting: "already exists with other content")
      #expect(try String(contentsOfFile: scenarioPath, encoding: .utf8) == "my notes\n")
      let remainingFiles = try FileManager.default.contentsOfDirectory(
        atPath: runningProgram.terminal.stateHome)
      #expect(
        remainingFiles.sorted() == [
          "mine.txt", "other.pbft", "page.pbft", "pbftscope",
        ])
    }
  }
}

extension MirroredTerminal {
  /// Returns the path for a temporary file, which is deleted when `terminal` is deinitialised.
  fileprivate func scratchFile(_ name: String) throws -> String {
    try FileManager.default.createDirectory(
      atPath: terminal.stateHome, withIntermediateDirectories: true)
    return "\(terminal.stateHome)/\(name)"
  }

  /// Runs `line` in the command palette, waits for `message`, and closes the palette.
  fileprivate mutating func runCommand(_ line: String, expecting message: String) async throws {
    try type(":" + line)
    try terminal.press("Enter")
    try await terminal.waitForText(message)
    try press(.escape, "Escape")
    try await waitUntilScreenMatches()
  }
}

extension Model {
  /// Checks that the running program displays this model's history and lesson.
  ///
  /// If `arguments` is not nil, the program is first restarted with those arguments. Use the
  /// returned terminal for further key presses and screen checks.
  fileprivate func expectOpened(
    in runningProgram: MirroredTerminal, _ arguments: String? = nil, message: String = "loaded: "
  ) async throws -> MirroredTerminal {
    if let arguments {
      try runningProgram.terminal.restart()
      try runningProgram.terminal.runProgram(arguments)
    }
    try await runningProgram.terminal.waitForText(message)
    var model = Model(history: history, lesson: lesson)
    model.restore(shownScreen)
    var reopenedProgram = MirroredTerminal(
      terminal: runningProgram.terminal, model: model, size: runningProgram.size)
    try reopenedProgram.resize(
      columns: runningProgram.size.columns, rows: runningProgram.size.rows)
    if arguments == nil { try reopenedProgram.dismissNotice() }
    try await reopenedProgram.waitUntilScreenMatches()
    return reopenedProgram
  }
}
