import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import SoakTest
@testable import pbftscope

/// Tries every set of faults for up to four replicas, and a random set for five to seven.
@Suite struct `Crash points` {
  /// Returns the number of crash points tried.
  private func check(
    _ protocol: ReplicationProtocol, seedCount: UInt64, _ coverage: CrashPointWalk.Coverage
  ) -> Int {
    Seeds.sweep(1...seedCount).reduce(0) { count, seed in
      let setup = CrashPointSetup(seed: seed, of: `protocol`, mixed: `protocol` == .pbft)
      let outcome = CrashPointWalk.outcome(of: setup, trying: coverage)
      for problem in outcome.problemDescriptions { fail(problem, seed) }
      return count + outcome.statistics.crashPointCount
    }
  }

  @Test(arguments: ReplicationProtocol.allCases)
  func `the cluster keeps serving after a crash at every step`(protocol: ReplicationProtocol) {
    let count = check(`protocol`, seedCount: 3, .everyStep)
    #expect(count > Sweep.threshold(300) || Seeds.fromEnvironment != nil)
    if Sweep.isExtended { print("\(`protocol`.name): \(count) crash points") }
  }

  @Test(arguments: ReplicationProtocol.allCases)
  func `the cluster keeps serving after a crash at random steps`(protocol: ReplicationProtocol) {
    let count = check(`protocol`, seedCount: 300, .sample(4))
    #expect(count > Sweep.threshold(800) || Seeds.fromEnvironment != nil)
  }

  // Of two faulty replicas among six, at most one may be Byzantine.
  @Test(arguments: [
    ("n=4", 4 * 2, 1), ("n=6", 15 * 3, 2), ("n=7", 21 * 4, 2), ("protocol=vr n=5", 10, 2),
  ])
  func `the sets of faults are all the largest that are tolerated`(
    settings: String, setCount: Int, size: Int
  ) throws {
    let soakRun = SoakRun(try Scenario(parsing: "world \(settings)\n").configuration)
    let choice = LastingFaults.Choice(soakRun: soakRun, requestedMembers: nil)
    let sets = Set(choice.largestSets())
    #expect(
      sets.count == setCount && sets.allSatisfy { $0.crashed.count + $0.silent.count == size })
    var random = RandomSource(1)
    for _ in 0..<20 { #expect(sets.contains(choice.randomLargestSet(&random))) }
  }

  @Test func `release 0.5 stalls, and the reduced scenario shows it`() throws {
    let outcomes = (1...500).lazy.map {
      CrashPointWalk.outcome(
        of: CrashPointSetup(seed: $0, mixed: true, like: .fifth), trying: .sample(4))
    }
    let failure = try #require(outcomes.first { !$0.isSuccess })
    let reduced = Minimiser.minimised(failure, maxReplays: 20)
    var scenario = try Scenario(parsing: reduced.scenario.text)
    for release in [Release.fifth, nil] {
      scenario.configuration.settings.emulatedRelease = release
      var player = ScenarioPlayer(scenario)
      try player.play()
      #expect(player.outcomes.map(\.passed) == [release == nil])
    }
  }

  @Test(arguments: ReplicationProtocol.allCases)
  func `soak tries crash points`(protocol: ReplicationProtocol) {
    var campaign = FuzzCampaign(of: `protocol`, rulesOff: Settings(of: `protocol`).rulesOff)
    campaign.run(seeds: 1...4)
    #expect(campaign.statistics.crashPointCount > 8 && campaign.statistics.runCount == 4)
  }
}
