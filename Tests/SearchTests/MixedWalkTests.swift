import Language
import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import pbftscope

/// Runs the first seeds of the `soak --mixed` command.
@Suite struct `Random runs with features combined` {
  @Test(arguments: 0..<2)
  func `random runs that combine features keep every invariant, and all replicas catch up`(
    part: Int
  ) {
    var reconfigured: [(settings: Settings, size: Int)] = []
    // Regression seeds: the first leaves a replica behind with a conflicting proposal, and the
    // second with a conflicting vote.
    let conflictSeed: UInt64 = part == 0 ? 22_038 : 5_021_215
    // Regression seeds for two rare cases: a proposal arrives too late for the clock bound, and
    // only one correct replica has executed a batch.
    let rareCaseSeed: UInt64 = part == 0 ? 44_464 : 41_439
    for seed in Seeds.part(part, of: 2, outOf: 300) + [conflictSeed, rareCaseSeed] {
      var walk = RandomWalk(seed: seed, mixed: true, optimised: seed != conflictSeed)
      walk.finish()
      for problem in walk.outcome.problemDescriptions { fail(problem, seed) }
      if walk.outcome.statistics.abandonedRuns > 0 { fail("given up", seed) }
      if walk.world.members.epoch > 0 {
        reconfigured.append((walk.world.settings, walk.world.cluster.replicaCount))
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(reconfigured.count { $1 < $0.cluster.replicaCount } > 10)
    #expect(reconfigured.count { $1 > $0.cluster.replicaCount } > 10)
    #expect(
      reconfigured.map(\.settings).contains {
        $0.clockBound != nil && $0.outstanding > 1 && $0.batchSize > 1
      })
    #expect(
      reconfigured.map(\.settings).contains {
        $0.usesMACs && $0.executesTentatively && $0.hasFastReads && $0.usesDigestReplies
      })
  }

  @Test
  func `a random run finds that one Byzantine replica stalls view changes in release 93a83adb`()
    throws
  {
    var legacyWalk = RandomWalk(seed: 13, mixed: true, like: .third)
    legacyWalk.finish()
    #expect(legacyWalk.outcome.livenessFailure?.contains("from view 2.0 to view 2.3") == true)
    // A failing run is saved as a scenario, so each of its commands must survive printing and
    // parsing.
    let lines =
      ["world " + legacyWalk.world.configuration.text] + legacyWalk.trial.commands.map(\.text)
    let saved = try Scenario(parsing: lines.joined(separator: "\n"))
    #expect(saved.lines.map(\.statement) == legacyWalk.trial.commands.map { .command($0) })
  }
}
