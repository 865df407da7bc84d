import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Teaching

@Suite struct `Moves in time in a submission` {
  private static let lines = [
    "outcome", "round", "phase", "forward", "next view", "step 3", "run 30ms", "back", "back round",
    "back 10ms", "crash R0", "isolate R1", "heal", "request bob get x",
  ]

  @Test(arguments: [
    ("step 8\nundo", 0), ("step 8\nundo\nredo", 8), ("step 8\nback\nundo", 6),
    ("step 8\nundo that", 7),
    ("step 8\nundo-last", 7), ("step 8\nundo 3 steps", 5), ("step 2\nstep 8; undo", 2),
  ])
  func `undo and redo only move in time`(text: String, steps: Int) throws {
    let exercise = try Exercise(
      Scenario(parsing: "request alice get x\ntask \"t\"\ngoal R2 crashed\n"))
    var run = SubmissionRun(exercise)
    for line in text.split(separator: "\n") {
      let written = Submission.WrittenLine(number: 1, text: String(line))
      for part in AnswerReader.separatingDependentCommands(of: written, in: run.history.world) {
        let readings = AnswerReader([]).readings(
          of: part, in: run.history.world, searchesSentences: false)
        run.play(readings[0].actions.map { .init(number: 1, action: $0) })
      }
    }
    #expect(run.history.step == exercise.history.step + steps)
  }

  @Test(arguments: [
    "world n=4", "world n=16", "world auth=macs", "world protocol=vr", "world protocol=paxos",
    "world spare=1\nrequest admin members 0: +R4",
    "world clients=10\nload 10ms\nrun 100ms\nload off\ncrash R0\ncut R3>R2",
  ])
  func `each line leads to the same step as in plain mode`(setUp: String) throws {
    let scratch = try ScratchDirectory()
    let source = "\(setUp)\nrequest alice get x\ntask \"t\"\ngoal R2 crashed\n"
    let (file, exercise) = try (
      scratch.file(source, "task.pbft"), Exercise(Scenario(parsing: source))
    )
    for seed in Seeds.sweep(1...3) {
      var random = SplitMix64(seed)
      let lines =
        ["step 8", "back"]
        + (0..<12).compactMap { _ in Self.lines.randomElement(using: &random) }
      let input = try scratch.file("\n" + lines.map { "\($0)\nwhere\n" }.joined(), "input.txt")
      let output = try Program.run("\(file) --plain < \(input)").output
      let typed = output.matches(of: #/\nstep (\d+) of .*\n\d+ replicas/#).compactMap { Int($0.1) }
        .dropFirst()
      try #require(typed.count == lines.count, "\(output)")

      var run = SubmissionRun(exercise)
      // Only plain mode can go back to before the task.
      for (line, step) in zip(lines, typed).prefix(while: { $1 >= exercise.history.step }) {
        let actions: [Submission.Action] =
          line == "forward"
          ? [.jump(.significantEvent)]
          : AnswerReader([]).readings(
            of: .init(number: 1, text: line), in: run.history.world, searchesSentences: false)[0]
            .actions
        run.play(actions.map { .init(number: 1, action: $0) })
        _ = run.resumeAfterRefusal()
        guard run.history.step == step else {
          fail("`\(line)` leads to step \(run.history.step): \(Array(zip(lines, typed)))", seed)
          break
        }
      }
    }
  }
}
