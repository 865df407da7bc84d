import Foundation
import Testing

@testable import pbftscope

@Suite(.serialized) struct `Lectures on the command line` {
  let folder: LectureFolder

  init() throws { folder = try LectureFolder() }

  @Test(arguments: [
    ("check week9.pbft", "3 parts, 9 stops, 0 questions: no problems"),
    ("check pbft-in-50-minutes", "no problems"),
    ("outline week9.pbft", "## Part 3: Only R2 has prepared A"),
    ("outline week9.pbft --html", "<li>Outcome: alice"),
    ("notes week9.pbft --once", "Week 9. Part 1 of 3: My lesson"),
    ("run week9.pbft --plain", "# Outcome: bob gets a result for B"),
    ("shot week9.pbft --part 2 --stop 1", "Which request"),
    ("shot week9.pbft --part 3", "A keeps seq 1"),
    ("shot week9.pbft --keys space", "Part 2 of 3"),
    ("week9.pbft --plain < /dev/null", "Part 1 of 3"),
    ("export week9.pbft --format html", "<title>Week 9</title>"),
  ])
  func `the subcommands accept a lecture`(arguments: String, text: String) throws {
    let output = try folder.run(arguments)
    #expect(output.range(of: text) != nil && output.suffix(10).contains("exit 0"))
  }

  @Test func `the notes follow the lecture to its next part`() throws {
    try folder.write("input", "parts play 2\n\n\n")
    _ = try folder.run("week9.pbft --plain < input")
    for arguments in ["notes --once", "notes week9.pbft --once"] {
      let notes = try folder.run(arguments)
      #expect(notes.contains("Part 2 of 3") && notes.contains("next part: Only R2 has prepared A"))
    }
  }

  @Test(arguments: [
    ("part own\npart nothing", "", "a.pbft: line 2: there is no lesson \"nothing\""),
    (
      "part own\n\npart b", "step\ncrsh R0",
      "a.pbft: line 3: b.pbft: line 2, column 1: unknown command"
    ),
    (
      "part b", "part own\npart a",
      "a.pbft: line 1: b.pbft: line 2: a.pbft would be a part of itself"
    ),
    ("part own\npart \"T\"\ncrash R9", "", "a.pbft: line 3, column 7"),
    ("part own\nstep", "", "line 2, column 1: this line follows a part that names"),
    ("part \"own.pbft\"", "", "this part is empty"),
    ("step\npart own", "", "line 2, column 1: `part` belongs in a lecture"),
    ("part \"T\"\nask \"Why?\"", "", "line 2, column 1: this question is never answered"),
    (
      "part b", "world n=4\nsession 4 \"0.7\" engine 5\n",
      "b.pbft: line 2: a saved session cannot be a part"
    ),
    ("part file \"/dev/zero\"", "", "is not a regular file"),
    ("part /no/such/lesson.pbft", "", "there is no file \"/no/such/lesson.pbft\""),
    (
      "part my lesson.pbft", "",
      "line 1, column 9: a file name with spaces or punctuation needs quotation marks"
    ),
    (
      "part b\npart b", String(repeating: "part \"T\"\nstop\n", count: 501),
      "line 2, column 1: the lecture has more than 1,000 parts"
    ),
  ])
  func `a bad part is reported before anything plays`(lecture: String, other: String, error: String)
    throws
  {
    try folder.write("a.pbft", lecture)
    try folder.write("b.pbft", other)
    let output = try folder.run("run a.pbft")
    #expect(
      output.contains(error) && output.contains("exit 2") && !output.contains("expectations held"),
      "\(output)")
  }

  @Test func `a part may be named with backslashes, or by an absolute path`() throws {
    try FileManager.default.createDirectory(
      atPath: folder.path + "/sub", withIntermediateDirectories: true)
    try folder.write("sub/b.pbft", LectureFolder.lesson)
    try folder.write("a.pbft", "part sub\\b.pbft\npart \(folder.path)/own.pbft\n")
    #expect(try folder.open("a.pbft").titles == ["My lesson", "My lesson"])
  }

  @Test(arguments: ["own.pbft", "week9.pbft"])
  func `the notes are those of a file that has only been opened`(file: String) throws {
    _ = try folder.run("3-delayed-link --plain < /dev/null")
    _ = try folder.run("\(file) --plain < /dev/null")
    #expect(try folder.run("notes --once").contains("My lesson\nbefore stop 1"))
  }

  @Test func `the notes read a journal again only after it has changed`() throws {
    _ = try folder.run("own.pbft --plain < /dev/null")
    let state = try #require(StateFolder(["XDG_STATE_HOME": folder.path]))
    var watcher = FileWatcher()
    let changes = [true, false].map { _ in watcher.hasChanged(state.allPaths) }
    #expect(changes == [true, false])
    try folder.write("input", "\n")
    _ = try folder.run("resume --plain < input")
    let hasChanged = watcher.hasChanged(state.allPaths)
    #expect(hasChanged)
  }

  @Test func `check names the file and the line of a part that fails`() throws {
    try folder.write("own.pbft", "request alice get x\nexpect view 3\nstop")
    #expect(try folder.run("check week9.pbft").contains(#/(?s)^own.pbft:2:1: .*exit 1/#))
  }

  @Test func `grade follows no part`() throws {
    try folder.write("task.pbft", "task \"Crash R3.\"\ngoal R3 crashed\nsolution crash R3\n")
    try folder.write("right.pbft", "crash R3\n")
    try folder.write("borrowed.pbft", "part right.pbft\n")
    try folder.write("a.pbft", "part task.pbft\n")
    #expect(try folder.run("grade task.pbft right.pbft").contains(#/1 ?(/|of) ?1/#))
    #expect(try folder.run("grade task.pbft borrowed.pbft").contains(#/0 ?(/|of) ?1/#))
    #expect(try folder.run("grade a.pbft right.pbft").contains("this is a lecture"))
  }

  @Test func `titles stay text`() throws {
    let title = #""</script><b>x\n\u{1b}[2J# part 1""#
    try folder.write("a.pbft", "title \(title)\npart own \(title)\npart own\n")
    for arguments in ["export a.pbft --format html", "outline a.pbft --html", "outline a.pbft"] {
      let output = try folder.run(arguments)
      #expect(
        output.range(of: "<b>x") == nil && output.suffix(10).contains("exit 0"), "\(arguments)")
    }
    for arguments in [
      "run a.pbft", "shot a.pbft --keys J", "notes a.pbft --once", "a.pbft --plain < /dev/null",
    ] {
      let output = try folder.run(arguments)
      #expect(output.contains("<b>x") && !output.contains("\u{1b}"), "\(arguments)")
    }
    _ = try folder.run("export a.pbft -o b.pbft")
    #expect(try folder.open("b.pbft").titles == folder.open("a.pbft").titles)
  }
}
