import Cells
import Explanations
import Foundation
import GoldenSupport
import Language
import PBFT
import Screens
import Simulation
import Testing

/// Tests plain (linear) mode, which reads one command per line and prints lines of text.
@Suite struct `The linear mode` {
  /// A plain-mode session that records a transcript: each input line after `> `, then its output.
  struct Conversation {
    var driver: ScreenDriver
    private(set) var lines: [String] = []

    init(_ driver: ScreenDriver) {
      self.driver = driver
      _ = self.driver.model.update(.resize(Size(columns: 80, rows: 24)))
      self.driver.model.printGreeting { lines.append($0) }
    }

    @discardableResult
    mutating func hear(_ line: String) -> (told: [String], response: UpdateEffect) {
      var told: [String] = []
      let response = driver.model.handleLine(line) { told.append($0) }
      lines += ["> " + line] + told
      return (told, response)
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
    var talk = Conversation(try ScreenDriver())
    for line in [
      "", "step", "run until R3 prepared 1", "R3 prepared 1", "executed 1", "why R3 executed 1",
      "quorums 1", "replicas", "messages", "back 2", "where", "crash R0", "branches",
    ] { talk.hear(line) }
    try expectTranscript(talk.lines, "linear-request")
  }

  @Test func `the transcript of a lesson matches its golden file`() throws {
    var talk = Conversation(try ScreenDriver(lesson: Self.lesson("2-primary-crash.pbft")))
    for line in ["", "", "", "next", "previous", "", "", "view-change", "log R1 5", "state R1"] {
      talk.hear(line)
    }
    try expectTranscript(talk.lines, "linear-lesson")
  }

  @Test func `invalid commands change nothing, and their errors match the golden file`() throws {
    var talk = Conversation(try ScreenDriver())
    for line in [
      "crsh R0", "R9 prepared 1", "R3 preprared 1", "crash R9", "restart R0", "run until",
      "quorums", "quorums x", "message", "message #99", "state", "state R7", "log", "page",
      "page foo", "page ladder 1x1", "rule nothing", "open", "back 7", "previous", "forget main",
      "say \"x\"", "why bob x", "save", "load \"x\" to", "help nothing",
    ] {
      let (told, response) = talk.hear(line)
      #expect(!told.isEmpty, "\(line)")
      #expect(response == .none, "\(line)")
      #expect(talk.driver.model.history.step == 1, "\(line)")
    }
    try expectTranscript(talk.lines, "linear-mistakes")
  }

  @Test func `every command listed in the plain-mode help is accepted`() throws {
    var talk = Conversation(try ScreenDriver())
    try expectTranscript(talk.hear("help").told, "linear-help")
    let words = talk.hear("help").told.dropFirst().prefix { $0.hasPrefix("  ") }
    #expect(words.count > 20)
    for word in words {
      let pattern = word.dropFirst(2).components(separatedBy: "  ")[0]
      let line = pattern.filter { $0 != "[" && $0 != "]" }
      let (told, response) = talk.hear(line)
      #expect(!told.isEmpty || response != .none, "\(line)")
      #expect(!told.contains { $0.hasPrefix("column ") }, "\(line): \(told)")
    }
  }

  // MARK: Agreement with the full-screen interface

  @Test func `full output prints every event of every step once, in order`() throws {
    var talk = Conversation(try ScreenDriver(lesson: Self.lesson("2-primary-crash.pbft")))
    var told: [String] = []
    talk.hear("full")
    for line in ["", "", "", "step 3", "run 50ms", "next phase", "event", "run 1s"] {
      told += talk.hear(line).told.filter { $0.hasPrefix("  ") }
    }
    let history = talk.driver.model.history
    let formatter = EventFormatter(digests: history.world.letters)
    var known: [String] = []
    history.visit(1...history.step) { known += $0.map(formatter.plain) }
    // Digests receive their request labels during the run, so only the columns before them are
    // compared.
    #expect(told.map { $0.prefix(40) } == known.map { $0.prefix(40) })
    #expect(told.count > 100)
  }

  @Test func `plain mode prints one line per step unless full output is on`() throws {
    var talk = Conversation(try ScreenDriver())
    let told = talk.hear("step 12").told
    #expect(told.count == 12)
    for (line, step) in zip(told, 2...) { #expect(line.hasPrefix("step \(step), ")) }
    #expect(told[0].contains("R0 receives REQUEST from alice, proposes A as seq 1"))
    #expect(talk.hear("full").told.count == 1)
    #expect(talk.hear("step 12").told.count > 12)
    #expect(talk.hear("brief").told.count == 1)
    #expect(talk.hear("step 4").told.count == 4)
  }

  @Test(arguments: ["2-primary-crash.pbft", "4-equivocation.pbft", "5-what-if.pbft"])
  func `scenario commands reach the same state in plain mode as at the prompt`(demo: String) throws {
    let lesson = try Self.lesson(demo)
    var driver = try ScreenDriver(lesson: lesson)
    var talk = Conversation(try ScreenDriver(lesson: lesson))
    for line in lesson.scenario.lines {
      switch line.statement {
      case .command, .time:
        driver.command(line.statement.text)
        talk.hear(line.statement.text)
      default: break
      }
      #expect(talk.driver.model.world == driver.model.world, "line \(line.number)")
      #expect(
        talk.driver.model.lookups.previousWorld == driver.model.lookups.previousWorld,
        "line \(line.number)")
    }
    #expect(talk.driver.model.history.step > 20)
    #expect(
      talk.driver.model.history.branches.map(\.name) == driver.model.history.branches.map(\.name))
  }

  @Test func `going back prints the new position in one line`() throws {
    var talk = Conversation(try ScreenDriver())
    talk.hear("step 12")
    let back = talk.hear("back 2").told
    #expect(back.count == 1)
    #expect(back[0].hasPrefix("step 11 of 13 on branch main, 0.2"))
    #expect(talk.hear("start").told == ["step 0 of 13 on branch main, 0.00 s"])
    #expect(talk.hear("goto end").told.count == 1)
    #expect(talk.hear("goto 4").told.count == 1)
  }

  @Test func `a typed condition is answered yes or no from the simulation's state`() throws {
    var talk = Conversation(try ScreenDriver())
    for _ in 0..<30 {
      talk.hear("")
      for text in ["R1 prepared 1", "executed 1 at all correct", "not idle", "alice/1 accepted"] {
        let condition = try Condition(
          parsing: text, in: Vocabulary(talk.driver.model.world.configuration))
        let answer = talk.driver.model.world.holds(condition) ? "yes" : "no"
        #expect(talk.hear(text).told == ["\(answer): \(condition.text)"])
      }
    }
  }

  @Test func `file, picture and quit commands are returned to the caller as effects`() throws {
    var talk = Conversation(try ScreenDriver())
    #expect(talk.hear("save \"x y.pbft\"").response == .save("x y.pbft"))
    #expect(talk.hear("load \"a.pbft\" to line 7").response == .load("a.pbft", toLine: 7))
    #expect(talk.hear("open demos/A b.pbft").response == .open("demos/A b.pbft"))
    #expect(talk.hear("open \"A b.pbft\"").response == .open("A b.pbft"))
    #expect(talk.hear("picture").response == .picture)
    for word in ["quit", "exit", "q", "QUIT"] { #expect(talk.hear(word).response == .quit) }
  }

  // MARK: Advice suits plain mode

  @Test func `plain-mode help never tells the user to press a key`() throws {
    var talk = Conversation(try ScreenDriver())
    for command in KeyTable.table.compactMap(\.command) {
      let word = String(command.prefix { $0 != " " })
      let told = talk.hear("help \(word)").told.joined(separator: "\n")
      #expect(!told.isEmpty && !told.lowercased().contains("press"), "\(word)")
    }
  }

  @Test func `a lesson stop on a deleted branch suggests "open again", which reopens the lesson`() throws {
    var talk = Conversation(try ScreenDriver(lesson: Self.lesson("2-primary-crash.pbft")))
    talk.driver.model.openFile = "2-primary-crash"
    // After manual commands past the first stop, the lesson continues on a new branch, which can be
    // deleted.
    for line in ["", "crash R2", "step", ""] { talk.hear(line) }
    let branch = try #require(talk.driver.model.history.branches.last?.name)
    for line in ["goto 0 of main", "forget \(branch)", ""] { talk.hear(line) }
    let told = talk.hear("").told.joined(separator: "\n")
    #expect(told.contains("open again"), "\(told)")
    #expect(talk.hear("open again").response == .open("2-primary-crash"))
  }

  @Test func `plain mode stays on when another scenario is opened`() throws {
    var talk = Conversation(try ScreenDriver())
    talk.hear("where")
    talk.driver.model.open(History(Configuration(scheme: .ideal)), nil)
    #expect(talk.driver.model.hint(.nextStop).hasPrefix("press Enter"))
  }

  // MARK: Output is plain text

  @Test func `plain mode never prints an escape code or a control character`() throws {
    var talk = Conversation(try ScreenDriver())
    let hostile = "\u{1b}[31m\u{7}\u{9b}2J\r\t\u{0}\u{7f}"
    for line in [
      "note \"\(hostile)\"", hostile, "request alice \"append x \(hostile)\"", "name \(hostile)",
      "save \"\(hostile)\"", "page \(hostile)", "open", "help \(hostile)", "where", "notes",
      "page cluster", "page timeline 100x28", "run 2s", "messages", "log alice", "rules",
      "# \(hostile)",
    ] { talk.hear(line) }
    let text = talk.lines.filter { !$0.hasPrefix("> ") }.joined()
    #expect(text.unicodeScalars.count > 1_000)
    #expect(text.unicodeScalars.allSatisfy { $0.value >= 32 && !(0x7f..<0xa0 ~= $0.value) })
  }

  @Test(arguments: ["cluster", "ladder", "quorums", "view-change", "rules", "timeline", "start"])
  func `the page command prints a tab as it is drawn, in ASCII`(name: String) throws {
    var talk = Conversation(try GoldenState.changed.driver())
    let rows = talk.hear("page \(name) 100x28").told
    #expect(rows.count == 28)
    #expect(rows.joined().unicodeScalars.allSatisfy { $0.isASCII })
    var model = talk.driver.model
    model.preferences.glyphs = .ascii
    model.show(try #require(Tab(word: name)), at: Size(columns: 100, rows: 28))
    #expect(draw(model, Size(columns: 100, rows: 28)).text == rows.joined(separator: "\n"))
    // Printing a tab does not switch to it.
    #expect(talk.driver.model.tab == .cluster)
  }

  @Test func `a tab can be selected by its name or a prefix of it`() {
    for page in Tab.allCases { #expect(Tab(word: page.word) == page) }
    #expect(Tab(word: "lad") == .ladder)
    #expect(Tab(word: "V") == .viewChange)
    #expect(Tab(word: "") == nil)
    #expect(Tab(word: "x") == nil)
  }
}
