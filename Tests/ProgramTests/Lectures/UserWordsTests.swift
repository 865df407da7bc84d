import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

@Suite(.serialized) struct `The user's words in the list of parts` {
  let folder: LectureFolder

  init() throws { folder = try LectureFolder() }

  @Test func `a question stays although the opened lecture has a part with its commands`() throws {
    try folder.write(
      "a.pbft",
      "part \"Theirs\"\nworld scheme=ideal\nrequest alice append x a\ncrash R2\ncrash R3\nplay-answer\n"
    )
    var program = try HeadlessProgram()
    _ = program.enter("crash R2", "crash R3", "outcome", "note \"Mine\"", "parts rename 1 \"x\"")
    program.type(folder.keys("open", "a.pbft"))
    #expect(program.titles == ["Theirs", "x"])
    #expect(try folder.export(&program).contains("stop \"Mine\""))
  }

  @Test func `a part that was edited after its export takes its place in that export`() throws {
    var program = try HeadlessProgram()
    program.type("cOU3cO" + folder.keys("export", "first.pbft"))
    program.type("\"Later\n" + folder.keys("open", "first.pbft"))
    #expect(program.titles == ["What if the primary R0 crashes?", "What if R3 crashes?"])
    program.type(folder.keys("open", "week9.pbft"))
    #expect(program.titles.count == 5)
    #expect(try folder.export(&program).contains("stop \"Later\""))
  }

  @Test(arguments: [("", 2), ("\"Later\n", 3)])
  func `a part that was edited in its export is listed once, unless it was also edited here`(
    keys: String, count: Int
  ) throws {
    let program = try JournalledProgram()
    program.type("cOU3cO" + folder.keys("export", "a.pbft") + keys)
    try program.stopAndResume()
    let edited = try folder.text(of: "a.pbft").replacing("crash R0", with: "crash R0  # why")
    try folder.write("a.pbft", edited.replacing("What if R3 crashes?", with: "A backup"))
    program.type(folder.keys("open", "a.pbft") + folder.keys("export", "b.pbft"))
    #expect(program.loop?.model.parts.entries.count == count)
    #expect(try folder.text(of: "b.pbft").contains(#/(?s)# why.*part "A backup"/#))
  }

  @Test func `a sentence is kept although its question is already listed`() throws {
    var program = try HeadlessProgram()
    program.type("2cO®bwhat happens if R2 crashes\nO␛O")
    #expect(program.titles == ["What if R2 crashes?", "What happens if R2 crashes?"])
  }

  @Test func `an annotated part stays when another lecture opens, and returns to its own`() throws {
    try folder.write("other.pbft", "part 3\n")
    var program = try folder.open()
    let titles = program.titles
    program.type("J↓\n \"Mine\n" + folder.keys("open", "other.pbft"))
    #expect(program.titles.dropFirst() == [titles[1]])
    program.type(folder.keys("open", "week9.pbft"))
    #expect(program.titles == titles)
    #expect(try folder.export(&program).contains("say \"Mine\""))
  }

  @Test func `a lecture that is opened again begins with the user's version of its first part`()
    throws
  {
    var program = try folder.open()
    program.type(" \"Mine\n" + folder.keys("open", "week9.pbft") + " ")
    #expect(program.screen.text.contains("Text 1. Mine"))
  }

  @Test func `an annotated lesson stays when its file has changed`() throws {
    var program = try folder.open("own.pbft")
    program.type(" \"Mine\n")
    for text in ["Once", "Twice"] {
      try folder.write("own.pbft", LectureFolder.lesson.replacing("Text 4", with: text))
      program.type(":reload\n")
    }
    #expect(program.titles.count == 2)
    #expect(try folder.export(&program).contains(#/(?s)say "Mine".*part own.pbft/#))
  }

  @Test(arguments: ["®", "U", ":back note\n"])
  func `the same note before two questions is in both`(wayBack: String) throws {
    var program = try HeadlessProgram()
    program.type("\"Ask the class\n2cO" + wayBack + ":note \"Ask the class\"\n3cO")
    let parts = try folder.export(&program).split(separator: "\n\n").dropFirst()
    #expect(parts.map { $0.ranges(of: "Ask the class").count } == [1, 1])
  }

  @Test func `changing a note leaves another with the same words alone`() throws {
    let program = try JournalledProgram()
    program.type("2cO\"Same\n®3cO\"Same\n")
    try program.stopAndResume()
    program.type(":note \"Changed\"\n" + folder.keys("export", "a.pbft"))
    #expect(
      try folder.text(of: "a.pbft").matches(of: #/Same|Changed/#).map(\.output) == [
        "Same", "Changed",
      ])
  }

  @Test(arguments: [
    (#"the "primary" lies"#, #"the "primary" lies"#), (#"closed""#, "closed"),
    (#""Why?" she asks"#, #""Why?" she asks"#), (#"say "no""#, #"say "no""#),
    (#"a 5" disk # or C:\new; both"#, #"a 5" disk # or C:\new; both"#),
    (#"an \"escaped\" word"#, #"an "escaped" word"#),
  ])
  func `a note is kept as it was typed`(typed: String, note: String) throws {
    var program = try HeadlessProgram()
    program.type("\"" + typed + "\n")
    #expect(program.model.history.note(at: 1) == note)
  }

  @Test(arguments: [
    (#""the "primary" lies""#, #"the "primary" lies"#), (#""a" or "b""#, #""a" or "b""#),
  ])
  func `a typed note loses only the quotation marks around it`(typed: String, note: String) throws {
    var program = try HeadlessProgram()
    _ = program.enter("note " + typed)
    #expect(program.model.history.note(at: 1) == note)
  }

  @Test(arguments: ["1cO", ":open 3\n "])
  func `a note on a deleted part puts it back into the list`(keys: String) throws {
    var program = try HeadlessProgram()
    program.type(keys + ":parts delete 1\n\"Mine\n")
    #expect(program.titles.count == 1)
    #expect(try folder.export(&program).contains("\"Mine\""))
  }

  // MARK: Comments

  static let commentedLecture = """
    # For week 9
    title "Week 9"  # or 10
    minutes 50

    # Always first
    part own.pbft

    # The hard one
    part "Crash"
    # Four are enough
    world n=4
    request alice append x a  # any request
    stop "Who notices?"
    # Not R1
    crash R0
    play-answer
    # Take questions here

    # To do: checkpoints

    """

  @Test func `a lecture is exported with its comments in their places, also after resume`() throws {
    try folder.write("a.pbft", Self.commentedLecture)
    let program = try JournalledProgram()
    program.type(folder.keys("open", "a.pbft"))
    try program.stopAndResume()
    program.type(folder.keys("export", "b.pbft"))
    #expect(try folder.text(of: "b.pbft") == Self.commentedLecture)
  }

  @Test func `comments move with their part, and stay beside its notes`() throws {
    try folder.write("own.pbft", "# In the lesson\n" + LectureFolder.lesson + "# Its end\n")
    try folder.write("a.pbft", Self.commentedLecture)
    var program = try folder.open("a.pbft")
    program.type(" \"First\nJ↓\n \"Second\n:parts move 2 1\n")
    let parts = try folder.export(&program).split(separator: "\n\n")
    #expect(parts[1].hasPrefix("# The hard one\n") && parts[1].hasSuffix("# Take questions here"))
    #expect(parts[1].contains("say \"Second\"\nstop\n# Not R1\ncrash R0"))
    #expect(parts[2].hasPrefix("# Always first\n# In the lesson\npart \"My lesson\""))
    #expect(parts[2].hasSuffix("# Its end"))
  }

  // MARK: Reloading

  @Test func `a reload keeps a note, and takes the correction of another part`() throws {
    var program = try folder.open()
    program.type("  \"Mine\n")
    try folder.write("week9.pbft", LectureFolder.lecture.replacing("comes first", with: "wins"))
    program.type(":reload\n")
    #expect(program.screen.text.contains("Text 2. Mine") && program.titles.count == 3)
    #expect(try folder.export(&program).contains(#/(?s)say "Mine".*Which request wins/#))
  }

  @Test func `a reload keeps titles, moves and deletions, which can still be undone`() throws {
    var program = try folder.open()
    let titles = program.titles
    program.type(":parts rename 1 \"Renamed\"\n:parts move 2 1\n:parts delete 3\n")
    try folder.write("week9.pbft", LectureFolder.lecture.replacing("comes first", with: "wins"))
    program.type(":reload\n")
    #expect(program.titles == [titles[1], "Renamed"])
    program.type(":parts undo\n")
    #expect(program.titles == [titles[1], "Renamed", titles[2]])
    #expect(try folder.export(&program).contains("Which request wins"))
  }

  @Test func `a reload brings the parts back if all were deleted`() throws {
    var program = try folder.open()
    program.type(":parts delete 1\n:parts delete 1\n:parts delete 1\n:reload\n")
    #expect(program.titles.count == 3)
  }

  @Test func `a part that was edited here and in the file is listed twice`() throws {
    var program = try folder.open()
    program.type("  \"Mine\n")
    try folder.write("own.pbft", LectureFolder.lesson.replacing("Text 2", with: "New"))
    program.type(":reload\n")
    #expect(program.screen.text.contains("yours is part 4") && program.place == [1, 2, 0])
    #expect(try folder.export(&program).contains("say \"Mine\""))
  }

  @Test(arguments: [false, true])
  func `a note that was deleted in the file does not come back`(reloads: Bool) throws {
    var program = try HeadlessProgram()
    program.type("cO\"Mine\n")
    let text = try folder.export(&program, as: "a.pbft")
    if reloads { program.type(folder.keys("open", "a.pbft")) }
    try folder.write("a.pbft", text.replacing("stop \"Mine\"\n", with: "stop\n"))
    program.type(reloads ? ":reload\n" : folder.keys("open", "a.pbft"))
    #expect(try folder.export(&program) == folder.text(of: "a.pbft"))
  }

  @Test(arguments: ["b7\nO", "bno commit\nO", "3cOJ↓↓↓\n"])
  func `reload on a question reads the lecture, also after resume`(question: String) throws {
    let program = try JournalledProgram()
    program.type(folder.keys("open", "week9.pbft") + "  " + question)
    try program.stopAndResume()
    try folder.write("week9.pbft", LectureFolder.lecture.replacing("Week 9", with: "Week 10"))
    program.type(":reload\n")
    let model = try #require(program.loop?.model)
    #expect(model.parts.lectureTitle == "Week 10" && model.parts.entries.count == 4)
    #expect(model.playingPartID != nil)
  }

  // MARK: Journals

  @Test func `a journal of release 0.7 keeps its edited lecture and its notes`() throws {
    let released = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
      .appendingPathComponent("../../Released/9f4c38ae/journals/edited-lecture.pbft")
    try folder.write("journal.pbft", try String(contentsOf: released, encoding: .utf8))
    try folder.write("input", "note \"New.\"\n")
    _ = try folder.run("resume journal.pbft --plain < input")
    try folder.write("input", "open pbft-in-50-minutes\nexport a.pbft\n")
    let output = try folder.run("resume journal.pbft --plain < input")
    #expect(output.contains("exported: a.pbft, 17 parts"), "\(output)")
    let text = try folder.text(of: "a.pbft")
    for words in ["part \"My title\"", "Ask for a show of hands.", "Before the crash.", "\"New.\""]
    {
      #expect(text.ranges(of: words).count == 1, "\(words)")
    }
    #expect(!text.contains("Not answered yet."))
  }

  @Test func `the notice that autosave works again does not end a note that is being typed`() throws
  {
    let program = try JournalledProgram()
    try program.withUnwritableJournals { program.type("3c\"Half") }
    program.loop?.autosaveBeforeExit()
    program.type(" and half\n")
    #expect(try program.savedNotes() == ["Half and half"])
  }

  @Test func `a session that was left unwritten is written before autosave is said to work`() throws
  {
    let program = try JournalledProgram()
    try program.withUnwritableJournals {
      program.type("3c®2c®")
      #expect(program.loop?.unwrittenJournals.count == 2)
    }
    for _ in 0..<500 where program.loop?.autosaveProblem != nil {
      let notice = program.loop?.model.notice?.text ?? ""
      #expect(!notice.contains("works again"))
      // A failed write is tried again after a second.
      Thread.sleep(forTimeInterval: 0.02)
      program.loop?.writeJournal()
    }
    #expect(program.loop?.model.notice?.text == "autosave works again, and no steps were lost")
    let crashes = try program.folder.journals.map {
      let history = try SessionFile.loadOrExit($0.path).history
      return history.recordedCommands(upTo: history.end).dropFirst().map(\.command.text)
    }
    #expect(crashes == [[], ["crash R2"], ["crash R3"]])
  }
}
