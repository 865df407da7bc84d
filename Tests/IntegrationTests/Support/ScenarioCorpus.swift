import Evidence
import Explanations
import Foundation
import Language
import PBFT
import Scenarios
import Simulation

/// The test scenarios and demos that together exercise every protocol rule.
///
/// Each test scenario sends messages that violate a few of the rules. The demos cover the remaining
/// rules.
enum ScenarioCorpus {
  /// The outcomes of protocol rule checks, collected from all the scenarios.
  struct Results: Sendable {
    var coverage = Coverage()
    var sampleExplanations = RuleExampleSentences()
    var ruleValueRecorder = RuleValueRecorder()
    /// The errors and failed expectations.
    var failures: [String] = []
  }

  /// Returns the paths of the test scenarios and the demos, relative to the repository root.
  static func files() throws -> [String] {
    let folder = "Tests/IntegrationTests/ScenarioFiles"
    let pbftScenarios = try RepositoryFiles.entryNames(in: folder).filter { $0.hasSuffix(".pbft") }
    let nestedScenarios = try ["CrashTolerant", "Combined", "Timely", "ToleratedCrashes"].flatMap {
      subfolder in
      try RepositoryFiles.entryNames(in: "\(folder)/\(subfolder)").map { "\(subfolder)/\($0)" }
    }
    return try (pbftScenarios + nestedScenarios).map { "\(folder)/\($0)" } + RepositoryFiles.demos()
  }

  /// The results of all the scenarios, computed once and shared between tests.
  static let combinedResults: Results = {
    var results = Results()
    for file in (try? files()) ?? [] {
      play(file, into: &results)
      sampleWaitReasons(file, into: &results)
    }
    for file in (try? RepositoryFiles.disabledRuleDemos()) ?? [] {
      play(file, into: &results)
      play(file, enablingAllRules: true, into: &results)
    }
    // The cluster size is checked before a simulation starts, so no trace contains that check.
    // Record it here, for one valid cluster and one that is too small.
    for settings in [Settings(), Settings(cluster: .three)] {
      results.coverage = .merge(results.coverage, Coverage(of: settings))
      results.sampleExplanations.record(
        settings.clusterSizeResult, EventFormatter(cluster: settings.cluster))
      results.ruleValueRecorder.record(settings.clusterSizeResult)
    }
    return results
  }()

  private static func play(
    _ file: String, enablingAllRules: Bool = false, into results: inout Results
  ) {
    do {
      var scenario = try DemoCache.scenario(file)
      // Real signatures would take most of the time, and do not change any result.
      scenario.configuration.scheme = .ideal
      var player = ScenarioPlayer(scenario, keepsRulesEnabled: enablingAllRules)
      var traceEvents: [TraceEvent] = []
      try player.play { traceEvents += $1 }
      record(traceEvents, in: player.history.world, &results)
      for comparedSimulation in player.comparedSimulations {
        var comparedSimulationEvents: [TraceEvent] = []
        comparedSimulation.history.visit(1...max(1, comparedSimulation.history.end)) {
          comparedSimulationEvents += $0
        }
        record(comparedSimulationEvents, in: comparedSimulation.world, &results)
      }
      for outcome in player.outcomes where !outcome.passed {
        results.failures.append(
          "\(file): line \(outcome.line): \(outcome.text): \(outcome.failure ?? "")")
      }
    } catch { results.failures.append("\(file): \(error)") }
  }

  private static func record(_ traceEvents: [TraceEvent], in world: World, _ results: inout Results)
  {
    let formatter = EventFormatter(world)
    for traceEvent in traceEvents {
      results.sampleExplanations.record(traceEvent, formatter)
      results.ruleValueRecorder.record(traceEvent)
    }
    results.coverage = .merge(results.coverage, world.coverage)
  }

  /// Replays a scenario, pausing regularly to record why requests have not completed yet.
  private static func sampleWaitReasons(_ file: String, into results: inout Results) {
    guard var scenario = try? DemoCache.scenario(file) else { return }
    scenario.configuration.scheme = .ideal
    var world = World(scenario.configuration)
    for command in scenario.commands {
      if case .run(let duration) = command {
        // Sample every 100 ms during the first two seconds.
        let end = world.now + duration
        for _ in 0..<20 where world.now + .milliseconds(100) < end {
          _ = try? world.perform(.run(.milliseconds(100)))
          recordWaitReasons(world, &results)
        }
        let remainingTime = Duration(microseconds: end.microseconds - world.now.microseconds)
        _ = try? world.perform(.run(remainingTime))
        recordWaitReasons(world, &results)
      } else {
        _ = try? world.perform(command)
        recordWaitReasons(world, &results)
      }
    }
  }

  private static func recordWaitReasons(_ world: World, _ results: inout Results) {
    guard let replicationProtocol = world.protocol else { return }
    let formatter = EventFormatter(world)
    for waitingRequest in world.waitingRequests() {
      results.sampleExplanations.record(waitingRequest.reason, formatter)
    }
    for replica in world.machines {
      for n in 1...3 {
        for milestone in [Milestone.all(in: replicationProtocol)[0], .executed] {
          guard let reason = world.whyNot(milestone, SequenceNumber(n), at: replica) else {
            continue
          }
          results.sampleExplanations.record(reason, formatter)
        }
      }
    }
  }
}
