import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

/// Tests loading a damaged session file: which error is reported, and how much of the file can
/// still be loaded.
@Suite struct `Damaged sessions` {
  /// Returns the lines of a short, valid session file.
  private static func sampleLines() throws -> [String] {
    let scenario = try Scenario(parsing: "world seed=1 latency=60ms scheme=ideal\nstop\nstop\n")
    var history = History(scenario.configuration)
    try history.perform(.request(ClientID(0), .append(key: "x", value: "1")))
    try history.perform(.forward(12))
    try history.perform(.goTo(step: 5, branch: nil))
    try history.perform(.crash(ReplicaID(2)))
    try history.perform(.forward(3))
    try history.perform(.note("calm"))
    return SessionWriter.fileContents(scenario, history, program: "0.1").split(separator: "\n").map(
      String.init)
  }

  private static func text(_ lines: [String]) -> String { lines.map { $0 + "\n" }.joined() }

  /// Returns the error from loading the sample session with one line replaced by `text`.
  private func loadingError(
    replacingLine line: Int, with text: String, limit: Int = 1_000
  ) throws -> SessionProblem? {
    var lines = try Self.sampleLines()
    lines[line - 1] = text
    let editedText = Self.text(lines)
    return #expect(throws: SessionProblem.self) { try SessionReader.read(editedText, limit: limit) }
  }

  @Test(arguments: [
    "asked 6 5 R0 \"x\"", "asked 5 6 R9 \"x\"", "asked 5 6 R0 \"x\" set-up 6 5",
    "asked 5 6 R0 \"x\" follow-up 9", "asked 5 6 R0 \"x\" setting colour",
  ])
  func `a damaged question is reported with its line`(text: String) throws {
    #expect(try loadingError(replacingLine: 14, with: text)?.line == 14)
  }

  @Test func `the undamaged sample session file has the expected contents and loads in full`()
    throws
  {
    let lines = try Self.sampleLines()
    #expect(
      lines[3...].map { String($0.split(separator: " ~")[0]) } == [
        "session 7 \"0.1\" engine \(engineRevision)", "checksum", "request alice append x 1",
        "step 12", "check 13", "goto 5", "crash R2", "name crash-R2", "step 3", "check 9",
        "note \"calm\"", "checksum",
      ])
    let loadedSession = try SessionReader.read(Self.text(lines))
    #expect(loadedSession.history.step == 9 && loadedSession.replayedLineCount == 11)
  }

  @Test(arguments: [
    (
      4, "session 8 \"9.9\" new",
      "line 4, column 9: this session has format version 8; this program reads versions 1 to 7. Only the scenario can be loaded, without its session"
    ),
    (
      6, "crsh R2",
      "line 6, column 1, step 0: unknown command \"crsh\"; did you mean \"crash\"? (expected a command: step, run, deliver, …). Only the scenario can be loaded, without its session"
    ),
    (
      10, "restart R2",
      "line 10, step 5: `restart R2`: R2 is running; run `crash R2` first; the file was edited or damaged in lines 6 to 15. Everything before this line can be loaded (9 lines, up to step 5)"
    ),
    (
      9, "goto 5 of calm",
      "line 9, step 13: `goto 5 of calm`: there is no branch calm; the branches include main; the file was edited or damaged in lines 6 to 15. Everything before this line can be loaded (8 lines, up to step 13)"
    ),
    (
      12, "step 3000000",
      "line 12, step 27: `step 3000000`: no events are pending; submit a request, release a message or fire a timer; the file was edited or damaged in lines 6 to 15. Everything before this line can be loaded (11 lines, up to step 6)"
    ),
    (
      12, "step 4",
      "line 13, step 10: the replay is at step 10, but the saved run was at step 9; the file was edited or damaged in lines 6 to 15; to keep an edit, delete the `check` lines from here on. Everything before line 9 can be loaded (8 lines, up to step 13)"
    ),
    (
      7, "step 11",
      "line 8, step 12: the replay is at step 12, but the saved run was at step 13; the file was edited or damaged in lines 6 to 15; to keep an edit, delete the `check` lines from here on. Only the scenario can be loaded, without its session"
    ),
    (
      6, "request alice append x 2",
      "line 8, step 13: branch main differs from the saved run, starting at step 1; the file was edited or damaged in lines 6 to 15; to keep an edit, delete the `check` lines from here on. Only the scenario can be loaded, without its session"
    ),
    (
      14, "reached 3",
      "line 14, step 9: the scenario has no stop 3; its last is stop 2; the file was edited or damaged in lines 6 to 15. Everything before this line can be loaded (13 lines, up to step 9)"
    ),
    (
      14, "forget crash-R2",
      "line 14, step 9: `forget crash-R2`: the current step depends on branch crash-R2; go to another branch first; the file was edited or damaged in lines 6 to 15. Everything before this line can be loaded (13 lines, up to step 9)"
    ),
    (
      14, "say \"calm\"",
      "line 14, column 1, step 9: `say` belongs in the scenario, not in the saved session (expected this line before the `session` line). Everything before this line can be loaded (13 lines, up to step 9)"
    ),
    (
      13, "check 9 ~12",
      "line 13, column 9, step 9: \"~12\" is not a hash (expected a hash: ~ and 16 hexadecimal digits (0-9, a-f)). Everything before this line can be loaded (12 lines, up to step 9)"
    ),
    (
      13, "check 1 ~0000000000000000 ab",
      "line 13, column 27, step 9: there are more step codes than steps (expected one letter or digit for each step). Everything before this line can be loaded (12 lines, up to step 9)"
    ),
    (
      13, "session 1 \"0.1\"",
      "line 13, column 1, step 9: the file already has a `session` line. Everything before this line can be loaded (12 lines, up to step 9)"
    ),
    (1, "world n=17", "line 1, column 9: n = 17 is not a valid cluster size (expected 4 to 16)"),
  ])
  func `the error for a damaged session file names the line and says how much can be loaded`(
    line: Int, text: String, message: String
  ) throws {
    let problem = try loadingError(replacingLine: line, with: text)
    #expect(problem?.description == message)
  }

  @Test func `if a saved state hash is wrong, the session loads only up to the last correct hash`()
    throws
  {
    let problem = try loadingError(replacingLine: 13, with: "check 9 ~0000000000000000 a")
    #expect(problem?.firstUnloadableLine == 9 && problem?.loadedPart?.history.step == 13)
    #expect(problem?.loadedPart?.history.branches.count == 1)
  }

  @Test
  func `loading a session with too many steps fails with an error that states the limit`()
    throws
  {
    let problem = try loadingError(replacingLine: 7, with: "step 12", limit: 5)
    #expect(
      problem?.description
        == "line 7, step 5: `step 12`: the history has reached its limit of 5 steps; delete a branch with `forget`, or save the session and reopen it with a larger --history-limit. Everything before this line can be loaded (6 lines, up to step 1)"
    )
    #expect(problem?.loadedPart?.history.step == 1)
  }

  @Test func `a session can be loaded up to a given line`() throws {
    let text = try Self.text(Self.sampleLines())
    for (line, step, playedLineCount) in [
      (1, 0, 0), (4, 0, 0), (5, 0, 0), (7, 1, 2), (10, 5, 5), (11, 6, 6), (99, 9, 11),
    ] {
      let loadedSession = try SessionReader.read(text, upTo: line)
      #expect(
        loadedSession.history.step == step && loadedSession.replayedLineCount == playedLineCount,
        "line \(line)")
      #expect(loadedSession.scenario.lines.count == 2)
    }
  }

  @Test func `a truncated session file loads up to its last complete line`() throws {
    let lines = try Self.sampleLines()
    let fullText = Self.text(lines)
    let headerLength = fullText.utf8.count - Self.text(Array(lines[4...])).utf8.count
    var ignoredLineCount = 0
    for count in headerLength..<fullText.utf8.count {
      let text = String(decoding: fullText.utf8.prefix(count), as: UTF8.self)
      if text.hasSuffix("\n") {
        #expect(throws: Never.self) { try SessionReader.read(text) }
        continue
      }
      let loadedSession = try SessionReader.read(text)
      let lineCount = text.split(separator: "\n").count
      guard let ignoredLine = loadedSession.scenario.session?.ignoredLastLine else {
        // The reader accepted the last line, so the truncation must have removed only its newline.
        #expect(fullText.hasPrefix(text + "\n"), "\(text)")
        #expect(loadedSession.replayedLineCount == lineCount - 4)
        continue
      }
      #expect(
        ignoredLine.lineNumber == lineCount && loadedSession.replayedLineCount == lineCount - 5)
      #expect(loadedSession.report.lines == [ignoredLine.warning])
      ignoredLineCount += 1
    }
    #expect(ignoredLineCount > 100)
  }

  @Test
  func `a randomly edited session file still loads, at least in part`()
    throws
  {
    for seed in Seeds.sweep(1...16) {
      var user = try RandomUser(seed: seed + 2_000)
      for _ in 0..<40 { user.performRandomAction() }
      let text = SessionWriter.fileContents(
        user.scenario, user.history, reached: user.reachedLessonStops, program: "0.1")
      let originalLines = text.split(separator: "\n").map(String.init)
      var generator = SyntaxGenerator(seed: seed)
      for _ in 0..<4 {
        var lines = originalLines
        let index = 10 + generator.integer(below: lines.count - 10)
        switch generator.integer(below: 4) {
        case 0: lines.remove(at: index)
        case 1: lines.insert(generator.pick(originalLines), at: index)
        case 2: lines[index] = String(lines[index].dropLast(2))
        default: lines.swapAt(index, 10 + generator.integer(below: lines.count - 10))
        }
        do {
          let loadedSession = try SessionReader.read(Self.text(lines), limit: 3_000)
          #expect(loadedSession.scenario.session != nil)
        } catch {
          let errorText = error.description
          #expect(!errorText.contains("\n") && errorText.hasPrefix("line \(error.line)"))
          guard let loadedPart = error.loadedPart else {
            fail("nothing is loaded: \(errorText)", seed)
            continue
          }
          // The part of the file that the error reports as loadable must really load.
          let reloadedSession = try SessionReader.read(
            Self.text(lines), limit: 3_000, upTo: error.firstUnloadableLine)
          #expect(reloadedSession.history.world == loadedPart.history.world, "PBFT_SEED=\(seed)")
        }
      }
    }
  }

  @Test
  func `if a saved hash is wrong, replaying the session reports the step of the mismatch`()
    throws
  {
    var lines = try Self.sampleLines()
    var player = ScenarioPlayer(try Scenario(parsing: Self.text(lines)))
    try player.play()
    #expect(player.passed && player.outcomes.map(\.line) == [8, 13])
    #expect(player.history.branches.map(\.name) == ["main", "crash-R2"])

    lines[12] = "check 9 ~0000000000000000 a"
    player = ScenarioPlayer(try Scenario(parsing: Self.text(lines)))
    try player.play()
    #expect(
      player.outcomes.map(\.failure) == [
        nil, "branch crash-R2 differs from the saved run, starting at step 9",
      ])

    lines[9] = "restart R2"
    player = ScenarioPlayer(try Scenario(parsing: Self.text(lines)))
    let error = #expect(throws: LanguageError.self) { try player.play() }
    #expect(
      error?.description
        == "line 10, column 1: `restart R2`: R2 is running; run `crash R2` first")
  }
}
