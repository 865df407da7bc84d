import Foundation
import GoldenSupport
import Language
import Scenarios
import Simulation
import Teaching
import Testing
import TmuxSupport

@Suite struct `The course of lessons and exercises` {
  private static func scenarioPaths(in folder: String) throws -> [String] {
    try RepositoryFiles.entryNames(in: folder).filter { $0.hasSuffix(".pbft") }.map {
      "\(folder)/\($0)"
    }
  }

  /// Returns the lessons, sorted by the number that starts each name.
  private static func lessons() throws -> [(name: String, scenario: Scenario)] {
    try scenarioPaths(in: "demos").map { path in
      (String(path.dropFirst(6).dropLast(5)), try DemoCache.scenario(path))
    }.sorted { lessonNumber($0.name) < lessonNumber($1.name) }
  }

  private static func lessonNumber(_ name: String) -> Int { Int(name.prefix { $0.isNumber }) ?? 0 }

  @Test func `each lesson has an audience, duration, paper section, topic and two questions`()
    throws
  {
    let lessons = try Self.lessons()
    #expect(
      lessons.map { Self.lessonNumber($0.name) } == Array(lessons.indices) && lessons.count >= 21)
    for (name, scenario) in lessons {
      let metadata = scenario.metadata
      #expect(
        metadata.audience != nil && metadata.minutes != nil && !metadata.sections.isEmpty, "\(name)"
      )
      #expect(!metadata.topics.isEmpty && scenario.questions.count >= 2, "\(name)")
      for prerequisite in metadata.prerequisites {
        let index = lessons.firstIndex { $0.name == prerequisite }
        #expect(
          index.map { $0 < Self.lessonNumber(name) } == true, "\(name) needs \(prerequisite)")
      }
    }
  }

  @Test
  func `every course topic has a lesson, an exercise or a quiz question`()
    throws
  {
    let exercises = try Self.scenarioPaths(in: "demos/exercises").map {
      try DemoCache.scenario($0)
    }
    let scenarios = try Self.lessons().map(\.scenario) + exercises
    for topic in CourseTopic.allCases {
      #expect(
        scenarios.contains { $0.metadata.topics.contains(topic) }
          || QuizKind.allCases.contains { $0.topic == topic }, "\(topic)")
    }
  }

  @Test func `the "outline" command lists every lesson and every topic`() throws {
    let parts = try Program.run("outline").output.split(separator: "\n## Index of topics\n")
    #expect(parts.count == 2 && CourseTopic.allCases.allSatisfy { parts[1].contains($0.question) })
    for (name, _) in try Self.lessons() { #expect(parts[0].contains("`\(name)`"), "\(name)") }
  }

  @Test func `the README of the demos lists the lessons in their order`() throws {
    let rows = try Self.lessons().map { name, scenario in
      let title = try #require(scenario.title)
      let minutes = try #require(scenario.metadata.minutes)
      return "| [\(name)](\(name).pbft) | \(title) | \(minutes) |\n"
    }
    try expectGolden(
      """
      <!-- Generated from the lessons by: UPDATE_GOLDEN=1 make test -->
      # Demos

      These files are built into the program. `pbftscope 2` opens lesson 2, and `pbftscope demos` lists all files by topic.
      [exercises](exercises) has tasks to solve, and [rules](rules) shows what goes wrong without each protocol rule.
      [Lessons, lectures and exports](../Sources/Manual/Lessons-and-lectures.md) explains how to present and write lessons.

      | Lesson | Subject | Minutes |
      |---|---|---|
      \(rows.joined())
      """, at: "demos/README.md")
  }

  @Test func `the "check" command accepts every lesson and exercise`() throws {
    let result = try Program.run("check demos/*.pbft demos/exercises/*.pbft")
    #expect(result.status == 0 && !result.output.contains("warning"), "\(result.output)")
    #expect(result.output.split(separator: "\n").count >= 45)
  }

  @Test
  func `each exercise gives full marks for its model solution and none for doing nothing`()
    throws
  {
    let paths = try Self.scenarioPaths(in: "demos/exercises")
    #expect(paths.count >= 20)
    for path in paths {
      let exercise = try Exercise(DemoCache.scenario(path))
      func grade(_ text: String) -> Grade {
        exercise.grade(Submission(path, parsing: text, in: exercise.history.world))
      }
      #expect(exercise.goalsReachedByWaiting.isEmpty, "\(path)")
      for waitingCommands in ["", "run 2s\nstep 3", "run 30s", "run 700s"] {
        #expect(grade(waitingCommands).points == 0, "\(path) gives points for `\(waitingCommands)`")
      }
      let solutionGrade = grade(exercise.assignment.solution.map(\.text).joined(separator: "\n"))
      #expect(
        solutionGrade.hasFullMarks && solutionGrade.submissionError == nil,
        "\(path): \(solutionGrade)")
      #expect(!exercise.assignment.hints.isEmpty, "\(path)")
    }
  }

  @Test(arguments: [
    ("05-silent-primary", "fire R1 idle"), ("12-early-view-change", "fire R1 idle"),
    ("16-held-messages", "release COMMIT R0>R1"), ("22-different-views", "fire R1 idle"),
  ])
  func `a submission earns no points merely by letting a long time pass before it acts`(
    name: String, command: String
  ) throws {
    let exercise = try Exercise(
      Scenario(parsing: RepositoryFiles.text(of: "demos/exercises/\(name).pbft")))
    let grade = exercise.grade(
      Submission(name, parsing: "run 700s\n\(command)", in: exercise.history.world))
    #expect(grade.commandCount == 1 && grade.points == 0)
  }
}

@Suite struct `Quiz and grades on the command line` {
  @Test func `a quiz reads answers from a pipe and is reproducible from its seed`() throws {
    let firstRun = try Program.shell(
      "yes 1 | head -5 | '\(builtProgramPath("pbftscope"))' quiz --count 5 --seed 3")
    #expect(firstRun.status == 0 && firstRun.output.contains("5 of 5: "))
    #expect(firstRun.output.contains(#/\d of 5 right/#))
    let secondRun = try Program.shell(
      "yes 1 | head -5 | '\(builtProgramPath("pbftscope"))' quiz --count 5 --seed 3")
    #expect(secondRun.output == firstRun.output)
  }

  @Test(arguments: [
    ("quiz --kind sideways", "there is no such kind"), ("quiz --count 0", "1 to 1000"),
    ("quiz --export qti", "--output FOLDER"),
    ("quiz demos/rules/committed.pbft", "a rule is disabled"),
    ("grade exercises/2 x", "there is no such file"),
    ("grade demos/1-normal-case.pbft README.md", "no task"),
    ("outline --html", "expected a lesson"),
  ])
  func `the quiz, grade and outline commands explain invalid arguments and exit with code 2`(
    arguments: String, expectedText: String
  ) throws {
    let result = try Program.run(arguments)
    #expect(result.status == 2 && result.output.contains(expectedText), "\(result.output)")
  }

  @Test func `grading a folder produces one report per submission, even if file names are similar`()
    throws
  {
    let scratch = try ScratchDirectory()
    let folder = "'\(scratch.path)/all'"
    let fileCreationResult = try Program.shell(
      """
      mkdir -p \(folder)/ && cd \(folder) && echo heal > anna.txt && echo heal > anna.md && \
      ln -s anna.txt bob.txt && printf 'heal\\n' > "$(printf 'x\\nok 9')" && mkdir carol && echo heal > carol/answer.txt
      """)
    #expect(fileCreationResult.status == 0, "\(fileCreationResult.output)")
    let gradeCommand = "grade exercises/02-two-two-partition \(folder)"
    let report = try Program.run(gradeCommand).output
    #expect(report.contains("4 of 4 submissions reached every goal") && !report.contains("\nok 9"))
    let gradescopeResult = try Program.run(
      "\(gradeCommand) --format gradescope -o '\(scratch.path)/out'")
    #expect(gradescopeResult.status == 0, "\(gradescopeResult.output)")
    let reports = try FileManager.default.contentsOfDirectory(atPath: "\(scratch.path)/out")
    #expect(reports.count == 4 && reports.contains("carol-answer.json"), "\(reports)")
  }

  @Test(.enabled(if: HostSystem.allowsAnyFileName, "needs a file system that allows any name"))
  func `grading a folder reports a file name that is not UTF-8`() throws {
    let scratch = try ScratchDirectory()
    try scratch.createFiles([
      "all/anna.txt": "heal\n", "all/anna.md": "heal\n", "all/bob.txt": "heal\n",
      "all/x\nok 9": "heal\n", "all/carol/answer.txt": "heal\n",
    ])
    #expect(
      try Program.shell("cd '\(scratch.path)/all' && : > \"$(printf 'M\\374.txt')\"").status == 0)
    let report = try scratch.run("grade exercises/02-two-two-partition all").output
    #expect(report.contains("a name that is not UTF-8"), "\(report)")
  }

  /// Returns a folder with a right, a wrong and a cheating submission.
  private func mixedSubmissions() throws -> ScratchDirectory {
    let scratch = try ScratchDirectory()
    for (name, text) in [
      ("right", "heal\n"), ("wrong", "heal R0<>R1\n"), ("cheat", "rule quorum off\n"),
    ] {
      try text.write(toFile: "\(scratch.path)/\(name).txt", atomically: true, encoding: .utf8)
    }
    return scratch
  }

  @Test(.enabled(if: HostSystem.hasCommand("prove"), "needs prove, the TAP parser of Perl"))
  func `a standard parser accepts the grading report in the TAP format`() throws {
    let result = try mixedSubmissions().run(
      "grade exercises/02-two-two-partition \"$PWD\" --format tap > all.tap; prove -e cat all.tap")
    #expect(
      result.output.contains("Failed") && !result.output.contains("Parse errors"),
      "\(result.output)")
  }

  @Test func `a standard parser accepts the grading reports in the JSON and CTRF formats`() throws {
    let scratch = try mixedSubmissions()
    let gradeCommand = "grade demos/exercises/02-two-two-partition.pbft \(scratch.path)"
    #expect(try Program.run(gradeCommand).status == 1)
    #expect(try Program.run("\(gradeCommand)/right.txt").status == 0)
    #expect(try Program.run("\(gradeCommand)/wrong.txt --format exercism").status == 0)
    for format in ["json", "ctrf"] {
      let text = try Program.run("\(gradeCommand) --format \(format) 2>/dev/null").output
      let parsedReport = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
      #expect(parsedReport?[format == "ctrf" ? "results" : "grades"] != nil)
    }
  }
}
