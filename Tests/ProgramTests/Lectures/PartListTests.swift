import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

@Suite(.serialized) struct `The list of lessons and questions` {
  let folder: LectureFolder

  init() throws { folder = try LectureFolder() }

  @Test(arguments: [
    ("b7\ncOUU", ["the primary R0 crashes in a cluster of 7 replicas"]),
    ("cO®", ["the primary R0 crashes"]),
    ("cU2cO", ["R2 crashes"]), ("cOUcO␛O", ["the primary R0 crashes"]),
    ("bprimary equiv\nO", ["the primary R0 proposes A to R1 R2 and B to R3"]),
    ("b7\nO", ["the cluster has 7 replicas"]),
    ("3dO", ["messages from R3 are delayed by 500 ms"]),
    ("blose new\nO", ["we lose NEW-VIEWs in view 1"]),
    ("cO0rO", ["the primary R0 crashes", "the primary R0 crashes, and R0 restarts"]),
    (
      "\\2gg%g↓gO",
      ["the view changes with A prepared at R2, and R1 first gets the VIEW-CHANGEs of R0 and R3"]
    ),
  ])
  func `each answered question has one entry with a whole phrase`(keys: String, phrases: [String])
    throws
  {
    var program = try HeadlessProgram()
    program.type(keys + "J")
    #expect(program.titles == phrases.map { "What if \($0)?" })
    #expect(program.screen.text.contains("1   What if " + phrases[0].prefix(40)))
  }

  @Test func `entries are renamed, moved and deleted, and each edit is undone`() throws {
    var program = try HeadlessProgram()
    program.type("1cOU2cOU3cOU")
    let original = program.titles
    program.type("JrQuit: x\n>↓x")
    #expect(program.titles == [original[1], "Quit: x"])
    program.type("xx<>r\n")
    #expect(program.titles.isEmpty)
    program.type("␛JUUUUU")
    #expect(program.titles == original)
    #expect(
      program.enter("parts move 3 1", "parts rename 2 \"B\"", "parts delete 3", "parts")
        == "parts play 1  # What if R3 crashes?\nparts play 2  # B")
    #expect(
      program.enter("questions").hasPrefix("play-answer 1  # crash R1\nplay-answer 2  # crash R2"))
    #expect(program.enter("parts delete 0") == "there is no part 0; expected 1 to 2")
  }

  @Test(arguments: ["J\n", ":play-answer 1\n"])
  func `Space at the end of an answer goes on to the next part`(keys: String) throws {
    var program = try HeadlessProgram()
    program.type("cOU3cOU" + keys)
    program.present()
    #expect(program.place[0] == 2 && program.commands.last == "crash R3")
    program.type("U")
    #expect(program.model.history.recordedQuestions.count == 2)
  }

  @Test func `the time bar names the question that plays, and not its follow-up`() throws {
    var program = try HeadlessProgram()
    program.type("cO0rO:play-answer 1\n 2")
    #expect(
      program.screen.text.contains(" R0 crashed, step"))
  }

  @Test func `the export says what the user did, with each note once`() throws {
    var program = try HeadlessProgram()
    program.type(":open 3\n®\"Before\"\ncO\"After\"\n\"Wrong\"\nUU\\2gg%g↓gO   \"During\"\n")
    program.type(folder.keys("open", "own.pbft") + "  \"Aside\"\n:open exercises/1\n 3cO")
    program.type(folder.keys("export", "new.pbft"))
    let text = try folder.text(of: "new.pbft")
    for line in [
      "part 3-delayed-link", "stop \"Before\"", "screen cluster R0 at-outcome\nstop \"After\"",
      "advance R2 prepared 1", "end-view",
      "deliver VIEW-CHANGE R3>R1 v1 n0", "stop \"During\"", "say \"Text 2.\"\nsay \"Aside\"",
      "part exercises/01-one-backup-down",
    ] {
      #expect(text.ranges(of: line + "\n").count == 1, "\(line) in \(text)")
    }
    #expect(!text.contains(#/#\d|~|fire|crash R3|Wrong/#))
    program.type(folder.keys("open", "new.pbft"))
    #expect(program.titles.count == 5)
  }

  @Test func `a question names the faults that it inherits from a deleted one`() throws {
    var program = try HeadlessProgram()
    program.type("3cO2cOJ↑x\n ")
    #expect(program.screen.text.contains("First, R3 crashes. Now R2 crashes."))
  }

  @Test func `five lessons and 26 questions are 31 parts`() throws {
    var program = try HeadlessProgram()
    for lesson in [1, 2, 3, 4, 9] { program.type(":open \(lesson)\n ") }
    program.type("®")
    for number in 1...26 {
      program.type(
        "1cU"
          + (number.isMultiple(of: 4)
            ? ":set K=\(number / 4 + 5) L=40\nOU" : ":delay R3>* \(number)ms\nOU"))
    }
    #expect(Set(program.titles).count == 31)
    for name in ["all.pbft", "all.html"] {
      #expect(program.enter("export \"\(folder.path)/\(name)\"").contains(", 31 parts"))
    }
  }

  @Test func `a part whose replay differs is named, and the others are written`() throws {
    var program = try HeadlessProgram()
    program.type("cOU3cO")
    program.model.scenarioLibrary.parts.editScenario(of: 1) { $0.configuration.seed = 9 }
    let output = program.enter("export \"\(folder.path)/new.pbft\"")
    #expect(
      output.contains(
        "part 1, \"What if the primary R0 crashes?\", is left out: its replay has another outcome"))
    #expect(try folder.open("new.pbft").titles == ["What if R3 crashes?"])
  }

  @Test func `an export replaces no lecture, and save says what it lacks`() throws {
    var program = try HeadlessProgram()
    #expect(program.enter("export \"\(folder.path)/new.pbft\"").contains("nothing to export"))
    #expect(
      !program.enter("crash R0", "outcome", "save \"\(folder.path)/a.pbft\"").contains("lacks"))
    #expect(
      program.enter("export \"\(folder.path)/week9.pbft\"").contains(
        "another name, such as week9-2.pbft"))
    #expect(try folder.text(of: "week9.pbft") == LectureFolder.lecture)
    #expect(
      program.enter("note \"Mine\"", "open 3", "save \"\(folder.path)/b.pbft\"").contains(
        "lacks 1 part of the list")
    )
  }

  @Test func `the web page has everything in the list, and a single question is its title`() throws
  {
    var program = try HeadlessProgram()
    program.type("2cU0eO" + folder.keys("export", "one.html"))
    #expect(
      try folder.text(of: "one.html").contains("<title>What if the primary R0 equivocates?</title>")
    )
    program.type(folder.keys("open", "own.pbft") + "®b5\nO" + folder.keys("export", "all.html"))
    let page = try folder.text(of: "all.html")
    #expect(
      program.enter("new-session", "run 1s", "export \"\(folder.path)/all.html\"").hasSuffix(
        "not in the list; --branch main exports it"))
    #expect(program.titles.count == 3)
    for text in program.titles + ["Text 5.", "5 replicas still tolerate"] {
      #expect(page.range(of: text) != nil, "\(text)")
    }
  }
}
