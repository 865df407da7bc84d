import Cells
import Foundation
import Scenarios
import Screens
import Simulation
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Saving and loading sessions` {
    @Test func `the export command in the command palette writes the run as an SVG figure`()
      async throws
    {
      var mirror = try await MirroredTerminal.started(
        demo: "2-primary-crash.pbft", columns: 100, rows: 30)
      try mirror.press(.character(" "), "Space")
      let path = try mirror.scratchFile("figure.svg")
      try await mirror.runCommand("export \"\(path)\" --seq 1", expecting: "exported: ")
      #expect(try String(contentsOfFile: path, encoding: .utf8).contains("Seq 1 in view 0"))
    }

    @Test func `a saved session reopens at the step where it was saved`() async throws {
      var mirror = try await MirroredTerminal.started(
        demo: "2-primary-crash.pbft", columns: 100, rows: 30)
      try mirror.press(.character(" "), "Space")
      try mirror.press(.character(" "), "Space")
      for _ in 0..<5 { try mirror.press(.left, "Left") }
      try mirror.type("C2c")
      try mirror.press(.right, "Right")
      try await mirror.waitUntilScreenMatches()
      let path = try mirror.scratchFile("session.pbft")

      try await mirror.runCommand("save \"\(path)\"", expecting: "saved: ")
      let savedModel = mirror.model
      try mirror.press(.right, "Right")
      try await mirror.waitUntilScreenMatches()
      try mirror.terminal.press("q")
      try await mirror.terminal.expectExit(status: 0)

      let reopenedMirror = try await savedModel.expectOpened(
        in: mirror, "'\(path)'", message: "q quit")
      #expect(reopenedMirror.model.history.step == savedModel.history.step)
      #expect(reopenedMirror.model.history.branches.count == 2)
      let loaded = try SessionReader.read(String(contentsOfFile: path, encoding: .utf8))
      #expect(loaded.history.world == savedModel.history.world)
      #expect(loaded.reachedStops.count == 2)
      // The lesson continues from the last pause that it reached before the session was saved.
      var continuedMirror = reopenedMirror
      try continuedMirror.press(.character(" "), "Space")
      try await continuedMirror.waitUntilScreenMatches()
    }

    @Test func `loading a session from the command palette replaces the current session`()
      async throws
    {
      var mirror = try await MirroredTerminal.started()
      for _ in 0..<5 { try mirror.press(.right, "Right") }
      let path = try mirror.scratchFile("session.pbft")
      try await mirror.runCommand("save \"\(path)\"", expecting: "saved: ")
      let savedModel = mirror.model
      for _ in 0..<5 { try mirror.press(.right, "Right") }
      try await mirror.waitUntilScreenMatches()

      try mirror.type(":load \"\(path)\"")
      try mirror.terminal.press("Enter")
      try await mirror.terminal.waitForText("loaded: ")
      let reloadedMirror = try await savedModel.expectOpened(in: mirror)

      var continuedMirror = reloadedMirror
      try continuedMirror.press(.right, "Right")
      try await continuedMirror.waitUntilScreenMatches()
      // The session that `load` replaced is still complete in its own autosave journal.
      let finalSteps = try continuedMirror.journalPaths().map { path in
        try SessionReader.read(String(contentsOfFile: path, encoding: .utf8)).history.step
      }
      #expect(finalSteps.sorted() == [7, 11])

      // Add a title to the saved file. Loading and saving must keep the title, even though it is
      // the only line before the recorded session.
      let textWithTitle =
        "title \"By hand\"\n" + (try String(contentsOfFile: path, encoding: .utf8))
      try textWithTitle.write(toFile: path, atomically: false, encoding: .utf8)
      try mirror.type(":load \"\(path)\"")
      try mirror.terminal.press("Enter")
      try await mirror.terminal.waitForText("the file was edited or damaged in lines 1 to 4")
      try mirror.type(":save \"\(path)\"")
      try mirror.terminal.press("Enter")
      try await mirror.terminal.waitForText("saved: ")
      let checksumPattern = #/checksum ~\w+/#
      #expect(
        try String(contentsOfFile: path, encoding: .utf8).replacing(checksumPattern, with: "")
          == textWithTitle.replacing(checksumPattern, with: ""))
      #expect(try MirroredTerminal.loadSession(at: path).report.lines == [])

      try mirror.type(":load \"\(path)\" to line 5")
      try mirror.terminal.press("Enter")
      try await mirror.terminal.waitForText("loaded: ")
    }

    @Test func `loading an invalid file gives an error and changes nothing`() async throws {
      var mirror = try await MirroredTerminal.started(columns: 160, rows: 30)
      try mirror.press(.right, "Right")
      let invalidFilePath = try mirror.scratchFile("bad.pbft")
      let text = "world seed=1\nsession 1 \"0.1\"\nrequest alice get x\nrestart R0\n"
      try text.write(toFile: invalidFilePath, atomically: false, encoding: .utf8)
      for (path, message) in [
        (invalidFilePath, "line 4, step 1: `restart R0`: R0 is running"),
        ("/nowhere", "there is no such file"),
        ("/tmp", "this is a folder"), ("/dev/zero", "this is not a regular file"),
      ] {
        try await mirror.runCommand("load \"\(path)\"", expecting: message)
        #expect(mirror.model.history.step == 2)
      }
      #expect(try String(contentsOfFile: invalidFilePath, encoding: .utf8) == text)
    }

    @Test
    func `the hint on how to load part of a damaged file is not cut off on a small screen`()
      async throws
    {
      var mirror = try await MirroredTerminal.started()
      let invalidFilePath = try mirror.scratchFile("bad.pbft")
      let text = "world seed=1\nsession 1 \"0.1\"\nrequest alice get x\nrestart R0\n"
      try text.write(toFile: invalidFilePath, atomically: false, encoding: .utf8)
      let suggestedCommand = "load \"\(invalidFilePath)\" to line 4"
      try mirror.type(":load \"\(invalidFilePath)\"")
      try mirror.terminal.press("Enter")
      // The suggested command wraps over several rows of the command palette, so compare without
      // spaces.
      let message = "can be loaded (3 lines, up to step 1): \(suggestedCommand)".filter {
        $0 != " "
      }
      try await mirror.terminal.eventually(
        "\(message) is offered", { try mirror.terminal.screen() }
      ) {
        $0.filter { !$0.isWhitespace && $0 != "┃" }.contains(message)
      }
      try mirror.terminal.press("C-u")
      try mirror.terminal.type(suggestedCommand)
      try mirror.terminal.press("Enter")
      try await mirror.terminal.waitForText("loaded: ")
      try await mirror.terminal.waitForText("step 1/1")
    }

    @Test func `saved lesson progress is ignored if it skips an earlier part of the lesson`()
      async throws
    {
      let mirror = try await MirroredTerminal.started()
      let scenarioPath = try mirror.scratchFile("page.pbft")
      let text = "stop\nrequest alice get x\nstop\nsession 1 \"0.1\"\nrequest alice get x\n"
      for (reachedLines, expectedCount) in [("reached 2\n", 0), ("reached 1\nreached 2\n", 2)] {
        try (text + reachedLines).write(toFile: scenarioPath, atomically: false, encoding: .utf8)
        try mirror.terminal.restart()
        try mirror.terminal.runProgram("'\(scenarioPath)'")
        try await mirror.terminal.waitForText("q quit")
        try mirror.terminal.type(":save \"\(scenarioPath)\"")
        try mirror.terminal.press("Enter")
        try await mirror.terminal.waitForText("saved: ")
        #expect(
          try MirroredTerminal.loadSession(at: scenarioPath).reachedStops.count == expectedCount)
      }
    }

    @Test func `saving to a full disk leaves the previous file intact`() async throws {
      let mirror = try await MirroredTerminal.started(columns: 200)
      let scenarioPath = try mirror.scratchFile("page.pbft")
      let demo = try String(
        contentsOfFile: repositoryPath("demos/2-primary-crash.pbft"), encoding: .utf8)
      let sessionText = demo + "session 1 \"0.1\"\nrequest alice append x a\nstep 3\n"
      try sessionText.write(toFile: scenarioPath, atomically: false, encoding: .utf8)
      try mirror.terminal.restart()
      try await mirror.terminal.waitForText("$")
      try mirror.terminal.run("ulimit -f 1")
      try mirror.terminal.runProgram("--no-journal '\(scenarioPath)'")
      try await mirror.terminal.waitForText("q quit")
      try mirror.terminal.type(":save \"\(scenarioPath)\"")
      try mirror.terminal.press("Enter")
      try await mirror.terminal.waitForText("the output is incomplete: ")
      #expect(try String(contentsOfFile: scenarioPath, encoding: .utf8) == sessionText)
      let remainingFiles = try FileManager.default.contentsOfDirectory(
        atPath: mirror.terminal.stateHome)
      // Only the autosave folder and the scenario remain: there is no partly written file.
      #expect(remainingFiles.filter { $0 != "pbftscope" } == ["page.pbft"])
    }

    @Test func `saving does not overwrite unrelated or externally modified files`() async throws {
      var mirror = try await MirroredTerminal.started(columns: 160, rows: 30)
      try mirror.press(.right, "Right")
      let notesPath = try mirror.scratchFile("mine.txt")
      try "my notes\n".write(toFile: notesPath, atomically: false, encoding: .utf8)
      let otherScenarioPath = try mirror.scratchFile("other.pbft")
      try "step\n".write(toFile: otherScenarioPath, atomically: false, encoding: .utf8)
      let scenarioPath = try mirror.scratchFile("page.pbft")

      try await mirror.runCommand(
        "save \"\(notesPath)\"", expecting: "already exists with other content")
      #expect(try String(contentsOfFile: notesPath, encoding: .utf8) == "my notes\n")
      try await mirror.runCommand(
        "save \"\(otherScenarioPath)\"", expecting: "already exists with other content")
      #expect(try String(contentsOfFile: otherScenarioPath, encoding: .utf8) == "step\n")
      try await mirror.runCommand(
        "save \"\(mirror.terminal.stateHome)\"", expecting: "is not a regular file")
      try await mirror.runCommand("save \"/nowhere/at/all\"", expecting: "cannot be written")
      let journal = try #require(try mirror.journalPaths().first)
      try await mirror.runCommand(
        "save \"\(journal)\"", expecting: "is the journal of a running pbftscope")

      try await mirror.runCommand("save \"\(scenarioPath)\"", expecting: "saved: ")
      #expect(
        try SessionReader.read(String(contentsOfFile: scenarioPath, encoding: .utf8)).linesPlayed
          > 0)
      try mirror.press(.right, "Right")
      try await mirror.runCommand("save \"\(scenarioPath)\"", expecting: "saved: ")
      // A file that the user has changed since the last save is not overwritten either.
      try "my notes\n".write(toFile: scenarioPath, atomically: false, encoding: .utf8)
      try await mirror.runCommand(
        "save \"\(scenarioPath)\"", expecting: "already exists with other content")
      #expect(try String(contentsOfFile: scenarioPath, encoding: .utf8) == "my notes\n")
      let remainingFiles = try FileManager.default.contentsOfDirectory(
        atPath: mirror.terminal.stateHome)
      #expect(remainingFiles.sorted() == ["mine.txt", "other.pbft", "page.pbft", "pbftscope"])
    }
  }
}

extension MirroredTerminal {
  /// Returns the path of a temporary file that is deleted along with the terminal.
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
  /// Checks that the running program has just opened this model's session.
  ///
  /// If `arguments` is not nil, the program is first restarted with those arguments. Use the
  /// returned terminal for further key presses and screen checks.
  fileprivate func expectOpened(
    in mirror: MirroredTerminal, _ arguments: String? = nil, message: String = "loaded: "
  ) async throws -> MirroredTerminal {
    if let arguments {
      try mirror.terminal.restart()
      try mirror.terminal.runProgram(arguments)
    }
    try await mirror.terminal.waitForText(message)
    let model = Model(history: history, lesson: lesson)
    var reopenedMirror = MirroredTerminal(
      terminal: mirror.terminal, model: model, size: mirror.size)
    try reopenedMirror.resize(columns: mirror.size.columns, rows: mirror.size.rows)
    // Press a key to clear the "loaded" message before comparing the screens.
    if arguments == nil { try reopenedMirror.press(.escape, "Escape") }
    try await reopenedMirror.waitUntilScreenMatches()
    return reopenedMirror
  }
}
