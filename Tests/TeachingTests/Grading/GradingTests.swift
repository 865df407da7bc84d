import Language
import Simulation
import Teaching
import Testing

@Suite struct `Grading exercise submissions` {
  private static let scenarioText = """
    title "Save it"
    world n=4 seed=1
    partition R0 R1 | R2 R3 alice
    request alice "append x a"
    run 5s
    task "One command sets the request free."
    goal 3 "Alice has her answer" alice/1 accepted
    keep not violated
    limit 2 commands
    allow heal crash restart
    solution heal
    """

  private static func exercise() throws -> Exercise {
    try Exercise(Scenario(parsing: scenarioText))
  }

  private func grade(_ text: String) throws -> Grade {
    let exercise = try Self.exercise()
    return exercise.grade(Submission("x", parsing: text, in: exercise.history.world))
  }

  @Test(
    arguments: [
      ("heal", 4, nil), ("# a remark\n\nHEAL\n", 4, nil), ("run 10s\nheal", 4, nil),
      ("", 0, "line 1: the file is empty"), ("heal R0<>R2", 0, nil), ("\u{feff}heal\r\n", 4, nil),
      (String(repeating: "step\n", count: 1_001), 0, "line 1001: the submission is too long"),
      // A line that could be used to cheat is rejected, and the lines before it still earn points.
      ("rule quorum off\nheal", 0, "line 1: `rule quorum off`: rule is not allowed here"),
      ("expect alice/1 accepted", 0, "line 1: the file has no commands"),
      ("step 3\nheal", 4, nil),
      ("save \"x\"", 0, "line 1: `save \"x\"` is not allowed in a submission"),
      ("load \"x.pbft\"", 0, "line 1: "),
      ("goto 0", 0, "line 1: `goto 0`: this is before the task"),
      ("world n=7", 0, "line 1: `world n=7` is not allowed in a submission"),
      ("goal alice/1 accepted", 0, "is not allowed in a submission"),
      ("heal\nheel", 4, nil),
      ("run 1s\nheel", 0, "line 2: unknown command \"heel\"; did you mean \"heal\"?"),
      ("crash R9\nheal", 4, nil), ("restart R1\nheal", 4, nil),
      ("crash R9\ncrash R0", 0, "line 1: there is no replica R9"),
      ("restart R1\ncrash R0", 0, "line 1: `restart R1`: R1 is running"),
      ("crash R1\nrestart R1\nheal", 0, "line 3: `heal`: this is command 3, but the limit is 2"),
      (
        "heal\ncrash R1\nrestart R1", 4,
        "line 3: `restart R1`: this is command 3, but the limit is 2"
      ),
      ("run 100000s\nrun 100000s\nrun 100000s", 0, "exceeds the limit of 100000 steps"),
    ] as [(String, Int, String?)])
  func `grading scores a student's commands and reports the first invalid one`(
    text: String, points: Int, problem: String?
  ) throws {
    let grade = try grade(text)
    let reportedProblem = grade.submissionError.map { "line \($0.line): \($0.text)" }
    #expect(grade.points == points, "\(text): \(reportedProblem ?? "no problem")")
    #expect(
      problem.map { reportedProblem?.contains($0) == true } ?? (reportedProblem == nil),
      "\(text): \(reportedProblem ?? "nil")")
    #expect(grade.maxPoints == 4)
  }

  @Test func `feedback explains a missed goal without revealing the solution`() throws {
    let reasons = try grade("").goals[0].reasons
    #expect(reasons.count > 2 && reasons[0].contains("alice/1 is waiting"))
    #expect(!reasons.joined().contains("`heal`"))
  }

  @Test func `concurrent grading gives the same results as sequential grading`() throws {
    let exercise = try Self.exercise()
    let texts = (0..<40).map { $0 % 2 == 0 ? "heal" : "crash R\($0 % 4)\nheal" }
    @Sendable func grade(_ index: Int) -> Grade {
      exercise.grade(Submission("\(index)", parsing: texts[index], in: exercise.history.world))
    }
    #expect([Int].concurrently(texts.count) { grade($0) } == texts.indices.map(grade))
  }

  @Test(arguments: [
    ("title \"x\"\nstop", "this scenario has no task"),
    (
      "request alice get x\nrun until alice/1 accepted within 1ms\ntask \"y\"\ngoal R0 crashed",
      "failed before the task started"
    ),
  ])
  func `an exercise is rejected if it sets no task or its setup commands fail`(
    text: String, problem: String
  ) throws {
    #expect { try Exercise(Scenario(parsing: text)) } throws: {
      "\($0)".contains(problem)
    }
  }
}
