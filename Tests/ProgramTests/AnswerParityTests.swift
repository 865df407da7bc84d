import Cells
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Teaching
import Testing

@testable import Screens
@testable import pbftscope

@Suite struct `A written answer scores what its lines score in the program` {
  private static let otherLines = [
    "undo", "undo", "undo", "undo", "redo", "redo", "step", "step 5", "run 120ms", "run 3s",
    "round", "retract",
    "outcome", "step 3\nback 2", "crash R0", "crash R3", "restart R0", "heal", "isolate R1",
    "fire R1 view-change", "request bob append x b", "equivocate R0 against R1",
    "crash R1; run 50ms", "crash R2; undo", "crash R1; isolate R2", "cut R3>*\nback",
  ]

  /// The points of the saved session, of the branch on the screen, and of the text.
  private func scores(of lines: [String], atExercise number: Int) throws -> (
    session: Int, screen: Int, text: Grade, hasOneRun: Bool
  ) {
    var program = try HeadlessProgram()
    _ = program.enter("open exercises/\(number)", "")
    let scenario = try #require(program.model.lesson).scenario
    let exercise = try Exercise(scenario)
    // Only the program can go back to before the task, where there is no score.
    let typed = lines.filter { line in
      var next = program
      _ = next.enter(line)
      let history = next.model.history
      let sharedStep = history.lastCommonStep(history.branch, exercise.history.branch)
      guard min(history.step, sharedStep) >= exercise.history.step else { return false }
      program = next
      return true
    }
    func grade(_ text: String) -> Grade {
      exercise.grade(Submission("a", parsing: text, in: exercise.history.world))
    }
    let (attempt, history) = (program.model.gradedAttempt, program.model.history)
    return (
      grade(SessionFile.text(of: program.model, on: scenario)).points,
      Score(of: try #require(attempt), onBranchOf: history).attempt.points,
      grade(typed.joined(separator: "\n")),
      history.branches.count == 1 && history.step == history.end
    )
  }

  @Test(arguments: 1...26)
  func `generated lines with undo and redo`(number: Int) throws {
    let solution = try #require(
      SessionFile.loadWhole(resolveScenarioPath("exercises/\(number)")).scenario.exercise
    ).assignment.solution.map(\.text)
    for seed in Seeds.sweep(1...10) {
      var random = SplitMix64(seed + 1_000 * UInt64(number))
      func others(upTo count: Int) -> [String] {
        (0..<Int.random(in: 0...count, using: &random)).flatMap { _ in
          (Self.otherLines.randomElement(using: &random) ?? "").split(separator: "\n").map(
            String.init)
        }
      }
      let lines = others(upTo: 4) + solution.flatMap { [$0] + others(upTo: 2) } + others(upTo: 2)
      let (session, screen, text, hasOneRun) = try scores(of: lines, atExercise: number)
      // The best branch counts, so the one on the screen can only have fewer points.
      if text.points != session || text.points < screen
        || hasOneRun && text.points > screen
      {
        fail("\(text.points), but \(session) saved and \(screen) shown: \(lines)", seed)
      }
    }
  }

  @Test(arguments: [
    ("crash R0|step|undo|heal", 5), ("crash R0|undo|redo|heal", 0),
    ("crash R0|crash R1|outcome|undo|heal", 5), ("crash R0|crash R1|undo|heal", 0),
    ("rule prepared off|undo|heal", 5), ("undo|heal", 5), ("crash R0|retract|heal", 5),
    ("crash R0|retract|undo|heal", 0),
  ])
  func `undo takes back a command, and not a step`(lines: String, points: Int) throws {
    let scores = try scores(of: lines.split(separator: "|").map(String.init), atExercise: 2)
    #expect([scores.session, scores.screen, scores.text.points] == [points, points, points])
    #expect(scores.text.review == nil)
  }

  @Test func `pasted lines are undone one by one, like typed ones`() throws {
    var program = try HeadlessProgram()
    program.type(":")
    _ = program.model.update(.paste("crash R1\ncrash R2\nundo\nisolate R3\nundo\nredo\n"))
    #expect(program.commands.dropFirst() == ["crash R1", "cut R3<>*"])
  }

  @Test func `watching costs no points`() throws {
    let scores = try scores(of: ["step \(Attempt.maxSteps + 1_000)", "heal"], atExercise: 2)
    #expect([scores.session, scores.screen, scores.text.points] == [5, 5, 5])
  }
}
