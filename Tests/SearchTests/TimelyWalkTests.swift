import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import SoakTest
@testable import pbftscope

@Suite struct `Random runs on timely links` {
  @Test
  func `no correct replica times out on a correct primary`() {
    var totals = RandomWalkStatistics()
    for seed in Seeds.sweep(1...800) {
      let outcome = TimelyWalk.outcome(of: seed, mixed: true)
      for problem in outcome.problemDescriptions { fail(problem, seed) }
      totals.add(outcome.statistics)
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(
      Set(totals.rejections.map(\.rule)).isSuperset(of: [
        .withinWatermarks, .bufferBound, .sameEpoch, .keyCurrent, .clientWindow,
      ]))
    #expect(totals.enteredViewCount > Sweep.threshold(200))
  }

  @Test func `release 0.4 fails with every rule on, and the reduced scenario shows it`() throws {
    let outcomes = (1...500).lazy.map { TimelyWalk.outcome(of: $0, like: .fourth) }
    let failure = try #require(
      outcomes.first { !$0.isSuccess && $0.configuration.settings.rulesOff.isEmpty })
    let reduced = Minimiser.minimised(failure, maxReplays: 100)
    #expect(reduced.commands.count < failure.commands.count)
    #expect(reduced.commands.starts(with: failure.commands.prefix(failure.setupCommandCount)))
    var scenario = try Scenario(parsing: reduced.scenario.text)
    for release in [Release.fourth, nil] {
      scenario.configuration.settings.emulatedRelease = release
      var player = ScenarioPlayer(scenario)
      try player.play()
      #expect(player.outcomes.map(\.passed) == [release == nil])
    }
  }

  @Test func `the bound for six clients and the default settings is T / 18`() {
    let bound = TimelyBound(
      settings: Settings(), pendingRequestCount: 6, hasViewChanges: false, allowsForResend: false)
    #expect(bound.maxDelay.microseconds == 2_000_000 / 18)
  }

  @Test(arguments: [("NEW-VIEW", []), ("PRE-PREPARE", [1])])
  func `a rejected time excuses a view only if the proposal itself was late`(
    delayed: String, views: [Int]
  ) throws {
    let scenario = try Scenario(
      parsing: """
        world clock=200ms latency=50ms compat=0.4 scheme=ideal
        crash R0
        delay \(delayed) R1>R3 300ms
        request alice get x
        run 5s
        """)
    var soakRun = SoakRun(scenario.configuration, mixed: true)
    for command in scenario.commands { soakRun.attempt(command) }
    #expect(soakRun.world.holds(.refused(.clockNear, .anyCorrect)))
    #expect(soakRun.lateProposals.views.map(\.number) == views)
  }
}
