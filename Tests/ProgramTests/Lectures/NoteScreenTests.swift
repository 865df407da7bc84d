import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

@Suite struct `A note belongs to its screen` {
  let folder: LectureFolder

  init() throws { folder = try LectureFolder() }

  /// Types each group of keys and then a note, and checks the exported lecture and web page.
  @discardableResult
  private func export(after groups: [String], then keys: String = "") throws -> (
    lecture: [HeadlessProgram], page: ExportedPage
  ) {
    var (program, written) = (try HeadlessProgram(), [String: NotedScreen]())
    for (index, group) in groups.enumerated() {
      program.type(group)
      written["Note \(index)."] = program.note("Note \(index).")
    }
    program.type(keys)
    return try folder.expectStops(of: &program, for: written, after: groups.joined(separator: "|"))
  }

  @Test func `two slides at one step keep a note each`() throws {
    try folder.write(
      "slides.pbft", "slide \"One\" \"a\"\nstop \"A.\"\nslide \"Two\" \"b\"\nstop \"B.\"\n")
    let stops = try export(after: [folder.keys("open", "slides.pbft") + " ", " "])
    #expect(stops.lecture.map(\.wordsOfStop) == ["A. Note 0.", "B. Note 1."])
  }

  @Test func `each stop of the built-in lecture keeps its note`() throws {
    var program = try HeadlessProgram()
    program.command("open pbft-in-50-minutes")
    var places: [String: [Int]] = [:]
    while ![nil, .run, .requestAndRun, .move(.afterLecture)].contains(program.model.spaceJob) {
      program.type(" ")
      guard program.place[1] > 0, !places.values.contains(program.place) else { continue }
      let text = "Note \(places.count)."
      places[text] = program.place
      _ = program.note(text)
      #expect(program.screen.text.contains(text))
    }
    #expect(places.count >= 60)
    _ = try folder.export(&program)
    let stops = try folder.stops(of: "export.pbft")
    for (text, place) in places {
      #expect(stops.filter { $0.wordsOfStop.contains(text) }.map(\.place) == [place], "\(text)")
    }
  }

  @Test(arguments: ["back note", "back 9\nnext note"])
  func `a lesson returns to its own note, and not to the user's`(lines: String) throws {
    try folder.write(
      "marks.pbft",
      """
      request alice get x
      step 2
      stop "A."
      step 3
      note "mark"
      stop "B."
      step 2
      stop "C."
      step 2
      \(lines)
      stop "D."

      """)
    var program = try HeadlessProgram()
    program.type(folder.keys("open", "marks.pbft") + " \"One\n ")
    let markedStep = program.model.history.step
    program.type("\"Two\n \"Three\n ")
    #expect(program.model.history.step == markedStep)
    #expect(program.noteTexts == ["One", "mark", "Two", "Three"])
    program.type(":note \"\"\n")
    #expect(program.noteTexts.contains("mark"))
  }

  @Test func `two tabs at one step are two stops`() throws {
    #expect(try export(after: ["ZZQ", "M"]).lecture.map(\.model.tab) == [.quorums, .message])
  }

  @Test(arguments: ["next", "back"])
  func `a step's only note can be reached from another screen`(direction: String) throws {
    var program = try HeadlessProgram()
    program.type("Z\"Mine\n1:\(direction) note\n")
    #expect(program.model.replica == ReplicaID(0))
  }

  @Test func `a lesson is still in the list after a note between two stops`() throws {
    var program = try HeadlessProgram()
    program.type(":open 1\n  l\"Mine\nl")
    #expect(program.model.hasUnlistedRun)
    program.type("   ")
    #expect(!program.model.hasUnlistedRun)
  }

  @Test func `check has no warning for a note on another tab of a stop`() throws {
    var program = try HeadlessProgram()
    program.type(":open 1\n Q\"Mine\n")
    #expect(try folder.export(&program).contains("screen quorums"))
    #expect(try !folder.run("check export.pbft").contains("not visible"))
  }

  @Test func `the diagram is about the request that was followed`() throws {
    let stops = try export(after: ["\\\\2gg"])
    #expect(stops.page.stops.map(\.diagramTitle) == ["Seq 2 in view 0"])
  }

  @Test(arguments: [["\\2gg", "%g", "g", "g", "g"], ["N", "Q", "C", "e", "O"]])
  func `a NEW-VIEW's tuple and an outcome's quorums stay, and there is no other stop`(
    groups: [String]
  ) throws {
    let stops = try export(after: groups)
    #expect(stops.lecture.count == 5 && stops.page.stops.count == 5)
    let hasQuorums = Scene(try #require(stops.lecture.last).model).restoredQuorums != nil
    let hasTuple = stops.lecture.contains { $0.screen.text.contains("⟨NEW-VIEW") }
    #expect(groups.last == "O" ? hasQuorums : hasTuple)
    for (index, stop) in stops.lecture.enumerated() {
      #expect(stop.screen.text.prefix { $0 != "\n" }.hasSuffix("\(index + 1) of 5"))
    }
  }

  @Test func `a digression from a lesson is a part of the web page too`() throws {
    #expect(try export(after: [":open 1\n   2c"], then: "  ").page.titles.count == 2)
  }

  @Test(arguments: ["", String(repeating: "x", count: Input.maxPasteBytes)])
  func `the key for a note opens it for editing, and Enter keeps it`(refused: String) throws {
    var program = try HeadlessProgram()
    program.type("\"Mine\n\"")
    #expect(program.screen.text.contains("Mine"))
    _ = program.model.update(.paste(refused))
    program.type("\n")
    #expect(program.noteTexts == ["Mine"])
    program.type("\" too\n")
    #expect(program.noteTexts == ["Mine too"])
    program.type("\"")
    program.press(.control("u"))
    program.type("crash R0\n")
    #expect(program.noteTexts == ["crash R0"])
  }

  @Test(arguments: ["\n", "\r\n", "\r"])
  func `a line break that is pasted into a note becomes a space`(lineBreak: String) throws {
    var program = try HeadlessProgram()
    _ = program.note("B is\(lineBreak)prepared")
    #expect(program.noteTexts == ["B is prepared"])
  }

  @Test func `a journal grows by the same few lines with each note`() throws {
    let program = try JournalledProgram()
    program.type(":load 300ms\n")
    let counts = try (0..<3).map { round in
      for number in 0..<10 { program.type("ll\"N\(round)\(number)\n") }
      let path = try #require(program.folder.journals.first).path
      return try String(contentsOfFile: path, encoding: .utf8).utf8.count
    }
    #expect(counts[2] - counts[1] < (counts[1] - counts[0]) * 5 / 4)
    try program.stopAndResume()
  }

  @Test(arguments: ["sessions/notes-in-a-lesson", "journals/notes-in-two-parts"])
  func `the notes of release 0.9 are exported, and can be edited`(name: String) throws {
    let released = URL(fileURLWithPath: #filePath + "/../../../Released").standardized.path
    let text = try String(contentsOfFile: "\(released)/9c0318d3/\(name).pbft", encoding: .utf8)
    try folder.write("old.pbft", text)
    var program = try folder.open("old.pbft")
    let (notes, exported) = (program.noteTexts, try folder.export(&program))
    #expect(!notes.isEmpty && notes.allSatisfy { exported.ranges(of: $0).count == 1 })
    program.type(":back note\n\" Edited.\n")
    let edited = try #require(program.noteTexts.subtracting(notes).first)
    #expect(program.noteTexts.count == notes.count)
    #expect(try folder.export(&program, as: "edited.pbft").ranges(of: edited).count == 1)
  }
}
