import Foundation
import Language
import Testing

@Suite struct `Former names of demos and topics in stored files` {
  let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  /// Runs the program in a scratch directory, so that it does not pick up the repository's `demos`
  /// folder.
  private func run(_ arguments: String, input: String = "") throws -> String {
    let result = try Program.shell(
      "cd '\(scratch.path)' && printf '\(input)' | XDG_STATE_HOME=$PWD '\(Program.path)' \(arguments)"
    )
    #expect(result.status == 0, "\(arguments): \(result.output)")
    return result.output
  }

  private func linesFromEarlierRelease(_ release: String = "93a83adb", of file: String) throws
    -> [String]
  {
    try RepositoryFiles.text(of: "Tests/Released/\(release)/\(file)").split(separator: "\n").map(
      String.init)
  }

  @Test(arguments: [
    "93a83adb", "3de9497f", "c716de72", "e3b8bcd9", "9f4c38ae", "04df91ab", "9c0318d3",
  ])
  func `a renamed demo keeps the number at the start of its name`(release: String) throws {
    let names = try linesFromEarlierRelease(release, of: "demos.txt")
    #expect(names.count > 150)
    for name in names {
      let currentName = FormerNames.currentDemo(for: name)
      #expect(
        FileManager.default.fileExists(atPath: RepositoryFiles.path("demos/\(currentName).pbft")))
      #expect(currentName.prefix { $0 != "-" } == name.prefix { $0 != "-" })
    }
  }

  @Test func `course topic names from an earlier release still refer to the same topics`() throws {
    let lines = try linesFromEarlierRelease(of: "topics.txt")
    #expect(lines.count == 31)
    for line in lines {
      let keyword = line.prefix { $0 != " " }
      let topics = try Scenario(parsing: "topic \(keyword)\nstep\n").metadata.topics
      #expect(topics.map { "\(keyword) \($0.question)" } == [line])
    }
  }

  @Test func `a lesson can refer to a renamed prerequisite lesson by the old name`() throws {
    let lesson = try RepositoryFiles.text(of: "demos/31-leader-change-compared.pbft")
      .replacing("30-leader-crash-compared", with: "30-alike")
    #expect(lesson.contains("needs 30-alike"))
    _ = try run("check \(scratch.file(lesson))")

    let scenario = try Scenario(parsing: lesson)
    #expect(scenario.metadata.prerequisites == ["30-leader-crash-compared"])
    // Journals store a hash of this text.
    #expect(scenario.text.contains("needs 30-alike\n"))
  }

  @Test func `a lecture can name a renamed lesson, but the command line cannot`() throws {
    let outputs = try ["19-amnesia", "19-lost-disk"].map {
      try run("run \(scratch.file("title \"Disks\"\npart \($0)\n", "week.pbft"))")
    }
    #expect(outputs[0] == outputs[1])
    #expect(try Program.run("run 19-amnesia").status == 2)
  }

  @Test func `a seed that is derived from a file's name stays the same across releases`() throws {
    _ = try scratch.file("lose PREPARE *>* v0 n1\n", "anna.txt")
    let report = try run(
      "grade exercises/17-force-a-null-request anna.txt --seed-from file --format json")
    #expect(report.matches(of: #/"step":(\d+)/#).map(\.output.1) == ["133", "241"])
  }

  @Test(arguments: [false, true])
  func `the list of solved exercises keeps its entries when exercises are renamed`(hasOldCopy: Bool)
    throws
  {
    if hasOldCopy {
      _ = try run("demos --copy demos")
      let folder = scratch.path + "/demos/exercises/"
      try FileManager.default.moveItem(
        atPath: folder + "02-two-two-partition.pbft", toPath: folder + "02-two-and-two.pbft")
    }
    try FileManager.default.createDirectory(
      atPath: scratch.path + "/pbftscope", withIntermediateDirectories: true)
    _ = try scratch.file(
      "solved 1\n02-two-and-two 1\n17-a-number-for-nobody 3\nmine 2\n", "pbftscope/solved")
    let output = try run(
      "17-force-a-null-request --plain", input: "\\nlose PREPARE *>* v0 n1\\nrun 20s\\n")
    #expect(output.replacing("\n", with: " ").contains("; 2 of "), "\(output)")
    #expect(
      try scratch.text(of: "pbftscope/solved")
        == "solved 1\n02-two-two-partition 1\n17-force-a-null-request 1\nmine 2\n")
  }
}
