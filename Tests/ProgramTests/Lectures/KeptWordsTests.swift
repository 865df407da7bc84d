import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

@Suite(.serialized) struct `The user's words after quitting` {
  let folder: LectureFolder
  let program: JournalledProgram

  init() throws {
    folder = try LectureFolder()
    program = try JournalledProgram()
  }

  private var screen: String {
    program.loop.map { draw($0.model, HeadlessProgram.size).text } ?? ""
  }
  private var titles: [String] { program.loop?.model.parts.entries.map(\.part.title) ?? [] }

  private func restart(typing keys: String) throws {
    program.quit()
    try program.startAfresh()
    program.type(keys)
  }

  private func workUntilJournalsArePruned() throws {
    try restart(typing: String(repeating: "c®", count: StateFolder.maxJournals + 1))
    program.quit()
  }

  @Test(arguments: [
    ("cO\"Mine\n", true), ("cO:parts rename 1 \"Mine\"\n", true), ("cOU2cO:parts move 2 1\n", true),
    ("bwhat happens if R2 crashes\n", true), ("cO", false), (":open 0\n      2c", false),
  ])
  func `a journal is pruned only if it has none of them`(keys: String, isKept: Bool) throws {
    program.type(keys)
    let journal = try #require(program.folder.journals.first).path
    try workUntilJournalsArePruned()
    let line = program.folder.listingLines.first { $0.hasSuffix(journal) }
    #expect(line?.contains("has your notes or edits") == (isKept ? true : nil))
  }

  @Test func `the journals of earlier releases are kept for their notes too`() throws {
    let released = URL(fileURLWithPath: #filePath + "/../../../Released").standardized.path
    let files = [
      "4009fe6/sessions/branches-notes", "93a83adb/sessions/branches-notes",
      "9f4c38ae/journals/edited-lecture", "04df91ab/journals/annotated-lecture",
      "04df91ab/sessions/exercise-solved",
    ]
    try program.folder.create()
    let paths = files.indices.map { "\(program.folder.path)/2020-01-01-000000-\($0).pbft" }
    for (file, path) in zip(files, paths) {
      try FileManager.default.copyItem(atPath: "\(released)/\(file).pbft", toPath: path)
    }
    try workUntilJournalsArePruned()
    #expect(paths.map(FileManager.default.fileExists) == [true, true, true, true, false])
  }

  @Test(arguments: [
    ("cO", nil), ("\"Alone\n®cOU2cO\"Mine\n", "3 parts"), ("c", nil),
    (":open 1\n  ", nil), ("cO\"Mine\nEXPORT", nil), ("\"Alone\n®cOEXPORT", nil),
    ("cO\"Mine\nSAVE", nil), ("\"Alone\nSAVE", nil), ("cOSAVE\"Later\n", "1 part"),
    ("cOEXPORT\"Later\n", "1 part"), ("cO:parts rename 1 \"Mine\"\nSAVE", "1 part"),
    ("OPEN  ", nil), ("OPEN:parts delete 2\n", "the order of the parts"),
    ("OPEN:parts delete 2\nEXPORT", nil),
  ])
  func `quitting says where unsaved work is`(keys: String, work: String?) throws {
    program.type(
      keys.replacing("EXPORT", with: folder.keys("export", "a.pbft"))
        .replacing("SAVE", with: folder.keys("save", "a.pbft"))
        .replacing("OPEN", with: folder.keys("open", "week9.pbft")))
    let message = program.loop?.messageAtExit
    guard let work else { return #expect(message == nil) }
    let journal = try #require(program.folder.journals.first).path
    #expect(
      try #require(message).contains(": \(work). To continue, run\n  pbftscope resume \(journal)"))
  }

  @Test func `the program prints that message`() throws {
    try folder.write("input", "note \"Mine\"\nquit\n")
    #expect(try folder.run("--plain < input").contains("your work is in a journal: 1 part"))
  }

  @Test func `resume prefers them to a lecture that was only viewed`() throws {
    let open = folder.keys("open", "week9.pbft")
    program.type(open + "  \"Mine\n")
    try restart(typing: open + " ")
    program.quit()
    #expect(program.folder.listingLines[0].contains("has your notes or edits"))
    #expect(program.folder.listingLines.count { $0.contains("has your notes") } == 1)
    try program.resume()
    #expect(program.loop?.model.history.note(at: 3) == "Mine")
    #expect(screen.contains("resumed your last work"))
  }

  @Test func `a lecture offers its edits until they are exported`() throws {
    let open = folder.keys("open", "week9.pbft")
    program.type(open + " \"Mine\n:parts delete 2\n")
    try restart(typing: open)
    #expect(screen.contains("This file lacks your edits"))
    program.type(" ")
    #expect(screen.contains("Text 1.") && !screen.contains("Mine") && titles.count == 3)

    try restart(typing: "cO" + open + "\n ")
    #expect(screen.contains("Text 1. Mine"))
    #expect(titles == ["My lesson", "Only R2 has prepared A", "What if the primary R0 crashes?"])
    program.type(folder.keys("export", "a.pbft"))
    try restart(typing: open)
    #expect(!screen.contains("lacks your edits"))
  }

  /// Runs the program in plain mode, and returns the arguments that resume the edits that it offers.
  private func sit(_ input: String, _ arguments: String = "week9.pbft") throws -> String? {
    try folder.write("input", input)
    return try folder.run("\(arguments) --plain < input")
      .firstMatch(of: #/`pbftscope (resume \S+)` goes on/#).map { String($0.1) }
  }

  @Test func `the edits of a part that was deleted later are not offered`() throws {
    _ = try sit("\nnote \"Monday\"\n")
    #expect(try sit("parts delete 1\nexport short.pbft\n") != nil)
    #expect(try sit("") == nil)
  }

  @Test func `edits that were declined are offered after later ones are exported`() throws {
    _ = try sit("\nnote \"Monday\"\n")
    _ = try sit("\nnote \"Tuesday\"\n")
    for day in ["Tuesday", "Monday"] {
      _ = try sit("export \(day).pbft\n", #require(try sit("")))
      #expect(try folder.text(of: "\(day).pbft").contains("say \"\(day)\""))
    }
    #expect(try sit("") == nil)
  }

  @Test func `the offer has the later changes of the file`() throws {
    let open = folder.keys("open", "week9.pbft")
    program.type(open + " \"Mine\n")
    program.quit()
    try folder.write("week9.pbft", LectureFolder.lecture.replacing("comes first", with: "wins"))
    // File times are coarse.
    try FileManager.default.setAttributes(
      [.modificationDate: Date() + 1], ofItemAtPath: folder.path + "/week9.pbft")
    try restart(typing: open + "\n" + folder.keys("export", "a.pbft"))
    #expect(try folder.text(of: "a.pbft").contains(#/(?s)say "Mine".*Which request wins/#))
  }

  @Test func `a journal names files from the home folder, and plain mode offers it`() throws {
    let home = "HOME='\(folder.path)'"
    try folder.write("input", "\nnote \"Mine\"\nexport a.pbft\nnote \"Later\"\n")
    _ = try folder.run("week9.pbft --plain < input", setting: home)
    let journal = try #require(StateFolder(path: folder.path + "/pbftscope").journals.first).path
    let text = try String(contentsOfFile: journal, encoding: .utf8)
    #expect(text.contains("list exported \"~/a.pbft\"") && !text.contains(folder.path))

    let output = try folder.run("week9.pbft --plain < /dev/null", setting: home)
    #expect(output.contains("`pbftscope resume \(journal)` goes on with them"), "\(output)")
    try folder.write("input", "reload\nparts\n")
    let resumed = try folder.run("resume --plain < input", setting: home)
    #expect(resumed.contains("parts play 3 ") && !resumed.contains("parts play 4 "), "\(resumed)")
  }
}
