import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

@Suite(.serialized) struct `Work that is recorded with notes` {
  let folder: LectureFolder

  init() throws { folder = try LectureFolder() }

  private static let demo = "Z\"One\nZZQ2\"Two\nC0c%\"Three\ngg\"Four\n"

  /// Presents the export, and returns the tab, the replica and the text of each stop.
  private func stops(of program: inout HeadlessProgram) throws -> [String] {
    _ = try folder.export(&program)
    var presenter = try folder.open("export.pbft")
    var stops: [String] = []
    presenter.present { stop in
      guard let text = Scene(stop.model).narration?.text ?? stop.caption.map({ _ in "outcome" }),
        stop.place[1] > 0
      else { return }
      stops.append("\(stop.model.tab.stableName) \(stop.model.replica) \(text)")
    }
    return stops
  }

  @Test(arguments: [false, true])
  func `has the user's stops on their tabs, and an outcome only on request`(asks: Bool) throws {
    var program = try HeadlessProgram()
    program.type(Self.demo + (asks ? "O" : ""))
    let notes = ["cluster R0 One", "quorums R2 Two", "view-change R1 Three", "view-change R1 Four"]
    #expect(try stops(of: &program) == notes + (asks ? ["view-change R1 outcome"] : []))
    #expect(program.titles.count == 1)
    #expect(program.titles[0].hasPrefix("The primary R0 crashes, the view changes, and "))
  }

  @Test(arguments: ["\"One\nO\"Two\n", "\"One\n2cO\"Two\n"])
  func `has a note on the outcome in place of the outcome's own text`(keys: String) throws {
    var program = try HeadlessProgram()
    program.type(keys)
    #expect(
      try stops(of: &program).map { $0.split(separator: " ")[2] } == ["One", "Two"])
  }

  @Test func `shows the selection and the client's result that the note was written about`() throws
  {
    var program = try HeadlessProgram()
    program.type("ZZQ2\"Votes\nZZZC\"Result\n:parts play 1\n ")
    #expect(program.screen.text.contains("[R2]"), "\(program.screen.text)")
    program.type(" ")
    #expect(program.screen.text.contains("got \"a\""), "\(program.screen.text)")
  }

  @Test func `has the state of its notes after a long run with real signatures`() throws {
    var program = try HeadlessProgram()
    program.type(":set scheme=ed25519\n:load 100ms\n:run 7s\n\"Long\n2cZZ\"Later\n")
    #expect(
      program.model.history.step > 1_000 && program.model.world.configuration.scheme != .ideal)
    let state = program.model.world.stateHash
    program.type(":parts play 1\n  ")
    #expect(program.place == [1, 2, 0] && program.model.world.stateHash == state)
  }

  @Test func `has a part for the notes of each branch`() throws {
    var program = try HeadlessProgram()
    program.type("Z\"Start\n2cZ\"First\nU3cZ\"Second\n")
    #expect(program.titles == ["R2 crashes", "R3 crashes"])
    #expect(
      try stops(of: &program) == ["cluster R0 Start", "cluster R2 First", "cluster R3 Second"])
  }

  @Test func `keeps the user's title, and otherwise follows its notes`() throws {
    var program = try HeadlessProgram()
    program.type("\"One\n2c\"Two\n:note \"\"\n")
    #expect(program.titles == ["A run without faults"])
    program.type(":parts rename 1 \"Mine\"\n\"Two\nO")
    #expect(program.titles == ["Mine"])
  }

  @Test func `leaves the list with its last note, and a question is narrated again`() throws {
    var program = try HeadlessProgram()
    program.type("\"One\n:note \"\"\n")
    #expect(program.titles.isEmpty)
    program.type("2cO\"Two\n:note \"\"\n")
    #expect(try folder.export(&program).hasSuffix("crash R2\nplay-answer\n"))
  }

  @Test(arguments: ["U", "\"One\n"])
  func `returns with the user's title when its last note does`(keys: String) throws {
    var program = try HeadlessProgram()
    program.type("Z\"One\n:parts rename 1 \"Mine\"\n:note \"\"\n")
    #expect(program.titles.isEmpty)
    program.type(keys)
    #expect(program.titles == ["Mine"])
    #expect(try stops(of: &program) == ["cluster R0 One"])
  }

  @Test func `gets back the tab of a note that undo restores`() throws {
    var program = try HeadlessProgram()
    program.type("ZN1\"Right\nQ3:note \"\"\nU")
    #expect(try stops(of: &program) == ["network R1 Right"])
  }

  @Test func `is listed once, however often its session is opened`() throws {
    var program = try HeadlessProgram()
    program.type(Self.demo + folder.keys("save", "a.pbft"))
    program.type(folder.keys("open", "a.pbft") + folder.keys("open", "a.pbft") + "Z\"Five\n")
    #expect(program.titles.count == 1)
    #expect(try stops(of: &program).count == 5)
  }

  @Test func `is a web page with a stop for each note, which says what it lacks`() throws {
    var program = try HeadlessProgram()
    program.type("Z\"<b>One\nZ")
    let output = program.enter("export \"\(folder.path)/a.html\"")
    #expect(output.contains("1 part; the run on the screen is not in the list"), "\(output)")
    #expect(try !folder.text(of: "a.html").contains("<b>One"))
  }

  @Test(arguments: [
    (
      "ZZZc%ggO",
      "say \"First, the primary R0 crashes.\"\nsay \"Now the view changes with A prepared"
    ),
    ("2c2r2cO", "What if R2 crashes, R2 restarts, and R2 crashes?"),
    ("l↓g2cO", "PRE-PREPARE of R0, and R2 crashes?"),
  ])
  func `without notes, is told in the order of its events`(keys: String, words: String) throws {
    var program = try HeadlessProgram()
    program.type(keys)
    let text = try folder.export(&program)
    #expect(text.contains(words), "\(text)")
  }

  @Test func `has an outcome that allows for what the Byzantine primary executes`() throws {
    var program = try HeadlessProgram()
    program.type("\"One\neO")
    #expect(program.caption?.contains("o correct replica commits A or B at seq 1") ?? false)
  }

  // MARK: Earlier formats

  @Test func `has the notes of release 0.8 on the Cluster tab`() throws {
    let released = URL(fileURLWithPath: #filePath + "/../../../Released").standardized.path
    var program = try HeadlessProgram()
    program.type(":open \"\(released)/04df91ab/sessions/branches-notes.pbft\"\n")
    let notes = program.model.history.branches.flatMap(\.notes).map { "cluster R0 " + $0.text }
    #expect(try !notes.isEmpty && stops(of: &program) == notes)
  }

  /// One of its notes is in no part, and another was written in the session before.
  private static let journalInFormat5 = #"""
    world n=4 K=5 L=10 W=5 batch=1 T=2s client-timeout=1s seed=1 clients=2 latency=50ms..100ms scheme=ed25519
    session 5 "0.9" engine 6
    checksum ~3a66b7af4fc3cbca
    request alice append x a
    check 1 ~c26225399c704f28 O
    checksum ~e33b851249b460cf
    list unassigned 1 ~965004bb9b6a2aca "Earlier"
    list order
    checksum ~d232d857e2465b5a
    crash R2
    check 2 ~4001bcd8a9abdf35 v
    asked 1 2 R0 "crash R2"
    checksum ~31a3877efd45bbc3
    step 22
    check 24 ~46174e7a228c648d 3IfFr1asluK749DjLqgmJp
    asked 1 2 R0 "crash R2" whole answered
    checksum ~dc90f06ca949582d
    list entry 2 ~ed998bdfc7a7da2e "What if R2 crashes?"
    list unsaved
    list verdict "alice gets a result after 0.40 s, with no view change."
    list line "title \"What if R2 crashes?\""
    list line "world n=4 K=5 L=10 W=5 batch=1 T=2s client-timeout=1s seed=1 clients=2 latency=50ms..100ms scheme=ed25519"
    list line "request alice append x a"
    list line "crash R2"
    list line "say \"R2 crashes.\""
    list line "play-answer"
    list order 2
    screen cluster R0 asked=2 outcome=24
    checksum ~6bb3558c50af7adb
    goto 1
    run 1us
    name no-crash-R2
    check 2 ~4001bcd8a9abdf35 v
    checksum ~fbe57fcc4c54d5a0
    screen cluster R0
    checksum ~445c834c7afc9bf4
    step 3
    check 5 ~a844120eaffca525 3QZ
    checksum ~4208a9c9f1ff585a
    note "Here"
    checksum ~c23aa9e93583ded8
    list unassigned 3 ~4a6de18403e4097c "Here"
    list order 2
    list wrote 3 ~4a6de18403e4097c
    checksum ~718aa77e15a92627

    """#

  @Test func `has the notes that format 5 kept in no part, once`() throws {
    try folder.write("journal.pbft", Self.journalInFormat5)
    try folder.write("input", "step\n")
    _ = try folder.run("resume journal.pbft --plain < input")
    try folder.write("input", "export a.pbft\n")
    #expect(try folder.run("resume journal.pbft --plain < input").contains("a.pbft, 3 parts"))
    let text = try folder.text(of: "a.pbft")
    #expect(text.matches(of: #/stop "(\w+)"/#).map(\.1) == ["Here", "Earlier"])
    #expect(text.contains("show cluster\nstop \"Here\""))
  }
}
