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
    "back 10ms", "crash R0", "isolate R1", "heal", "request bob get x", "undo", "undo", "redo",
  ]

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

      var run = AnswerRun(exercise)
      // Only plain mode can go back to before the task.
      let steps = zip(lines, typed).prefix { $1 >= exercise.history.step }
      for (number, (line, step)) in steps.enumerated() {
        let actions: [Submission.Action] =
          line == "forward"
          ? [.jump(.significantEvent)]
          : AnswerReader([]).readings(
            of: .init(number: 1, text: line), in: run.history.world, searchesSentences: false)[0]
            .actions
        run.play(actions, ofLine: number)
        _ = run.resumeAfterRefusal()
        guard run.history.step == step else {
          fail("`\(line)` leads to step \(run.history.step): \(Array(zip(lines, typed)))", seed)
          break
        }
      }
    }
  }
}
