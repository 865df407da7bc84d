import Language
import PBFT
import Scenarios
import Simulation
import Teaching
import Testing

@Suite struct `Grading a saved session that a student submits` {
  /// Returns the session file that `save` writes after `typedLines` have been entered in an
  /// exercise.
  private func sessionText(
    _ typedLines: [String], of scenarioText: String = Exercise.partitionExerciseText
  ) throws
    -> String
  {
    var history = try Exercise(scenarioText).history
    let taskStart = ReachedLessonStop(1, history.moment)
    for line in typedLines {
      switch try Scenario.Statement(parsing: line, in: Vocabulary(history.world.configuration)) {
      case .command(let command): try history.perform(command)
      case .historyCommand(let command): try history.perform(command)
      default: Issue.record("\(line) cannot be typed")
      }
    }
    return SessionWriter.fileContents(
      try Scenario(parsing: scenarioText), history, reached: [taskStart], program: "0.1")
  }

  @Test(
    arguments: [
      (["heal", "run 5s"], 5, nil), (["heal"], 5, nil), (["run 3s", "step", "heal"], 5, nil),
      ([], 0, nil), (["crash R0", "back", "heal", "run 5s"], 5, nil),
      (["heal", "run 5s", "goto 74", "crash R0"], 5, nil),
      (["heal", "run 5s", "goto 74", "crash R0", "goto main"], 5, nil),
      (["crash R0", "back", "step", "crash R1", "back", "heal", "name last"], 5, nil),
      (["heal", "back"], 5, nil),
      (["heal", "crash R0", "back"], 5, "`crash R0`"), (["heal", "run 5s", "goto 3"], 5, nil),
      (["heal", "run 5s", "crash R0", "crash R1"], 5, "`crash R0`: this is command 2"),
      (["crash R0", "heal"], 0, "this is command 2, but the limit is 1"),
      (["in pbft rule quorum off", "run 5s"], 0, "rules cannot be changed here"),
      (["goto 0", "request alice append x a", "run 1s"], 0, "the task has not started"),
    ] as [([String], Int, String?)])
  func `a saved session is graded on its best branch`(
    typedLines: [String], points: Int, problem: String?
  )
    throws
  {
    let grade = try Exercise(Exercise.partitionExerciseText).grade(sessionText(typedLines))
    #expect(grade.points == points, "\(grade)")
    #expect(
      problem.map { grade.submissionError?.text.contains($0) == true }
        ?? (grade.submissionError == nil), "\(grade)"
    )
  }

  @Test(arguments: [
    ("seed=1", "seed=1 without=quorum", ["run 5s"]), ("run 10s", "heal", ["run 5s"]),
    ("goal 3 alice/1 accepted", "goal 3 R0 crashed", ["crash R0"]),
    ("limit 1 command", "allow rule", ["rule quorum off", "run 5s"]),
    ("limit 1 command", "limit 2 commands", ["crash R0", "heal", "run 9s"]),
    ("n=4", "n=7", ["crash R6", "heal"]),
  ])
  func `editing the exercise's goals or limits in a submitted session earns no points`(
    originalText: String, replacementText: String, typedLines: [String]
  ) throws {
    let text = try sessionText(
      typedLines, of: Exercise.partitionExerciseText.replacing(originalText, with: replacementText))
    #expect(try Exercise(Exercise.partitionExerciseText).grade(text).points == 0)
  }

  @Test func `a run that the student has gone back on also counts up to that step`() throws {
    let text = "request alice get x\ntask \"t\"\ngoal R1 crashed and R2 executed 1"
    let grade = try Exercise(text).grade(sessionText(["crash R1", "crash R2", "back"], of: text))
    #expect(grade.hasFullMarks && grade.branch == "main up to step 2")
  }

  @Test func `a task with only goals to keep loses nothing by a later command`() throws {
    let text = "request alice get x\ntask \"t\"\nkeep not R1 executed 1"
    let grade = try Exercise(text).grade(
      sessionText(["crash R1", "restart R1", "run 9s"], of: text))
    #expect(grade.hasFullMarks)
  }

  @Test func `a session with more branches than can be tried is marked for review`() throws {
    let text = "task \"t\"\ngoal R1 crashed"
    let lines = (1...501).flatMap { ["delay R0>R1 \($0)ms", "back"] }
    let grade = try Exercise(text).grade(sessionText(lines, of: text))
    #expect(grade.review?.reason.contains("too many branches") == true)
  }

  @Test
  func `a session submitted for the wrong exercise scores zero`()
    throws
  {
    let text = try sessionText(
      ["heal"], of: "title \"Other\"\ncut R0>R1\ntask \"u\"\ngoal R0 crashed")
    let grade = try Exercise(Exercise.partitionExerciseText).grade(text)
    #expect(grade.points == 0)
    #expect(
      grade.submissionError?.text.contains("a session of another exercise, \"Other\"") == true)
  }

  @Test func `a very long session with a truncated last line is still graded`() throws {
    let notes = String(repeating: "note \"\(String(repeating: "x", count: 900))\"\n", count: 150)
    let text = try sessionText(["heal"]) + notes + "step 900000000\ncut R0"
    #expect(try Exercise(Exercise.partitionExerciseText).grade(text).points == 5)
  }

  @Test(arguments: 2...5 as ClosedRange<UInt64>)
  func `a submission that uses message IDs passes even if the grader's random seed differs`(
    seed: UInt64
  ) throws {
    let scenarioText = """
      request alice append x a
      hold every COMMIT *>*
      run 900ms
      task "t"
      goal R2 executed 1
      """
    let world = try Exercise(scenarioText).history.world
    let typedLines = try [0, 3].map { sender in
      let commit = LinkPattern(
        from: .replica(ReplicaID(sender)), to: .replica(ReplicaID(2)), only: MessageFilter(.commit))
      return "deliver #\(try world.envelope(.described(commit)).id)"
    }
    #expect(
      try Exercise(scenarioText, seed: seed).grade(sessionText(typedLines, of: scenarioText)).points
        == 1)
  }
}
