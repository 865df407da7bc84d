import Language
import Simulation
import Teaching
import Testing

extension Exercise {
  /// A small exercise that is solved by ending a network partition with the `heal` command.
  static let partitionExerciseText = """
    title "Two and two"
    world n=4 seed=1
    partition R0 R1 | R2 R3 alice
    request alice "append x a"
    run 10s
    task "Get alice her result."
    goal 3 alice/1 accepted
    goal 1 executed 1 at all correct
    keep 1 not violated
    limit 1 command
    """

  init(_ text: String, seed: UInt64? = nil) throws {
    try self.init(Scenario(parsing: text), seed: seed)
  }

  func grade(_ text: String) -> Grade { grade(Submission("x", parsing: text, in: history.world)) }
}

@Suite struct `Restrictions and goals of an exercise` {
  private static let preamble = "request alice append x a\ntask \"t\"\ngoal 2 R1 prepared 1\n"

  @Test(
    arguments: [
      ("", "in pbft rule quorum off", "rules cannot be changed here"),
      ("", "in vr,pbft in pbft rule quorum off", "rules cannot be changed here"),
      ("allow in heal", "in pbft crash R3", "crash is not allowed here"),
      ("allow heal", "in pbft drop REQUEST alice>R0 if any", "drop is not allowed here"),
      ("allow crash", "in pbft crash R3", nil),
      ("", "advance R1 prepared 1", "`advance` is not allowed here"),
      ("allow fire drop", "in pbft end-view", "`end-view` is not allowed here"),
      ("allow deliver", "deliver REQUEST alice>R0 if any", nil),
      ("limit 0 commands", "in pbft crash R3", "this is command 1, but the limit is 0"),
      ("limit 0 faults", "in pbft silence R3", "1 replica is faulty, but the limit is 0"),
      ("allow heal", "kill R3", "`crash R3`: crash is not allowed here"),
      ("limit 0 faults", "crash primary", "`crash R0`: 1 replica is faulty"),
    ] as [(String, String, String?)])
  func `rewording a forbidden command cannot bypass an exercise's restrictions`(
    restriction: String, line: String, expectedProblem: String?
  ) throws {
    let grade = try Exercise(Self.preamble + restriction).grade(line)
    #expect(grade.commandCount == (expectedProblem == nil ? 1 : 0))
    #expect(
      expectedProblem.map { grade.submissionError?.text.contains($0) == true }
        ?? (grade.submissionError == nil))
  }

  @Test func `adding a crashed replica to the cluster counts towards the exercise's fault limit`()
    throws
  {
    let exercise = try Exercise(
      "world n=4 spare=1\ntask \"t\"\ngoal time 5s and R0 view 1.0\nlimit 0 faults")
    let joinCommands = "request admin members 0: +R4\nrun 6s"
    #expect(exercise.grade(joinCommands).points == 1)
    let grade = exercise.grade("crash R4\n" + joinCommands)
    #expect(grade.points == 0 && grade.submissionError?.text.contains("but the limit is 0") == true)
  }

  @Test(arguments: [
    ("within-watermarks", "forge R0>R1 PRE-PREPARE v0 n1000000000 null", true),
    ("garbage-collection", "in pbft alter PRE-PREPARE R0>R1 n 251 if any", true),
    ("within-watermarks", "forge R0>R1 PRE-PREPARE v0 n250 null", false),
    ("join", "forge R0>R1 PRE-PREPARE v0 n1000000000 null", false),
  ])
  func `the grader rejects a huge forged sequence number if replicas do not enforce watermarks`(
    rule: String, line: String, isRefused: Bool
  )
    throws
  {
    let grade = try Exercise("world without=\(rule)\n" + Self.preamble).grade(line)
    #expect((grade.submissionError?.text.contains("too high to simulate") == true) == isRefused)
  }

  @Test func `a student's "crash primary" command crashes the new primary after a view change`()
    throws
  {
    let exercise = try Exercise("task \"t\"\ngoal R1 crashed\nkeep not R0 crashed")
    let lines = "fire R1 view-change\nfire R2 view-change\nrun 1s\ncrash primary"
    #expect(exercise.grade(lines).points == 2)
  }

  @Test(arguments: [
    ("delay R0>R3 1s", 4), ("delay R0>R3 1s\nrun 5s", 4),
    ("delay R0>R3 1s\nrun 5s\nrule quorum off", 4), ("delay *>R1 2s\nrun 5s", 3),
  ])
  func `a condition that the student must maintain is not checked after the goals are reached`(
    lines: String, points: Int
  ) throws {
    let exercise = try Exercise(
      """
      request alice "append x a"
      task "Let R1 prepare, while R3 has not executed."
      goal 3 R1 prepared 1
      keep 1 not R3 executed 1
      """)
    #expect(exercise.grade(lines).points == points)
  }

  @Test(arguments: [
    ("goal R1 crashed\nkeep not violated", []), ("goal R1 crashed\ngoal R1 prepared 1", [4]),
    ("goal time 30s\nkeep not violated", [3]), ("goal time 20s and not time 21s", [3]),
    ("goal time 30s\nlimit 10s", []), ("keep not violated", [3]),
  ])
  func `the program detects exercise goals that a student could reach by doing nothing`(
    goals: String, expectedLineNumbers: [Int]
  )
    throws
  {
    let exercise = try Exercise("request alice append x a\ntask \"t\"\n" + goals)
    #expect(exercise.goalsReachedByWaiting.map(\.line) == expectedLineNumbers)
  }
}

@Suite struct `The text of a submission` {
  @Test(arguments: [
    "# Jürgen\r\nheal\r\n", "heal\u{A0}\n", "```\nheal\n```\n", ": heal\n", "# old Mac\rheal all\r",
  ])
  func `a student's file may use any line ending or a Markdown code fence`(text: String) throws {
    let grade = try Exercise(Exercise.partitionExerciseText).grade(text)
    #expect(grade.points == 5 && grade.submissionError == nil, "\(grade)")
  }

  @Test func `a worker thread has megabytes of stack`() {
    @Sendable func sum(to depth: Int) -> Int { depth == 0 ? 0 : depth + sum(to: depth - 1) }
    #expect(
      [Int].concurrently(4) { _ in sum(to: 40_000) } == Array(repeating: 800_020_000, count: 4))
  }

  @Test func `a deeply nested submission cannot overflow a grading thread's stack`() throws {
    let exercise = try Exercise(Exercise.partitionExerciseText)
    let submissions = [
      String(repeating: "in pbft ", count: 6_000) + "heal",
      "run until " + String(repeating: "not ", count: 20_000) + "idle",
      "run until " + String(repeating: "(", count: 50_000), "heal",
    ]
    let grades = [Int].concurrently(submissions.count) { exercise.grade(submissions[$0]) }
    #expect(grades.map(\.points) == [0, 0, 0, 5])
    #expect(grades.map { $0.submissionError?.line } == [1, 1, 1, nil])
  }

  @Test(arguments: [
    ("anna", "anna"), ("Meier, \"Anna\"", "\"Meier, \"\"Anna\"\"\""), ("=1+1", "'=1+1"),
    ("+1", "'+1"), ("-1", "'-1"), ("@a", "'@a"), ("＝1", "'＝1"), (" =1", "' =1"),
    ("\t=1", "\"'\t'=1\""), ("a;=1", "\"a;'=1\""), ("=\u{301}1", "'=\u{301}1"),
    ("a\r\n=1", "a\\u{000D}\\n=1"), ("anna-lena", "anna-lena"),
  ])
  func `a student name cannot become a spreadsheet formula in the CSV report`(
    name: String, expectedField: String
  ) throws {
    let exercise = try Exercise("task \"t\"\ngoal 2 \"=down\" R1 crashed")
    var grade = exercise.grade("crash R1")
    grade.student = name
    #expect(
      GradeReport(exerciseTitle: "e", exerciseFile: "e.pbft", grades: [grade]).text(.csv)
        == "student,points,max_points,commands,file,problem,goal 1: =down,review,branch,exercise\r\n\(expectedField),2,2,1,x,,2,,,e.pbft\r\n"
    )
  }
}
