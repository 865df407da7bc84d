import Cells
import Explanations
import Foundation
import GoldenSupport
import Language
import PBFT
import Screens
import Simulation
import Testing

/// Tests the `--plain` mode, which reads one command per line and prints lines of text.
@Suite struct `Plain mode` {
  /// A session in the line-based `--plain` mode that records a transcript of its input and output.
  struct PlainModeSession {
    var driver: ScreenDriver
    private(set) var transcript: [String] = []

    init(_ driver: ScreenDriver) {
      self.driver = driver
      _ = self.driver.model.update(.resize(Size(columns: 80, rows: 24)))
      self.driver.model.printGreeting { transcript.append($0) }
    }

    @discardableResult
    mutating func enter(_ line: String) -> (output: [String], response: UpdateEffect) {
      var output: [String] = []
      let response = driver.model.handleLine(line) { output.append($0) }
      transcript += ["> " + line] + output
      return (output, response)
    }
  }

  static func lesson(_ name: String) throws -> Lesson {
    try Demo.lesson(String(name.dropLast(".pbft".count)))
  }

  private func expectTranscript(_ lines: [String], _ name: String) throws {
    try expectGolden(lines.joined(separator: "\n"), name)
  }

  // MARK: Transcripts

  @Test func `the transcript of stepping, querying and rewinding matches its golden file`() throws {
    var session = PlainModeSession(try ScreenDriver())
    for line in [
      "", "step", "run until R3 prepared 1", "R3 prepared 1", "executed 1", "why R3 executed 1",
      "quorums 1", "replicas", "messages", "back 2", "where", "crash R0", "branches",
    ] { session.enter(line) }
    try expectTranscript(session.transcript, "plain-request")
  }

  @Test func `the transcript of a lesson matches its golden file`() throws {
    var session = PlainModeSession(try ScreenDriver(lesson: Self.lesson("2-primary-crash.pbft")))
    for line in ["", "", "", "next", "previous", "", "", "view-change", "log R1 5", "state R1"] {
      session.enter(line)
    }
    try expectTranscript(session.transcript, "plain-lesson")
  }

  @Test func `invalid commands change nothing, and their errors match the golden file`() throws {
    var session = PlainModeSession(try ScreenDriver())
    for line in [
      "crsh R0", "R9 prepared 1", "R3 preprared 1", "crash R9", "restart R0", "run until",
      "quorums", "quorums x", "message", "message #99", "state", "state R7", "log", "tab",
      "tab foo", "tab ladder 1x1", "rule nothing", "open", "back 7", "previous", "forget main",
      "say \"x\"", "why bob x", "save", "load \"x\" to", "help nothing",
    ] {
      let (output, response) = session.enter(line)
      #expect(!output.isEmpty, "\(line)")
      #expect(response == .none, "\(line)")
      #expect(session.driver.model.history.step == 1, "\(line)")
    }
    try expectTranscript(session.transcript, "plain-mistakes")
  }

  @Test func `every command listed in the help of the --plain mode is accepted`() throws {
    var session = PlainModeSession(try ScreenDriver())
    try expectTranscript(session.enter("help").output, "plain-help")
    let helpLines = session.enter("help").output.dropFirst().prefix { $0.hasPrefix("  ") }
    #expect(helpLines.count > 20)
    for helpLine in helpLines {
      let commandSyntax = helpLine.dropFirst(2).components(separatedBy: "  ")[0]
      let line = commandSyntax.filter { $0 != "[" && $0 != "]" }
      let (output, response) = session.enter(line)
      #expect(!output.isEmpty || response != .none, "\(line)")
      #expect(!output.contains { $0.hasPrefix("column ") }, "\(line): \(output)")
    }
  }

  // MARK: Agreement with the full-screen interface

  @Test func `after the "full" command, --plain mode prints every event once, in order`() throws {
    var session = PlainModeSession(try ScreenDriver(lesson: Self.lesson("2-primary-crash.pbft")))
    var output: [String] = []
    session.enter("full")
    for line in ["", "", "", "step 3", "run 50ms", "next phase", "event", "run 1s"] {
      output += session.enter(line).output.filter { $0.hasPrefix("  ") }
    }
    let history = session.driver.model.history
    let formatter = EventFormatter(labelledDigests: history.world.requestLabels)
    var expectedLines: [String] = []
    history.visit(1...history.step) { expectedLines += $0.map(formatter.traceLine) }
    // Compare only the first 40 characters. The rest of a line may name a request by a letter (A,
    // B, …), and those letters are assigned as the run proceeds.
    #expect(output.map { $0.prefix(40) } == expectedLines.map { $0.prefix(40) })
    #expect(output.count > 100)
  }

  @Test func `--plain mode prints one line per step, and more detail after the "full" command`()
    throws
  {
    var session = PlainModeSession(try ScreenDriver())
    let output = session.enter("step 12").output
    #expect(output.count == 12)
    for (line, step) in zip(output, 2...) { #expect(line.hasPrefix("step \(step), ")) }
    #expect(output[0].contains("R0 receives REQUEST from alice, proposes A as seq 1"))
    #expect(session.enter("full").output.count == 1)
    #expect(session.enter("step 12").output.count > 12)
    #expect(session.enter("brief").output.count == 1)
    #expect(session.enter("step 4").output.count == 4)
  }

  @Test(arguments: ["2-primary-crash.pbft", "4-equivocation.pbft", "5-what-if.pbft"])
  func `commands reach the same state in --plain mode as in the full-screen interface`(demo: String)
    throws
  {
    let lesson = try Self.lesson(demo)
    var driver = try ScreenDriver(lesson: lesson)
    var session = PlainModeSession(try ScreenDriver(lesson: lesson))
    for line in lesson.scenario.lines {
      switch line.statement {
      case .command, .historyCommand:
        driver.command(line.statement.text)
        session.enter(line.statement.text)
      default: break
      }
      #expect(session.driver.model.world == driver.model.world, "line \(line.number)")
      #expect(
        session.driver.model.historyCache.previousWorld == driver.model.historyCache.previousWorld,
        "line \(line.number)")
    }
    #expect(session.driver.model.history.step > 20)
    #expect(
      session.driver.model.history.branches.map(\.name) == driver.model.history.branches.map(\.name)
    )
  }

  @Test func `rewinding prints a single line with the new step number`() throws {
    var session = PlainModeSession(try ScreenDriver())
    session.enter("step 12")
    let output = session.enter("back 2").output
    #expect(output.count == 1)
    #expect(output[0].hasPrefix("step 11 of 13 on branch main, 0.2"))
    #expect(session.enter("start").output == ["step 0 of 13 on branch main, 0.00 s"])
    #expect(session.enter("goto end").output.count == 1)
    #expect(session.enter("goto 4").output.count == 1)
  }

  @Test func `typing a condition such as "R1 prepared 1" prints whether it is true`() throws {
    var session = PlainModeSession(try ScreenDriver())
    for _ in 0..<30 {
      session.enter("")
      for text in ["R1 prepared 1", "executed 1 at all correct", "not idle", "alice/1 accepted"] {
        let condition = try Condition(
          parsing: text, in: Vocabulary(session.driver.model.world.configuration))
        let answer = session.driver.model.world.holds(condition) ? "yes" : "no"
        #expect(session.enter(text).output == ["\(answer): \(condition.text)"])
      }
    }
  }

  @Test func `commands such as "save" and "quit" return an action for the event loop to perform`()
    throws
  {
    var session = PlainModeSession(try ScreenDriver())
    #expect(session.enter("save \"x y.pbft\"").response == .save("x y.pbft"))
    #expect(session.enter("load \"a.pbft\" to line 7").response == .load("a.pbft", toLine: 7))
    #expect(session.enter("open demos/A b.pbft").response == .open("demos/A b.pbft"))
    #expect(session.enter("open \"A b.pbft\"").response == .open("A b.pbft"))
    #expect(session.enter("picture").response == .screenshot)
    for word in ["quit", "exit", "q", "QUIT"] { #expect(session.enter(word).response == .quit) }
  }

  // MARK: Hints in --plain mode

  @Test func `the help in --plain mode never tells the user to press a key`() throws {
    var session = PlainModeSession(try ScreenDriver())
    for command in KeyTable.table.compactMap(\.command) {
      let word = String(command.prefix { $0 != " " })
      let output = session.enter("help \(word)").output.joined(separator: "\n")
      #expect(!output.isEmpty && !output.lowercased().contains("press"), "\(word)")
    }
  }

  @Test
  func `a hint says how to reopen a lesson after the user deletes the branch it was playing on`()
    throws
  {
    var session = PlainModeSession(try ScreenDriver(lesson: Self.lesson("2-primary-crash.pbft")))
    session.driver.model.openFilePath = "2-primary-crash"
    // Interrupt the lesson with other commands. This forks the history, so that the test can then
    // delete the branch on which the lesson continues.
    for line in ["", "crash R2", "step", ""] { session.enter(line) }
    let branch = try #require(session.driver.model.history.branches.last?.name)
    for line in ["goto 0 of main", "forget \(branch)", ""] { session.enter(line) }
    let output = session.enter("").output.joined(separator: "\n")
    #expect(output.contains("open again"), "\(output)")
    #expect(session.enter("open again").response == .open("2-primary-crash"))
  }

  @Test func `--plain mode stays on when another scenario is opened`() throws {
    var session = PlainModeSession(try ScreenDriver())
    session.enter("where")
    session.driver.model.open(History(Configuration(scheme: .ideal)), nil)
    #expect(session.driver.model.hint(.nextLessonStop).hasPrefix("press Enter"))
  }

  // MARK: Output is plain text

  @Test func `--plain mode never prints an escape code or a control character`() throws {
    var session = PlainModeSession(try ScreenDriver())
    let controlCharacters = "\u{1b}[31m\u{7}\u{9b}2J\r\t\u{0}\u{7f}"
    for line in [
      "note \"\(controlCharacters)\"", controlCharacters,
      "request alice \"append x \(controlCharacters)\"", "name \(controlCharacters)",
      "save \"\(controlCharacters)\"", "tab \(controlCharacters)", "open",
      "help \(controlCharacters)", "where", "notes",
      "tab cluster", "tab timeline 100x28", "run 2s", "messages", "log alice", "rules",
      "# \(controlCharacters)",
    ] { session.enter(line) }
    let text = session.transcript.filter { !$0.hasPrefix("> ") }.joined()
    #expect(text.unicodeScalars.count > 1_000)
    #expect(text.unicodeScalars.allSatisfy { $0.value >= 32 && !(0x7f..<0xa0 ~= $0.value) })
  }

  @Test(arguments: ["cluster", "ladder", "quorums", "view-change", "rules", "timeline", "start"])
  func `--plain mode can print a tab of the full-screen interface as ASCII text`(name: String)
    throws
  {
    var session = PlainModeSession(try ScreenshotState.changed.driver())
    let rows = session.enter("tab \(name) 100x28").output
    #expect(rows.count == 28)
    #expect(rows.joined().unicodeScalars.allSatisfy { $0.isASCII })
    var model = session.driver.model
    model.preferences.glyphs = .ascii
    model.show(try #require(Tab(stableName: name)), at: Size(columns: 100, rows: 28))
    #expect(draw(model, Size(columns: 100, rows: 28)).text == rows.joined(separator: "\n"))
    // Printing a tab does not switch to it.
    #expect(session.driver.model.tab == .cluster)
  }

  @Test func `a tab can be selected by its name or a prefix of it`() {
    for tab in Tab.allCases { #expect(Tab(stableName: tab.stableName) == tab) }
    #expect(Tab(stableName: "lad") == .ladder)
    #expect(Tab(stableName: "V") == .viewChange)
    #expect(Tab(stableName: "") == nil)
    #expect(Tab(stableName: "x") == nil)
  }

  @Test(arguments: ["80x3ox24", "80", "50x16", "401x24"])
  func `the "tab" command rejects an invalid screen size`(size: String) throws {
    var session = PlainModeSession(try ScreenDriver())
    #expect(session.enter("tab cluster \(size)").output.joined().contains("expected a size from"))
  }
}
