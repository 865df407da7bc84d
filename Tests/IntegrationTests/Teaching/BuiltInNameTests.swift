import Foundation
import Testing

@Suite struct `A local file with the name of a built-in scenario` {
  private static let exercise = "02-two-two-partition"
  let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  /// Enters lines in plain mode.
  @discardableResult
  private func enter(_ lines: String..., opening file: String = "") throws -> String {
    try scratch.createFiles([".input": lines.joined(separator: "\n") + "\n"])
    return try scratch.run("\(file) --plain < .input").output
  }

  @Test(arguments: ["session", "commands", "exercise"])
  func `is graded as a student's, against the built-in exercise`(kind: String) throws {
    let file = Self.exercise + ".pbft"
    let edited = try RepositoryFiles.text(of: "demos/exercises/\(file)")
      .replacing("goal 3", with: "goal 30")
    try scratch.createFiles([".edited": edited])
    if kind == "session" {
      try enter("", "heal", "save \"\(file)\"", opening: ".edited")
    } else {
      try scratch.createFiles([file: kind == "commands" ? "heal\n" : edited])
    }
    let output = try scratch.run("grade \(Self.exercise) .").output
    #expect(output.contains(#/partition.pbft: \d of 5 points/#), "\(output)")
    #expect(output.contains("exercise: demos/exercises/\(file) (built in)"), "\(output)")
  }

  @Test func `is named if it is the lecturer's exercise`() throws {
    let file = Self.exercise + ".pbft"
    let edited = try RepositoryFiles.text(of: "demos/exercises/\(file)")
      .replacing("goal 3", with: "goal 30")
    try scratch.createFiles([file: edited, "class/a.txt": "heal\n"])
    let output = try scratch.run("grade \(Self.exercise) class").output
    #expect(output.contains("using the file \(file), not the built-in exercises/02"), "\(output)")
    #expect(output.contains("32 of 32 points") && output.contains("exercise: \(file)\n"))
    #expect(try scratch.run("grade \(file) . ").output.contains("32 of 32 points"))
  }

  @Test(arguments: ["1-normal-case", "1-normal-case.pbft", "1", "demos/1-normal-case.pbft"])
  func `never stands in for it if it is a saved session`(file: String) throws {
    try scratch.createFiles(["l.pbft": "part 1-normal-case\npart 1\n", "demos/": ""])
    let saved = try enter("crash R3", "save \"\(file)\"")
    #expect(try scratch.run("check l.pbft").status == 0)
    for name in ["1-normal-case", "1"] {
      #expect(try scratch.run("outline \(name)").output.contains("The normal case"))
      #expect(try enter("open \(name)", opening: "l.pbft").contains("(The normal case"))
    }
    let argument = try #require(saved.firstMatch(of: #/pbftscope (\S+) opens it/#)).1
    #expect(try enter("faults", opening: String(argument)).contains("R3"))
  }

  @Test func `is named wherever it stands in`() throws {
    try scratch.createFiles([
      "1-normal-case.pbft": "title \"Mine\"\nrequest alice get x\nstop \"Here\"\n",
      "l.pbft": "part 1-normal-case\n",
    ])
    let remark = "using the file 1-normal-case.pbft, not the built-in 1-normal-case"
    for arguments in ["run 1-normal-case", "check l.pbft", "export l.pbft -o l.html"] {
      #expect(try scratch.run(arguments).output.ranges(of: remark).count == 1, "\(arguments)")
    }
    for file in ["1-normal-case", "l.pbft"] {
      #expect(try enter("", opening: file).contains(remark))
    }
    #expect(try enter("open 1-normal-case", opening: "l.pbft").contains(remark + " (Mine)"))
    #expect(try !scratch.run("run 1-normal-case.pbft").output.contains("built-in"))
  }
}
