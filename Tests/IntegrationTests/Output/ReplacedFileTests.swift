import Foundation
import Testing

@Suite struct `Writing a file destroys nothing of the user's` {
  struct Writer: Sendable, CustomTestStringConvertible {
    /// What happens to a file of the user's.
    enum Effect {
      case backup
      /// The program refuses, or writes under another name.
      case none
    }

    /// The source file that opens the output.
    let source: String
    let arguments: String
    var input: String = ""
    let output: String
    var onUsersFile: Effect = .backup
    var onExport: Effect = .backup

    var testDescription: String { "\(arguments) \(input)" }
  }

  static let writers: [Writer] = [
    Writer(source: "ExportCommand", arguments: "export 1 --to 9 -o o.md", output: "o.md"),
    Writer(
      source: "ExportCommand", arguments: "export 1 -o o.pbft", output: "o.pbft", onUsersFile: .none
    ),
    Writer(
      source: "ExportCommand+Handout", arguments: "export exercises/2 --format handout -o o.pbft",
      output: "o.pbft", onUsersFile: .none),
    Writer(source: "Shot", arguments: "shot 1 -o o.svg", output: "o.svg"),
    Writer(source: "RunCommand", arguments: "run 1 --trace o.jsonl", output: "o.jsonl"),
    Writer(
      source: "QuizCommand", arguments: "quiz --count 1 --export gift -o o.gift", output: "o.gift"),
    Writer(
      source: "QuizCommand", arguments: "quiz --count 1 --export qti -o o.zip", output: "o.zip"),
    Writer(
      source: "GradeCommand", arguments: "grade exercises/2 a.txt --format csv -o o.csv",
      output: "o.csv"),
    Writer(
      source: "GradeCommand", arguments: "grade exercises/2 a.txt --format gradescope -o ./",
      output: "a.json"),
    Writer(
      source: "SearchSubcommand",
      arguments: "search --without committed --goal 'R1 executed 1' -o o.pbft", output: "o.pbft"),
    Writer(
      source: "EventLoop+Export", arguments: "--plain", input: "step 9\nexport o.md",
      output: "o.md", onUsersFile: .none),
    Writer(
      source: "SessionFile", arguments: "--plain", input: "save o.pbft", output: "o.pbft",
      onUsersFile: .none, onExport: .none),
    Writer(
      source: "ScreenshotFile", arguments: "--plain", input: "picture",
      output: "pbftscope-main-1-cluster.svg",
      onUsersFile: .none, onExport: .none),
    Writer(
      source: "Soak", arguments: "soak --seconds 60 --without committed", output: "soak-1.pbft",
      onUsersFile: .none, onExport: .none),
    Writer(
      source: "DemosCommand", arguments: "demos --copy .", output: "1-normal-case.pbft",
      onUsersFile: .none, onExport: .none),
    Writer(
      source: "SolvedExercisesFile", arguments: "exercises/2 --plain", input: "\nheal\noutcome",
      output: "pbftscope/solved", onUsersFile: .none, onExport: .none),
  ]

  /// The other files that create or replace one, and why they are not tried above.
  private static let otherSources = [
    "CourseFolder": "is slow, and is tried in Tests/Readers/test_course.py",
    "Bench+Scaling": "writes into a new temporary folder", "Bench+Session": "does the same",
    "JournalFile": "creates files only with O_EXCL, and appends",
    "StateFolder": "creates files only with O_EXCL",
    "SystemCalls": "creates files only with O_EXCL",
    "PartialFileCleanup": "creates files only with O_EXCL",
    "OutputFile": "is what the others use", "Backup": "is what the others use",
    "ProcessLauncher": "opens /dev/null", "StandardStreams": "opens /dev/null",
  ]

  @Test func `every place that writes a file is known`() throws {
    let calls = [
      "OutputFile(", "OutputFile.create", "createEmptyFile(", "O_CREAT", "O_WRONLY", "O_TRUNC",
      "fopen(", "createFile(", "write(toFile", "write(to: URL", "copyItem(", "moveItem(",
      "= rename(",
      "guard rename(", "if rename(",
    ]
    let sources = try RepositoryFiles.swiftFiles(in: "Sources/pbftscope").filter {
      try calls.contains(where: RepositoryFiles.text(of: $0).contains)
    }.map { URL(fileURLWithPath: $0).deletingPathExtension().lastPathComponent }
    #expect(Set(sources) == Set(Self.writers.map(\.source) + Self.otherSources.keys))
  }

  private static let export: String? = try? Program.run("export 2 --to 9 --format mermaid").output

  @Test(arguments: writers)
  func `neither a file of the user's nor an edited export is lost`(writer: Writer) throws {
    let export = try #require(Self.export)
    for (old, effect) in [
      ("mine\n", writer.onUsersFile), (export + "  %% mine\n", writer.onExport),
      (export, writer.onExport),
    ] {
      let scratch = try ScratchDirectory()
      try scratch.createFiles(["a.txt": "heal\n", "input": writer.input + "\n", writer.output: old])
      let result = try Program.shell(
        "cd \(scratch.path) && XDG_STATE_HOME=\(scratch.path) '\(Program.path)' \(writer.arguments) < input"
      )
      let backup = try? scratch.text(of: writer.output + ".~1~")
      let isReplaced = (try? scratch.text(of: writer.output)) != old
      #expect(isReplaced == (effect == .backup), "\(result.output)")
      #expect(backup == (isReplaced && old != export ? old : nil), "\(result.output)")
      #expect(result.output.contains("\(writer.output).~1~") == (backup != nil))
    }
  }

  @Test func `the newest copy has the highest number, and the same bytes need no copy`() throws {
    let scratch = try ScratchDirectory()
    try scratch.createFiles(["a.txt": "heal\n", "g.csv": "first", "g.csv.~2~": "taken"])
    let grade = "grade exercises/2 a.txt --format csv -o g.csv"
    _ = try scratch.run(grade)
    #expect(try scratch.run(grade).output == "")
    let corrected = try scratch.text(of: "g.csv").replacing("a,5,", with: "a,4,")
    try scratch.createFiles(["g.csv": corrected])
    _ = try scratch.run(grade)
    #expect(
      try (2...4).map { try scratch.text(of: "g.csv.~\($0)~") } == ["taken", "first", corrected])
  }

  @Test func `saving again keeps the earlier session`() throws {
    let scratch = try ScratchDirectory()
    try scratch.createFiles(["input": "note \"Mine\"\nsave s\nnote \"\"\nsave s\n"])
    #expect(try scratch.run("--plain < input").output.contains("the old file is now s.pbft.~1~"))
    #expect(try scratch.text(of: "s.pbft.~1~").contains("Mine"))
  }

  @Test(arguments: [
    "o.svg", "o.html", "o.mmd", "o.md", "o.puml", "o.cast", "o.svg --format animation",
  ])
  func `every format of export shows whether it was edited`(output: String) throws {
    let scratch = try ScratchDirectory()
    let name = String(output.prefix { $0 != " " })
    for last in [5, 6] { #expect(try scratch.run("export 1 --to \(last) -o \(output)") == (0, "")) }
    let edited = try scratch.text(of: name).replacing("R1", with: "R9")
    try scratch.createFiles([name: edited])
    _ = try scratch.run("export 1 --to 5 -o \(output)")
    #expect(try scratch.text(of: name + ".~1~") == edited)
  }
}
