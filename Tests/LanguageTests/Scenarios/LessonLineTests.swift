import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@Suite struct `Parsing lesson statements` {
  private static let largeClusterVocabulary = Vocabulary(replicaCount: 13, clientCount: 12)

  @Test(arguments: 0..<SyntaxGenerator.lessonStatementKindCount)
  func `every lesson statement is unchanged by printing and reparsing`(form: Int) throws {
    var generator = SyntaxGenerator(seed: UInt64(form) + 400)
    for _ in 0..<Sweep.count(200) {
      let line = Scenario.Statement.lesson(generator.lessonLine(form: form))
      #expect(
        try Scenario.Statement(parsing: line.text, in: Self.largeClusterVocabulary) == line,
        "\(line.text)"
      )
    }
  }

  @Test func `a lesson's header lines are unchanged by printing and reparsing`() throws {
    let header = """
      title "x"
      audience "all"
      needs 1-normal-case 2-primary-crash
      section 4.2 4.4
      topic vote-counts new-view
      minutes 12
      """
    let scenario = try Scenario(parsing: header + "\nworld n=4\nstop\n")
    #expect(scenario.text.hasPrefix(header))
    #expect(try Scenario(parsing: scenario.text).metadata == scenario.metadata)
  }

  @Test(arguments: [
    ("minutes 0", "1 to 600"), ("section 7", "a section of the paper"),
    ("topic watermaks", "watermarks"),
    ("show quorms", "quorums"), ("answer sideways", "is not a query or an answer"),
    ("choice right", "expected text in quotation marks"), ("goal 0 idle", "1 to"),
    ("allow fly", "is not a command"), ("limit 3", "commands or faults"),
    ("when R0 crashed \"x\"", "say"), ("point watermark", "something to point at"),
    ("point R1 R2 prepared 1", "a phase of one replica"), ("omit", "needed-votes"),
    ("minutes 3\nminutes 4", "more than one `minutes` line"),
  ])
  func `an invalid lesson statement gives an error that says what was expected`(
    text: String, expectedText: String
  ) {
    #expect { try Scenario(parsing: text) } throws: { "\($0)".contains(expectedText) }
  }

  @Test(arguments: [
    (AnswerValue.Kind.boolean, "Yes", "yes"), (.number, "12", "12"), (.replica, "r2", "R2"),
    (.replicas, "r3, R1 and R3", "R1 R3"), (.replicas, "none", "none"), (.digest, "b", "B"),
    (.digest, "NULL", "null"), (.proposals, "2:null, n1:a", "1:A 2:null"),
    (.proposals, "empty", "empty"),
    (.rule, "committed", "committed"), (.word, "view change", "view change"),
  ])
  func `parsing a student's answer ignores letter case, list order and separators`(
    kind: AnswerValue.Kind, typedText: String, expectedText: String
  )
    throws
  {
    #expect(try AnswerValue(parsing: typedText, as: kind, in: Vocabulary()).text == expectedText)
  }

  @Test(arguments: AnswerValue.Kind.allCases.filter { $0 != .word })
  func `an invalid answer gives an error that says what kind of answer is expected`(
    kind: AnswerValue.Kind
  ) {
    for typed in ["=", "perhaps", ""] {
      #expect { try AnswerValue(parsing: typed, as: kind, in: Vocabulary()) } throws: {
        "\($0)".contains(kind.expectedInputText) || kind == .rule
      }
    }
  }
}

@Suite struct `Checking a lesson against the simulation` {
  private static let setupLines =
    "world n=4 seed=1\nrequest alice \"append x a\"\nrun until R1 pre-prepared 1\n"

  private func failures(_ text: String) throws -> [String] {
    var player = ScenarioPlayer(try Scenario(parsing: Self.setupLines + text))
    try player.play()
    return player.outcomes.filter { !$0.passed }.map { "\($0.line): \($0.failure ?? "")" }
  }

  @Test(
    arguments: [
      ("ask \"x\"\nanswer R1 lacks PREPARE 1\nreveal", nil),
      ("ask \"x\"\nchoice \"1\"\nchoice \"2\"\nanswer R1 lacks PREPARE 1\nreveal", nil),
      // The lesson wrongly marks "2" as correct: R1's own PREPARE counts, so R1 needs only one
      // more.
      (
        "ask \"x\"\nchoice \"2\" right\nanswer R1 lacks PREPARE 1\nreveal",
        "7: the scenario marks 2 as correct, but the simulation gives 1"
      ),
      ("ask \"x\"\nchoice \"2\"\nanswer R1 lacks PREPARE 1\nreveal", "no choice matches it"),
      ("ask \"x\"\nchoice \"a\"\nchoice \"b\"\nreveal", "no choice is correct"),
      ("ask \"x\"\nreveal", "this question has no answer"),
      ("ask \"x\"\nanswer R2 if R2 crashed\nreveal", "its condition `R2 crashed` is false"),
      ("point R1 prepared 1\nstop", nil), ("point R1 prepared 99\nstop", "outside the watermarks"),
      ("point COMMIT R1>R2\nstop", "no matching COMMIT"), ("point R1 timer view-change\nstop", nil),
      ("point R0 timer view-change\nstop", "is not running"),
      ("free \"x\"\nuntil R1 executed 1", nil),
      ("free \"x\"\nuntil R0 crashed", "waiting does not make `R0 crashed` true"),
      ("free \"x\"\nuntil R0 crashed\nsolution crash R0", nil),
      (
        "task \"x\"\ngoal R0 crashed\nlimit 0 faults\nsolution crash R0",
        "breaks the rules of the task"
      ),
      ("task \"x\"\ngoal R0 crashed\nsolution restart R0", "the solution fails at"),
    ] as [(String, String?)])
  func `running a lesson detects mistakes in it, such as a wrong answer marked as correct`(
    text: String, problem: String?
  ) throws {
    let failures = try failures(text)
    if let problem {
      #expect(failures.count == 1 && failures[0].contains(problem), "\(text): \(failures)")
    } else {
      #expect(failures == [], "\(text)")
    }
  }

  @Test func `a failed "expect" line in a scenario reports why its condition is false`() throws {
    var player = ScenarioPlayer(try Scenario(parsing: Self.setupLines + "expect R1 committed 1"))
    try player.play()
    #expect(player.outcomes.last?.reasons.contains { $0.contains("R1 has not committed") } == true)
  }

  @Test(arguments: [
    ("choice \"x\"", "not part of a question"), ("reveal", "no open question"),
    ("hint \"x\"", "not part of free play or a task"), ("ask \"x\"\nstop", "never answered"),
    ("ask \"x\"\nask \"y\"\nreveal", "the previous question is never answered"),
    ("task \"x\"\ngoal idle\nstep", "follows the task"), ("stop\nstop", "between this stop"),
    ("free \"x\"\nstep\nuntil idle", "not part of free play or a task"),
  ])
  func `a misplaced statement, such as a choice outside a question, is reported as an error`(
    text: String, problem: String
  ) throws {
    let errors = try Scenario(parsing: text).lessonErrors
    #expect(errors.contains { $0.message.contains(problem) }, "\(text): \(errors)")
  }
}

@Suite struct `An attempt at an exercise` {
  private func beginAttempt(_ lines: String) throws -> (Attempt, History) {
    let scenario = try Scenario(parsing: "world n=4 seed=1\ntask \"x\"\n" + lines)
    let history = History(scenario.configuration)
    return (Attempt(try #require(scenario.exercise).assignment, from: history), history)
  }

  @Test func `a student who undoes a command loses the points that the command earned`()
    throws
  {
    var (attempt, history) = try beginAttempt("goal R1 crashed\ngoal R2 crashed\nlimit 2 commands")
    for command in [Command.crash(ReplicaID(1)), .crash(ReplicaID(2))] {
      try history.perform(command)
      attempt.updateProgress(from: history)
    }
    #expect(attempt.isSolved && attempt.points == 2)
    history.seek(1)
    attempt.updateProgress(from: history)
    #expect(attempt.points == 1 && attempt.commands.count == 1)
    try history.perform(.crash(ReplicaID(0)))
    attempt.updateProgress(from: history)
    #expect(attempt.points == 1 && attempt.restrictionViolation == nil)
    try history.perform(.crash(ReplicaID(2)))
    attempt.updateProgress(from: history)
    #expect(attempt.restrictionViolation != nil && attempt.points == 1)
  }

  @Test func `an exercise's setup commands do not count towards the student's command limit`()
    throws
  {
    let scenario = try Scenario(
      parsing:
        "world n=4 seed=1\ncrash R3\ntask \"x\"\ngoal R1 crashed\nallow crash\nlimit 1 command")
    var history = History(scenario.configuration)
    try history.perform(.crash(ReplicaID(3)))
    var attempt = Attempt(try #require(scenario.exercise).assignment, from: history)
    for _ in 0..<2 {
      try history.perform(.crash(ReplicaID(1)))
      attempt.updateProgress(from: history)
      #expect(attempt.isSolved && attempt.commands.count == 1)
      history.back()
      attempt.updateProgress(from: history)
      #expect(!attempt.isSolved && attempt.commands.isEmpty && attempt.restrictionViolation == nil)
    }
  }

  @Test func `a student who enters no commands earns no points`() throws {
    let (start, history) = try beginAttempt("keep not violated\ngoal R1 crashed")
    let attempt = Score(of: start, in: history).attempt
    #expect(attempt.points == 0 && !attempt.isSolved)
  }
}
