import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

@Suite struct `Work stays where it was left` {
  let folder: LectureFolder
  let program: JournalledProgram

  init() throws {
    folder = try LectureFolder()
    program = try JournalledProgram()
  }

  private var screen: String {
    program.loop.map { draw($0.model, HeadlessProgram.size).text } ?? ""
  }
  private var notice: String { program.loop?.model.notice?.text ?? "" }

  private func pressControlS() {
    let effect = program.loop?.model.update(.key(.control("s"))) ?? UpdateEffect.none
    program.loop?.perform(effect)
  }

  private func savedFiles() throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: folder.path).filter { $0.hasPrefix("mine") }
  }

  @Test func `saving again saves to the same file, also after resume`() throws {
    program.type(":open exercises/2\n " + folder.keys("save", "mine.pbft") + ":heal\n")
    pressControlS()
    program.type("\n")
    #expect(try savedFiles() == ["mine.pbft"])
    #expect(try folder.run("grade exercises/2 mine.pbft").contains("5 of 5"))
    try program.resume()
    program.type("\"Later\n")
    pressControlS()
    program.type("\n")
    #expect(try savedFiles() == ["mine.pbft"] && folder.text(of: "mine.pbft").contains("Later"))
  }

  @Test func `a resumed file is flushed with its list of parts`() throws {
    program.type("c" + folder.keys("save", "mine.pbft"))
    try program.resume("\(folder.path)/mine.pbft")
    program.type("O:parts rename 1 \"My title\"\n")
    pressControlS()
    program.type("\n")
    #expect(notice.hasPrefix("saved: ") && !notice.contains("part"))
    #expect(try savedFiles() == ["mine.pbft"])
    #expect(try folder.open("mine.pbft").titles == ["My title"])
  }

  @Test func `a file with a list is copied aside only if saving would lose its words`() throws {
    program.type("c" + folder.keys("save", "mine.pbft"))
    try program.resume("\(folder.path)/mine.pbft")
    program.type("O:parts rename 1 \"My title\"\n")
    try program.resume()
    try folder.write("input", "request bob get x\nsave mine.pbft\n")
    #expect(try folder.run("mine.pbft --plain < input").contains("saved: "))
    #expect(try savedFiles() == ["mine.pbft"])
    try folder.write("input", "parts rename 1 \"Another\"\nsave mine.pbft\n")
    _ = try folder.run("mine.pbft --plain < input")
    #expect(try folder.text(of: "mine.pbft.~1~").contains("My title"))
  }

  @Test func `resuming a journal names the saved file if that has later work`() throws {
    program.type("c" + folder.keys("save", "mine.pbft"))
    try program.resume()
    #expect(!notice.contains("mine.pbft"))
    try program.resume("\(folder.path)/mine.pbft")
    program.type("\"Later\n")
    try program.resume()
    #expect(notice.contains("mine.pbft has changed since"))
  }

  @Test func `an automatic journal is never offered`() throws {
    program.type("c")
    try program.resume(try #require(program.folder.journals.first).path)
    #expect(program.loop?.nameToOffer.wholeMatch(of: #/session(-\d+)?\.pbft/#) != nil)
  }

  @Test(arguments: [("cO®", false), ("cO\"Mine\n®", true)])
  func `only someone with notes or edits reads about parts`(keys: String, isTold: Bool) {
    program.type(keys + folder.keys("save", "mine.pbft"))
    #expect(notice.hasPrefix("saved: ") && notice.contains("part") == isTold)
    #expect((program.loop?.messageAtExit?.contains("part") ?? false) == isTold)
  }

  @Test func `while autosave fails, the header says so and quitting offers to save`() throws {
    try program.withUnwritableJournals {
      program.type("\"Mine\nlll")
      #expect(screen.prefix { $0 != "\n" }.contains("no autosave"))
      #expect(program.loop?.offerToSaveBeforeQuitting() == true)
      #expect(screen.contains("not autosaved") && screen.contains("save \"session"))
      #expect(program.loop?.messageAtExit?.contains("Mine") == true)
      program.type("␛" + folder.keys("save", "mine.pbft"))
      #expect(program.loop?.offerToSaveBeforeQuitting() == false)
      #expect(program.loop?.hasUnsavedWords == false)
    }
    program.loop?.writeJournal(isLast: true)
    #expect(!screen.contains("no autosave"))
    #expect(try folder.open("mine.pbft").noteTexts == ["Mine"])
  }

  @Test func `notes that no file has end the program with an error, and are printed`() throws {
    try folder.write("pbftscope", "a file in place of the folder")
    try folder.write("input", "note \"Mine\"\nquit\n")
    let output = try folder.run("--plain < input")
    #expect(output.contains("These words are in no file") && output.contains("- Mine\nexit 2"))
  }

  @Test func `stopping the work discards a command that was typed, but not a note`() throws {
    var program = try HeadlessProgram()
    program.type(":load 100ms\n")
    program.model.workQueue.runsWorkInSlices = true
    program.type(":run 12s\n:crash R1\n\"Mine\n:crash R2\n␛")
    while let input = program.model.takeTypedInput() { _ = program.model.update(input) }
    #expect(program.noteTexts == ["Mine"] && program.commands.last == "load 100ms")
  }

  @Test(arguments: [1, 9, 100])
  func `text that is typed during long work never acts as keys`(countDuringWork: Int) throws {
    var program = try HeadlessProgram()
    program.type(":load 100ms\n")
    program.model.workQueue.runsWorkInSlices = true
    program.type(":run 12s\n")
    let keys = "\"crash and cut cleanly\n".map(HeadlessProgram.key)
    for key in keys.prefix(countDuringWork) {
      try #require(program.model.workQueue.currentWork != nil)
      program.press(key)
    }
    while program.model.isWorking {
      _ = program.model.continueWork(until: .seconds(1)) { .seconds(0) }
    }
    while let input = program.model.takeTypedInput() { _ = program.model.update(input) }
    for key in keys.dropFirst(countDuringWork) { program.press(key) }
    #expect(program.noteTexts == ["crash and cut cleanly"] && program.commands.last == "load 100ms")
  }
}
