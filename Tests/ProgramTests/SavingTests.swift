import Cells
import Foundation
import Scenarios
import Screens
import Simulation
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Saving and loading` {
    @Test func `a run is exported from the prompt`() async throws {
      var twin = try await MirroredTerminal.started(
        demo: "2-primary-crash.pbft", columns: 100, rows: 30)
      try twin.press(.character(" "), "Space")
      let path = try twin.scratchFile("figure.svg")
      try await twin.enter("export \"\(path)\" --seq 1", shows: "exported: ")
      #expect(try String(contentsOfFile: path, encoding: .utf8).contains("Seq 1 in view 0"))
    }

    @Test func `a saved session reopens at the step where it was saved`() async throws
    {
      var twin = try await MirroredTerminal.started(
        demo: "2-primary-crash.pbft", columns: 100, rows: 30)
      try twin.press(.character(" "), "Space")
      try twin.press(.character(" "), "Space")
      for _ in 0..<5 { try twin.press(.left, "Left") }
      try twin.type("C2c")
      try twin.press(.right, "Right")
      try await twin.waitUntilScreenMatches()
      let path = try twin.scratchFile("session.pbft")

      try await twin.enter("save \"\(path)\"", shows: "saved: ")
      let saved = twin.model
      try twin.press(.right, "Right")
      try await twin.waitUntilScreenMatches()
      try twin.terminal.press("q")
      try await twin.terminal.leftWith(0)

      let opened = try await saved.shown(by: twin, "'\(path)'", saying: "q quit")
      #expect(opened.model.history.step == saved.history.step)
      #expect(opened.model.history.branches.count == 2)
      let loaded = try SessionReader.read(String(contentsOfFile: path, encoding: .utf8))
      #expect(loaded.history.world == saved.history.world)
      #expect(loaded.reached.count == 2)
      // The lesson continues from the last stop reached before saving.
      var further = opened
      try further.press(.character(" "), "Space")
      try await further.waitUntilScreenMatches()
    }

    @Test func `loading a session from the command palette replaces the current session`() async throws {
      var twin = try await MirroredTerminal.started()
      for _ in 0..<5 { try twin.press(.right, "Right") }
      let path = try twin.scratchFile("session.pbft")
      try await twin.enter("save \"\(path)\"", shows: "saved: ")
      let saved = twin.model
      for _ in 0..<5 { try twin.press(.right, "Right") }
      try await twin.waitUntilScreenMatches()

      try twin.type(":load \"\(path)\"")
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("loaded: ")
      let loaded = try await saved.shown(by: twin)

      var further = loaded
      try further.press(.right, "Right")
      try await further.waitUntilScreenMatches()
      // The replaced session remains complete in its own journal.
      let steps = try further.journals().map { path in
        try SessionReader.read(String(contentsOfFile: path, encoding: .utf8)).history.step
      }
      #expect(steps.sorted() == [7, 11])

      // A title added by hand survives saving, even though the file has no scenario lines.
      let titled = "title \"By hand\"\n" + (try String(contentsOfFile: path, encoding: .utf8))
      try titled.write(toFile: path, atomically: false, encoding: .utf8)
      try twin.type(":load \"\(path)\"")
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("the file was edited or damaged in lines 1 to 4")
      try twin.type(":save \"\(path)\"")
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("saved: ")
      let checksum = #/checksum ~\w+/#
      #expect(
        try String(contentsOfFile: path, encoding: .utf8).replacing(checksum, with: "")
          == titled.replacing(checksum, with: ""))
      #expect(try MirroredTerminal.session(path).report.lines == [])

      try twin.type(":load \"\(path)\" to line 5")
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("loaded: ")
    }

    @Test func `loading an invalid file gives an error and changes nothing`() async throws {
      var twin = try await MirroredTerminal.started(columns: 160, rows: 30)
      try twin.press(.right, "Right")
      let bad = try twin.scratchFile("bad.pbft")
      let text = "world seed=1\nsession 1 \"0.1\"\nrequest alice get x\nrestart R0\n"
      try text.write(toFile: bad, atomically: false, encoding: .utf8)
      for (path, words) in [
        (bad, "line 4, step 1: `restart R0`: R0 is running"), ("/nowhere", "there is no such file"),
        ("/tmp", "this is a folder"), ("/dev/zero", "this is not a regular file"),
      ] {
        try await twin.enter("load \"\(path)\"", shows: words)
        #expect(twin.model.history.step == 2)
      }
      #expect(try String(contentsOfFile: bad, encoding: .utf8) == text)
    }

    @Test func `the offer to load the valid part of a file is shown in full on a small screen`()
      async throws
    {
      var twin = try await MirroredTerminal.started()
      let bad = try twin.scratchFile("bad.pbft")
      let text = "world seed=1\nsession 1 \"0.1\"\nrequest alice get x\nrestart R0\n"
      try text.write(toFile: bad, atomically: false, encoding: .utf8)
      let offer = "load \"\(bad)\" to line 4"
      try twin.type(":load \"\(bad)\"")
      try twin.terminal.press("Enter")
      // The offer wraps over several rows of the command palette, so compare without spaces.
      let words = "can be loaded (3 lines, up to step 1): \(offer)".filter { $0 != " " }
      try await twin.terminal.eventually("\(words) is offered", { try twin.terminal.screen() }) {
        $0.filter { !$0.isWhitespace && $0 != "┃" }.contains(words)
      }
      try twin.terminal.press("C-u")
      try twin.terminal.type(offer)
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("loaded: ")
      try await twin.terminal.shows("step 1/1")
    }

    @Test func `a saved lesson stop is ignored unless the earlier stops were reached too`()
      async throws
    {
      let twin = try await MirroredTerminal.started()
      let page = try twin.scratchFile("page.pbft")
      let text = "stop\nrequest alice get x\nstop\nsession 1 \"0.1\"\nrequest alice get x\n"
      for (reached, kept) in [("reached 2\n", 0), ("reached 1\nreached 2\n", 2)] {
        try (text + reached).write(toFile: page, atomically: false, encoding: .utf8)
        try twin.terminal.restart()
        try twin.terminal.runProgram("'\(page)'")
        try await twin.terminal.shows("q quit")
        try twin.terminal.type(":save \"\(page)\"")
        try twin.terminal.press("Enter")
        try await twin.terminal.shows("saved: ")
        #expect(try MirroredTerminal.session(page).reached.count == kept)
      }
    }

    @Test func `saving to a full disk leaves the previous file intact`() async throws {
      let twin = try await MirroredTerminal.started(columns: 200)
      let page = try twin.scratchFile("page.pbft")
      let demo = try String(
        contentsOfFile: checkedOut("demos/2-primary-crash.pbft"), encoding: .utf8)
      let session = demo + "session 1 \"0.1\"\nrequest alice append x a\nstep 3\n"
      try session.write(toFile: page, atomically: false, encoding: .utf8)
      try twin.terminal.restart()
      try await twin.terminal.shows("$")
      try twin.terminal.run("ulimit -f 1")
      try twin.terminal.runProgram("--no-journal '\(page)'")
      try await twin.terminal.shows("q quit")
      try twin.terminal.type(":save \"\(page)\"")
      try twin.terminal.press("Enter")
      try await twin.terminal.shows("the output is incomplete: ")
      #expect(try String(contentsOfFile: page, encoding: .utf8) == session)
      let left = try FileManager.default.contentsOfDirectory(atPath: twin.terminal.stateHome)
      // Apart from the journal folder, only the scenario remains: there is no partly written file.
      #expect(left.filter { $0 != "pbftscope" } == ["page.pbft"])
    }

    @Test func `saving never overwrites a file that does not belong to the session`() async throws {
      var twin = try await MirroredTerminal.started(columns: 160, rows: 30)
      try twin.press(.right, "Right")
      let mine = try twin.scratchFile("mine.txt")
      try "my notes\n".write(toFile: mine, atomically: false, encoding: .utf8)
      let other = try twin.scratchFile("other.pbft")
      try "step\n".write(toFile: other, atomically: false, encoding: .utf8)
      let page = try twin.scratchFile("page.pbft")

      try await twin.enter("save \"\(mine)\"", shows: "already exists with other content")
      #expect(try String(contentsOfFile: mine, encoding: .utf8) == "my notes\n")
      try await twin.enter("save \"\(other)\"", shows: "already exists with other content")
      #expect(try String(contentsOfFile: other, encoding: .utf8) == "step\n")
      try await twin.enter("save \"\(twin.terminal.stateHome)\"", shows: "is not a regular file")
      try await twin.enter("save \"/nowhere/at/all\"", shows: "cannot be written")
      let journal = try #require(try twin.journals().first)
      try await twin.enter("save \"\(journal)\"", shows: "is the journal of a running pbftscope")

      try await twin.enter("save \"\(page)\"", shows: "saved: ")
      #expect(try SessionReader.read(String(contentsOfFile: page, encoding: .utf8)).linesPlayed > 0)
      try twin.press(.right, "Right")
      try await twin.enter("save \"\(page)\"", shows: "saved: ")
      // A file that the user has changed since the last save is not overwritten either.
      try "my notes\n".write(toFile: page, atomically: false, encoding: .utf8)
      try await twin.enter("save \"\(page)\"", shows: "already exists with other content")
      #expect(try String(contentsOfFile: page, encoding: .utf8) == "my notes\n")
      let left = try FileManager.default.contentsOfDirectory(atPath: twin.terminal.stateHome)
      #expect(left.sorted() == ["mine.txt", "other.pbft", "page.pbft", "pbftscope"])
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
  fileprivate mutating func enter(_ line: String, shows words: String) async throws {
    try type(":" + line)
    try terminal.press("Enter")
    try await terminal.shows(words)
    try press(.escape, "Escape")
    try await waitUntilScreenMatches()
  }
}

extension Model {
  /// Checks that the program shows this model's session as newly opened, and returns the matching
  /// mirrored terminal.
  ///
  /// The program is first restarted with `arguments`, unless they are nil.
  fileprivate func shown(
    by twin: MirroredTerminal, _ arguments: String? = nil, saying words: String = "loaded: "
  ) async throws -> MirroredTerminal {
    if let arguments {
      try twin.terminal.restart()
      try twin.terminal.runProgram(arguments)
    }
    try await twin.terminal.shows(words)
    let model = Model(history: history, lesson: lesson)
    var other = MirroredTerminal(terminal: twin.terminal, model: model, size: twin.size)
    try other.resize(columns: twin.size.columns, rows: twin.size.rows)
    // The next key press clears the status message.
    if arguments == nil { try other.press(.escape, "Escape") }
    try await other.waitUntilScreenMatches()
    return other
  }
}
