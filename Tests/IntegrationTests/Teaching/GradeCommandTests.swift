import Foundation
import Testing
import TmuxSupport

@Suite struct `Grading the submissions of a class of students` {
  private let scratch: ScratchDirectory
  private static let exercise = "exercises/02-two-two-partition"

  init() throws { scratch = try ScratchDirectory() }

  /// Grades the submissions and returns `student,points` for each row of the CSV report.
  private func pointsPerStudent(_ arguments: String) throws -> [String] {
    let csv = try scratch.run("grade \(Self.exercise) \(arguments) --format csv 2>notes").output
    return csv.components(separatedBy: "\r\n").dropFirst().dropLast().map {
      $0.split(separator: ",").prefix(2).joined(separator: ",")
    }
  }

  /// Returns the score in each Gradescope result file in a folder, keyed by file name.
  private func scores(in folder: String) throws -> [String: Int] {
    let names = try FileManager.default.contentsOfDirectory(atPath: "\(scratch.path)/\(folder)")
    return Dictionary(uniqueKeysWithValues: try names.map { ($0, try score("\(folder)/\($0)")) })
  }

  private func score(_ file: String) throws -> Int {
    let json = try JSONSerialization.jsonObject(with: Data(scratch.text(of: file).utf8))
    return try #require((json as? [String: Any])?["score"] as? Int)
  }

  @Test func `each student gets a separate result file, even with similar or very long names`()
    throws
  {
    let longName = String(repeating: "x", count: 250)
    try scratch.createFiles([
      "all/anna.meier.txt": "heal", "all/anna.schmidt.txt": "crash R0", "all/anna-2.txt": "heal",
      "all/eva/maria-answer.txt": "crash R0", "all/eva-maria/answer.txt": "heal",
      "all/\(longName)1.txt": "heal", "all/\(longName)2.txt": "crash R0",
      "nested-in.txt": String(repeating: "in pbft ", count: 6_000) + "heal\n",
    ])
    let result = try scratch.run(
      "grade \(Self.exercise) nested-in.txt all --format gradescope -o out")
    #expect(result.status == 1, "\(result.output)")
    #expect(
      try scores(in: "out") == [
        "anna.meier.json": 5, "anna.schmidt.json": 0, "anna-2.json": 5, "nested-in.json": 0,
        "eva.json": 0, "eva-maria.json": 5, "\(longName.prefix(240)).json": 5,
        "\(longName.prefix(240))-2.json": 0,
      ])
  }

  @Test func `grading understands the file names of a Canvas download`() throws {
    try scratch.createFiles([
      "all/meieranna_101_901_about.pdf": "%PDF-1.7", "all/meieranna_101_902_answer.txt": "heal",
      "all/libo_LATE_102_903_a.txt": "crash R0", "all/libo_LATE_102_904_b.txt": "heal",
      "all/libo_103_905_answer.docx": "PK\u{3}\u{4}..", "all/roeeva_104_text.html": "<p>heal</p>",
      "all/week_10_2024_anna.txt": "heal", "all/week_10_2024_bob.txt": "heal",
      "all/.DS_Store": "\0", "all/__MACOSX/x.txt": "heal", "all/index.html": "<html>",
    ])
    #expect(
      try pointsPerStudent("all") == [
        "libo_103,0", "libo_102,0", "meieranna_101,5", "roeeva_104,5", "week_10_2024_anna,5",
        "week_10_2024_bob,5",
      ])
    let standardError = try scratch.text(of: "notes")
    for ignoredFile in ["about.pdf", "904_b.txt", ".DS_Store", "__MACOSX", "index.html"] {
      #expect(standardError.contains("\(ignoredFile): not graded"), "\(standardError)")
    }
  }

  @Test(arguments: ["all", "all/course", "all/course/*"])
  func `grading understands the folder layout of a Moodle download`(argument: String) throws {
    try scratch.createFiles([
      "all/course/Anna Meier_11_assignsubmission_file_/README.md": "Run it with pbftscope.",
      "all/course/Anna Meier_11_assignsubmission_file_/work/answer.txt": "heal",
      "all/course/Anna Meier_11_assignsubmission_onlinetext_/onlinetext.html": "<p>Hi</p>",
      "all/course/Bo Li_12_assignsubmission_file_/": "",
      "all/course/Eva Roe_13_assignsubmission_file_/answer.zip": "PK\u{3}\u{4}..",
    ])
    #expect(try pointsPerStudent(argument) == ["Anna Meier_11,5", "Bo Li_12,0", "Eva Roe_13,0"])
  }

  @Test(
    .enabled(if: HostSystem.allowsAnyFileName, "needs a file system that allows any name"),
    arguments: ["all", "all/*"])
  func `grading copes with odd file names, broken links and named pipes`(argument: String) throws {
    try scratch.createFiles([
      "all/Anna.txt": "heal", "all/anna.txt": "", "all/anna.pdf": "%PDF-1.7",
    ])
    let setupResult = try Program.shell(
      "cd '\(scratch.path)/all' && echo heal > \"$(printf 'M\\374ller.txt')\" && mkfifo pipe && ln -s gone link"
    )
    #expect(setupResult.status == 0)
    #expect(try pointsPerStudent(argument).sorted() == ["Anna,5", "Müller,5", "anna,0"])
  }

  @Test(arguments: [
    "upload -o results.json", "upload/* -o results.json", "upload > results.json",
  ])
  func `grading writes a single Gradescope result for a student who submits several files`(
    arguments: String
  )
    throws
  {
    try scratch.createFiles([
      "upload/README.md": "Hello", "upload/about.txt": "Me", "upload/answer.txt": "heal",
    ])
    let result = try scratch.run("grade \(Self.exercise) --format gradescope \(arguments)")
    #expect(result.status == 0, "\(result.output)")
    #expect(try score("results.json") == 5)
  }

  @Test func `grading can derive each student's random seed from the submission's file name`()
    throws
  {
    try scratch.createFiles([
      "all/anna.txt": "heal", "all/anna.meier.txt": "heal", "all/bob/answer.txt": "heal",
    ])
    let classReport = try scratch.run("grade \(Self.exercise) all --seed-from file").output
    for (file, name) in [
      ("anna", "anna"), ("anna.meier", "anna.meier"), ("bob/answer", "bob-answer"),
    ] {
      let report = try scratch.run("grade \(Self.exercise) all/\(file).txt --seed-from \(name)")
        .output
      #expect(
        classReport.contains(report[..<(try #require(report.range(of: "exercise: "))).lowerBound]))
    }
  }

  @Test func `grading rejects a submission that tries to disable the quorum check`()
    throws
  {
    // The grader must reject `rule quorum off` even after the prefix `in pbft`, which limits a
    // command to one protocol.
    try scratch.createFiles(["rule-by-in.txt": "in pbft rule quorum off\n"])
    let output = try scratch.run("grade exercises/19-stuck-at-high-watermark rule-by-in.txt").output
    #expect(output.contains("0 of 4") && output.contains("rules cannot be changed here"))
  }

  @Test func `a correct solution saved by an earlier release still gets full marks`() throws {
    let session = "Tests/Released/07f9d94/sessions/exercise-two-and-two.pbft"
    #expect(try Program.run("grade \(Self.exercise) \(session)").output.contains("5 of 5"))
    let output = try Program.run("--plain \(session) < /dev/null").output
    #expect(
      output.contains("1 of \(try RepositoryFiles.exercises().count) exercises solved"), "\(output)"
    )
  }

  @Test func `both a saved session and an autosave file can be graded`() throws {
    try scratch.createFiles(["typed": "continue\ncrash R0\nback\nheal\nsave \"anna.pbft\"\n"])
    let sessionResult = try Program.shell(
      "cd '\(scratch.path)' && XDG_STATE_HOME=\"$PWD\" '\(Program.path)' --plain \(Self.exercise) < typed"
    )
    #expect(sessionResult.status == 0)
    let results = try pointsPerStudent("anna.pbft pbftscope/*.pbft")
    #expect(results.count == 2 && results.allSatisfy { $0.hasSuffix(",5") }, "\(results)")
  }

  @Test func `the check command warns about an exercise that awards points for doing nothing`()
    throws
  {
    try scratch.createFiles([
      "wait.pbft": "request alice get x\ntask \"Wait.\"\ngoal R1 prepared 1\n"
    ])
    let result = try scratch.run("check wait.pbft")
    #expect(result.status == 0)
    #expect(result.output.contains("wait.pbft:3:1: warning: a student who only waits"))
  }
}
