import Language
import Scenarios
import Simulation
import Teaching
import Testing

@Suite struct `Grading the lines that were typed in plain mode` {
  private func path(ofExercise number: String) throws -> String {
    try "demos/exercises/" + #require(
      RepositoryFiles.entryNames(in: "demos/exercises").first { $0.hasPrefix(number) })
  }

  private func grade(_ text: String, _ number: String) throws -> Grade {
    let exercise = try Exercise(
      Scenario(parsing: RepositoryFiles.text(of: path(ofExercise: number))))
    return exercise.grade(Submission("a", parsing: text, in: exercise.history.world))
  }

  @Test(arguments: [
    ("06", "fire R1 view-change;outcome;fire R2 view-change;outcome", true),
    ("06", "fire R1 view-change;round;next round;fire R2 view-change;next view;outcome", true),
    ("06", "fire R1 view-change;outcome;outcome", false),
    ("01", "crash R0;back;crash R3;outcome", true),
    ("01", "crash R0;run 1s;undo;undo;crash R3;outcome;back 1s", true),
    ("01", "recover R3;crash R3;outcome", true),
    ("01", "round;round;crash R3;outcome", false),
    ("01", "phase;phase;phase;phase;crash R3;outcome", false),
    ("01", "outcome;crash R3;outcome", false),
    ("01", "crash R0;back;crash R2;outcome", false),
  ])
  func `they get full marks exactly if they solve the task there`(
    number: String, lines: String, solves: Bool
  ) throws {
    let scratch = try ScratchDirectory()
    let text = lines.replacing(";", with: "\n") + "\n"
    let session = scratch.path + "/session.pbft"
    let input = try scratch.file("\n\(text)save \"\(session)\"\n", "input.txt")
    let typed = try Program.run("\(path(ofExercise: number)) --plain < \(input)")
    #expect(try grade(scratch.text(of: "session.pbft"), number).hasFullMarks == solves, "\(typed)")
    let grade = try grade(text, number)
    #expect(grade.hasFullMarks == solves && grade.review == nil, "\(grade)")
  }

  @Test(arguments: ["run", "play"])
  func `a run without a duration lasts a second if the solution needs that`(word: String) throws {
    let exercise = try Exercise(
      Scenario(parsing: "request alice get x\ntask \"t\"\ngoal R3 crashed and R3 executed 1"))
    let grades = ["crash R3", "\(word)\ncrash R3"].map {
      exercise.grade(Submission("a", parsing: $0, in: exercise.history.world))
    }
    #expect(grades.map(\.hasFullMarks) == [false, true])
  }

  @Test(arguments: ["take-back", "reset", "what-if lose new"])
  func `a command that the grader cannot follow is marked`(line: String) throws {
    let grade = try grade("crash R0\n\(line)\ncrash R3", "01")
    #expect(grade.review?.otherPoints == 5, "\(grade)")
    let solved = try self.grade("crash R3\n\(line)", "01")
    #expect(solved.hasFullMarks)
    #expect(solved.review?.otherPoints == 0)
  }

  @Test func `jumps cannot hold up the grader`() throws {
    let grade = try grade(String(repeating: "outcome\n", count: 500), "01")
    #expect(grade.submissionError?.text.hasSuffix("too many steps") == true, "\(grade)")
  }
}
