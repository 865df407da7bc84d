import Language
import Simulation
import Teaching
import Testing

@Suite struct `Answers as students write them` {
  private static let exercise = Result { try Exercise(Exercise.partitionExerciseText) }

  private func grade(_ text: String) throws -> Grade { try Self.exercise.get().grade(text) }

  @Test(arguments: [
    ("1. heal", [1]), ("Anna Example\n// my answer\n- heal", [1, 2, 3]),
    ("why\nheal\nrun", [1, 3]),
    ("1 heal", [1]), ("Q2: heal", [1]), ("答案：heal", [1]), ("step 90 main> heal", [1]),
    ("ID=1234\nRun this:\nheal", [1, 2]), ("Answer: `heal`", [1]),
    ("a) \"heal\" // both sides", [1, 1]),
    ("**heal**", []),
    ("> Crash no replica, and get R2 to answer alice.\n>\n> heal", [1, 2, 3]),
    ("Name: Anna\n20261234\nExercise 2\n=====\nheal", [1, 2, 3, 4]),
    (
      "continue\nshow network\nquorums 1\nlog R1 40\nhint\nheal\nexpect view 1\nquit",
      [1, 2, 3, 4, 5, 7, 8]
    ),
  ])
  func `text around the commands is skipped and reported`(text: String, skippedLines: [Int]) throws
  {
    let grade = try grade(text)
    #expect(grade.points == 5 && grade.commandCount == 1 && grade.submissionError == nil)
    #expect(grade.warnings.map(\.line) == skippedLines)
    for format in GradeReport.Format.allCases where format.includesWarnings {
      #expect(
        GradeReport(exerciseTitle: "e", exerciseFile: "e.pbft", grades: [grade]).text(format)
          .contains("skipped")
          == !skippedLines.isEmpty)
    }
  }

  @Test(arguments: [
    "Neal Smith", "Steph", "Ron Park 12345", "Si Chen", "Alice", "Bob O'Neil", "J. Doe (r0123456)",
    "张三",
    "Иван Петров", "anna@example.org", "Group 1", "anna meier", "Mark Good",
  ])
  func `a name on the first line does no harm`(name: String) throws {
    let grade = try grade("\(name)\nheal")
    #expect(grade.points == 5 && grade.warnings.map(\.line) == [1])
  }

  @Test(arguments: [
    "heel", "Heel", "1. hael", "> heel", "crsh R0", "destory R0", "Kill primry", "heal netwrk",
    "run 10", "undo", "crashR0", "healall",
  ])
  func `a mistyped or impossible command is an error, unless the others solve the task`(
    line: String
  ) throws {
    let grade = try grade("\(line)\nheal")
    #expect(grade.points == 5 && grade.warnings.map(\.line) == [1], "\(grade)")
    let wrong = try self.grade("\(line)\ncrash R1")
    #expect(wrong.commandCount == 0 && wrong.submissionError?.line == 1, "\(wrong)")
  }

  @Test(arguments: [
    ("", "the file is empty"), (" \r\n", "the file is empty"),
    ("# heal", "the file has no commands"),
    ("Anna Example\nwhy", "the file has no commands"),
  ])
  func `a submission without commands states its problem`(text: String, problem: String) throws {
    #expect(try grade(text).submissionError?.text.hasPrefix(problem) == true)
  }

  @Test(arguments: [
    "request alice put x //a", "1. request alice put x //a", "put x \"//a\" // a path",
  ])
  func `two slashes in a value do not start a comment`(line: String) throws {
    let grade = try Exercise("task \"t\"\ngoal alice/2 accepted \"//a\"").grade("\(line)\nget x")
    #expect(grade.hasFullMarks, "\(grade)")
  }
}
