import Cells
import Foundation
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Teaching
import Testing

@testable import Screens
@testable import pbftscope

@Suite struct `One score for an exercise` {
  /// An exercise in plain mode, at the start of its task.
  private struct Student {
    var program: HeadlessProgram
    let scenario: Scenario
    let exercise: Exercise
    let name: String

    init(_ number: Int) throws {
      let demo = BuiltInScenario.exercises[number - 1]
      name = demo.name
      scenario = try Scenario(parsing: demo.text)
      exercise = try Exercise(scenario)
      program = try HeadlessProgram()
      program.model.display.isPlainMode = true
      _ = program.enter("open \(name)", "")
    }

    var isMarkedAsSolved: Bool {
      program.model.scenarioLibrary.solvedExercises.fewestCommands[name] != nil
    }

    func grade(_ text: String) -> Grade {
      exercise.grade(Submission("a", parsing: text, in: exercise.history.world))
    }

    var gradeOfSession: Grade { grade(SessionFile.text(of: program.model, on: scenario)) }

    /// Returns the points that `outcome` prints at the end of a branch; nil if it prints none.
    mutating func points(on branch: String) -> Int? {
      _ = program.enter("goto \(branch)")
      return program.enter("outcome").firstMatch(of: #/[Ss]olved.* (\d+) of \d+ points?/#)
        .flatMap { Int($0.1) }
    }
  }

  @Test func `the best branch counts, and saving says so`() throws {
    let folder = try LectureFolder()
    var program = try HeadlessProgram()
    program.type(":open exercises/2\n :heal\nOU")
    let notice = program.enter("save \"\(folder.path)/t\"")
    #expect(notice.contains("it scores 5 of 5 points on branch main"), "\(notice)")
    #expect(try folder.run("grade exercises/2 t").hasPrefix("t: 5 of 5 points\n  branch main\n"))
  }

  @Test func `a forbidden command is reported, and the commands before it count`() throws {
    var student = try Student(5)
    let lines = ["fire alice retry", "delay R1>R2 10ms"]
    _ = student.program.enter(lines[0])
    #expect(
      student.program.enter(lines[1]).contains(
        "5 of 5 points for the commands before `delay R1>R2 10ms`"))
    #expect(student.isMarkedAsSolved)
    #expect(
      student.program.enter("outcome").contains(
        "Solved. 5 of 5 points for the commands before `delay R1>R2 10ms`; delay is not allowed here"
      ))
    for grade in [student.gradeOfSession, student.grade(lines.joined(separator: "\n"))] {
      #expect(grade.points == 5)
      let report = GradeReport(exerciseTitle: "e", exerciseFile: "e.pbft", grades: [grade])
      for format in GradeReport.Format.allCases {
        let text = report.text(format)
        #expect(text.contains("delay is not allowed") && text.contains("e.pbft"), "\(format)")
        #expect(grade.branch == nil || text.contains("main"), "\(format)")
      }
    }
  }

  @Test func `a forbidden command after the solution is reported too`() throws {
    var student = try Student(2)
    #expect(student.program.enter("heal", "outcome", "crash R1").contains("the limit is 1"))
    let grade = student.gradeOfSession
    #expect(grade.hasFullMarks && grade.submissionError?.text.hasPrefix("`crash R1`") == true)
  }

  @Test func `saving a solution marks the exercise as solved`() throws {
    let folder = try LectureFolder()
    var student = try Student(2)
    #expect(student.program.enter("heal", "save \"\(folder.path)/t\"").contains("5 of 5 points"))
    #expect(student.isMarkedAsSolved)
  }

  @Test func `starting again keeps the mark that it is solved`() throws {
    var student = try Student(2)
    _ = student.program.enter("heal", "outcome", "reset")
    #expect(student.isMarkedAsSolved && student.program.model.history.step == 0)
  }

  @Test func `a forgotten branch does not count in a journal`() throws {
    let program = try JournalledProgram()
    program.type(":open exercises/2\n :crash R1\nU:heal\n:name good\n:goto main\n")
    let student = try Student(2)
    func points() throws -> Int {
      student.grade(try String(contentsOfFile: program.folder.journals[0].path, encoding: .utf8))
        .points
    }
    #expect(try points() == 5)
    program.type(":forget good\n")
    #expect(try points() == 0)
  }

  @Test func `two instances keep each other's solved exercises`() throws {
    let folder = StateFolder(path: try LectureFolder().path + "-state")
    defer { try? FileManager.default.removeItem(atPath: folder.path) }
    var files = [SolvedExercisesFile(in: folder), SolvedExercisesFile(in: folder)]
    var lists = [SolvedExercises(), SolvedExercises()]
    func change(_ instance: Int, _ body: (inout SolvedExercises) -> Void) -> [String: Int] {
      body(&lists[instance])
      #expect(files[instance].merge(&lists[instance], in: folder) == nil)
      return SolvedExercisesFile(in: folder).solvedExercises.fewestCommands
    }
    #expect(change(0) { $0.recordSolution("a", commands: 1) } == ["a": 1])
    #expect(change(1) { $0.recordSolution("b", commands: 2) } == ["a": 1, "b": 2])
    #expect(change(0) { $0.recordSolution("b", commands: 3) } == ["a": 1, "b": 2])
    #expect(change(1) { $0.markUnsolved("a") } == ["b": 2])
    #expect(change(0) { $0.recordSolution("c", commands: 1) } == ["b": 2, "c": 1])
    #expect(folder.allPaths == [folder.path + "/solved"])
  }

  private static let otherCommands = [
    "crash R1", "crash R2", "rule quorum off", "delay R1>R2 10ms", "fire R3 view-change", "heal",
    "request bob get x", "cut R0>R1",
  ]

  @Test(arguments: 1...26, Seeds.sweep(1...10))
  func `grade gives what outcome says on the best branch`(number: Int, seed: UInt64) throws {
    var random = SplitMix64(seed * 100 + UInt64(number))
    var student = try Student(number)
    let start = student.program.model.history.step
    var typed: [[String]] = []
    for _ in 0..<2 {
      // A part of the solution, with or without another command somewhere in it.
      var lines = student.exercise.assignment.solution.map(\.text)
      if Int.random(in: 0..<3, using: &random) == 0 { lines.removeLast() }
      for _ in 0..<Int.random(in: 0...2, using: &random) {
        lines.insert(
          try #require(Self.otherCommands.randomElement(using: &random)),
          at: Int.random(in: 0...lines.count, using: &random))
      }
      _ = student.program.enter("goto \(start)")
      for line in lines { _ = student.program.enter(line) }
      typed.append(lines)
    }
    _ = student.program.enter("goto end")
    let grade = student.gradeOfSession
    let context: Comment = "\(typed) \(grade)"

    var points: [String: Int] = [:]
    for branch in student.program.model.history.branches.map(\.name) {
      let printed = student.points(on: branch)
      #expect(printed != nil, context)
      points[branch] = printed
    }
    #expect(grade.points == points.values.max() && grade.review == nil, context)
    #expect(grade.branch.flatMap { points[$0] } == grade.points, context)
    #expect(student.isMarkedAsSolved == grade.hasFullMarks, context)

    _ = student.program.enter("goto \(try #require(grade.branch))")
    let attempt = try #require(student.program.model.gradedAttempt)
    if let forbidden = attempt.restrictionViolation?.command {
      #expect(grade.submissionError?.text.contains(forbidden.text) == true, context)
    }
  }

  /// In exercise 11 the rule is already off, so the forbidden command is also impossible.
  @Test(arguments: Set(Sweep.sample(1...26) + [11]).sorted())
  func `text gets what outcome says`(number: Int) throws {
    for position in 0...1 {
      var student = try Student(number)
      var lines = student.exercise.assignment.solution.map(\.text)
      lines.insert("rule quorum off", at: lines.count - position)
      for line in lines { _ = student.program.enter(line) }
      let grade = student.grade(lines.joined(separator: "\n"))
      let points = student.points(on: "main")
      let report = GradeReport(exerciseTitle: "e", exerciseFile: "e.pbft", grades: [grade])
      #expect(grade.points == points)
      #expect(report.text(.text).contains("`rule quorum off`: rule"))
    }
  }
}
