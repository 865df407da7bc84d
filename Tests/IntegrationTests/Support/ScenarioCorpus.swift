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
  /// The rule results collected from all the scenarios.
  struct Results: Sendable {
    var coverage = Coverage()
    var examples = CatalogueExamples()
    var carried = ObservedQuantities()
    /// The errors and failed expectations.
    var failures: [String] = []
  }

  /// Returns the paths of the test scenarios and the demos, relative to the root.
  static func files() throws -> [String] {
    let folder = "Tests/IntegrationTests/ScenarioFiles"
    let stories = try RepositoryFiles.folders(in: folder).filter { $0.hasSuffix(".pbft") }
    let cousins = try RepositoryFiles.folders(in: "\(folder)/CrashTolerant").map {
      "CrashTolerant/\($0)"
    }
    let combined = try RepositoryFiles.folders(in: "\(folder)/Combined").map { "Combined/\($0)" }
    return try (stories + cousins + combined).map { "\(folder)/\($0)" } + RepositoryFiles.demos()
  }

  /// The results of all the scenarios, computed once and shared between tests.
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
    // The cluster-size rule is checked before a simulation exists, so its results are added
    // separately.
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
      // Real signatures would take most of the time, and do not change any result.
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

  /// Replays a scenario and periodically records the reasons why requests and sequence numbers are
  /// waiting.
  private static func reason(_ file: String, into told: inout Results) {
    guard var scenario = try? Scenario(parsing: RepositoryFiles.text(of: file)) else { return }
    scenario.configuration.scheme = .ideal
    var world = World(scenario.configuration)
    for command in scenario.commands {
      if case .run(let duration) = command {
        // Sample every 100 ms during the first two seconds.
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
