import FileFormats
import Language
import Scenarios
import SeedSupport
import Simulation
import Testing

@Suite struct `The demos` {
  @Test(arguments: try RepositoryFiles.demos())
  func `each demo plays to its end and meets all its expectations`(demo: String) throws {
    let scenario = try DemoCache.scenario(demo)
    let player = try DemoCache.finishedPlayer(demo)
    for outcome in player.outcomes where !outcome.passed {
      Issue.record("\(demo): line \(outcome.line): \(outcome.text): \(outcome.failure ?? "")")
    }
    #expect(player.outcomes.count >= 4)
    // Some demos show a violation on purpose, and declare it with `expect violated`.
    let expectsViolation = scenario.statements.contains { $0.text.hasPrefix("expect violated") }
    #expect(expectsViolation || player.history.world.violations.isEmpty)
  }

  @Test(arguments: try RepositoryFiles.demos())
  func `each demo has a title, narration and at least four points where it waits for the user`(
    demo: String
  ) throws {
    let scenario = try DemoCache.scenario(demo)
    #expect(scenario.title != nil)
    var narrationCount = 0
    var lessonStopCount = 0
    for statement in scenario.statements {
      if case .say = statement { narrationCount += 1 }
      if case .lesson(.ask) = statement { narrationCount += 1 }
      if statement.isLessonStop { lessonStopCount += 1 }
    }
    #expect(narrationCount >= 3)
    #expect(lessonStopCount >= 4)
  }

  @Test(arguments: try RepositoryFiles.demos())
  func `each demo can be rewound to its start and replayed to the same state`(demo: String) throws {
    let scenario = try DemoCache.scenario(demo)
    var history = try DemoCache.finishedPlayer(demo).history
    let lastStep = history.step
    let lastStepTrace = Trace.lines(of: history.traceEvents(of: lastStep))
    let finalReplicas = history.world.replicas
    // Rewind in large jumps to save time, because a backward move may replay from the last
    // snapshot.
    let steps = stride(from: lastStep, to: 0, by: -16)
    for step in Sweep.sample(steps) {
      history.seek(step)
      let hasMoved = history.back()
      #expect(hasMoved && history.step == step - 1)
    }
    history.seek(0)
    #expect(history.step == 0)
    #expect(history.world.replicas == World(scenario.configuration).replicas)
    history.seek(lastStep)
    #expect(history.world.replicas == finalReplicas)
    #expect(Trace.lines(of: history.traceEvents(of: lastStep)) == lastStepTrace)
  }

  @Test(arguments: try RepositoryFiles.demos())
  func `each demo is unchanged by printing and reparsing`(demo: String) throws {
    let scenario = try DemoCache.scenario(demo)
    let reparsed = try Scenario(parsing: scenario.text)
    #expect(reparsed.statements == scenario.statements)
    #expect(reparsed.configuration == scenario.configuration)
  }
}

extension Trace {
  fileprivate static func lines(of traceEvents: [TraceEvent]) -> [String] {
    traceEvents.map { line($0) }
  }
}
