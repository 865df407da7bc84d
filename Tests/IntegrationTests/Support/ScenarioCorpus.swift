import Evidence
import Explanations
import Foundation
import Language
import PBFT
import Scenarios
import Simulation

/// The scenarios that are played for rule coverage.
///
/// Each test scenario shows a few rejections, and the demos show the rest.
enum ScenarioCorpus {
  /// What the rules decided in all the scenarios.
  struct Results: Sendable {
    var coverage = Coverage()
    var examples = CatalogueExamples()
    var carried = ObservedQuantities()
    /// The mistakes and the failed expectations.
    var failures: [String] = []
  }

  /// The stories and the demos, by path from the root, in order.
  static func files() throws -> [String] {
    let folder = "Tests/IntegrationTests/ScenarioFiles"
    let stories = try RepositoryFiles.folders(in: folder).filter { $0.hasSuffix(".pbft") }
    let cousins = try RepositoryFiles.folders(in: "\(folder)/CrashTolerant").map {
      "CrashTolerant/\($0)"
    }
    let combined = try RepositoryFiles.folders(in: "\(folder)/Combined").map { "Combined/\($0)" }
    return try (stories + cousins + combined).map { "\(folder)/\($0)" } + RepositoryFiles.demos()
  }

  /// Everything, played once.
  static let all: Results = {
    var told = Results()
    for file in (try? files()) ?? [] {
      play(file, into: &told)
      reason(file, into: &told)
    }
    for file in (try? RepositoryFiles.ablations()) ?? [] {
      play(file, into: &told)
      play(file, withRules: true, into: &told)
    }
    // Whether a world can be made is decided before there is one.
    for settings in [Settings(), Settings(cluster: .three)] {
      told.coverage = .merge(told.coverage, Coverage(of: settings))
      told.examples.note(settings.size, EventFormatter(cluster: settings.cluster))
      told.carried.note(settings.size)
    }
    return told
  }()

  private static func play(_ file: String, withRules: Bool = false, into told: inout Results) {
    do {
      var scenario = try Scenario(parsing: RepositoryFiles.text(of: file))
      // Signing takes the most time, and changes nothing that is told.
      scenario.configuration.scheme = .ideal
      var player = ScenarioPlayer(scenario, withRules: withRules)
      var traceEvents: [TraceEvent] = []
      try player.play { traceEvents += $1 }
      note(traceEvents, in: player.history.world, &told)
      for mirroredSimulation in player.mirrors {
        var beside: [TraceEvent] = []
        mirroredSimulation.history.visit(1...max(1, mirroredSimulation.history.end)) {
          beside += $0
        }
        note(beside, in: mirroredSimulation.world, &told)
      }
      for outcome in player.outcomes where !outcome.passed {
        told.failures.append(
          "\(file): line \(outcome.line): \(outcome.text): \(outcome.failure ?? "")")
      }
    } catch { told.failures.append("\(file): \(error)") }
  }

  private static func note(_ traceEvents: [TraceEvent], in world: World, _ told: inout Results) {
    let formatter = EventFormatter(world)
    for traceEvent in traceEvents {
      told.examples.note(traceEvent, formatter)
      told.carried.note(traceEvent)
    }
    told.coverage = .merge(told.coverage, world.coverage)
  }

  /// Asks, every so often, why each request waits and why each number has come no further.
  private static func reason(_ file: String, into told: inout Results) {
    guard var scenario = try? Scenario(parsing: RepositoryFiles.text(of: file)) else { return }
    scenario.configuration.scheme = .ideal
    var world = World(scenario.configuration)
    for command in scenario.commands {
      if case .run(let duration) = command {
        // In the first seconds often.
        let end = world.now + duration
        for _ in 0..<20 where world.now + .milliseconds(100) < end {
          _ = try? world.perform(.run(.milliseconds(100)))
          ask(world, &told)
        }
        let rest = Duration(microseconds: end.microseconds - world.now.microseconds)
        _ = try? world.perform(.run(rest))
        ask(world, &told)
      } else {
        _ = try? world.perform(command)
        ask(world, &told)
      }
    }
  }

  private static func ask(_ world: World, _ told: inout Results) {
    guard let known = world.protocol else { return }
    let formatter = EventFormatter(world)
    for waiting in world.progress() { told.examples.note(waiting.reason, formatter) }
    for replica in world.machines {
      for n in 1...3 {
        for milestone in [Milestone.all(in: known)[0], .executed] {
          guard let reason = world.whyNot(milestone, SequenceNumber(n), at: replica) else {
            continue
          }
          told.examples.note(reason, formatter)
        }
      }
    }
  }
}
