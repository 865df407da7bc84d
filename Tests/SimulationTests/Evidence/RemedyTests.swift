import Evidence
import Explanations
import Language
import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

/// Tests the untried commands of a `Reason`, among which a diagnosis looks for a remedy.
///
/// Each command must either end the wait or change the reason that is reported for the wait.
@Suite struct `Commands suggested for unblocking a request` {
  static let seedCount: UInt64 = 64

  @Test
  func `a suggested command unblocks a request or changes the reason why it is blocked`() {
    var remedyCount = 0
    for seed in Seeds.sweep(1...Self.seedCount) {
      var walk = RandomWalk(seed: seed)
      for _ in 0..<3 {
        walk.injectFaults(rounds: 40)
        remedyCount += checkRemedies(walk.world, seed)
      }
    }
    #expect(remedyCount > Sweep.threshold(400) || Seeds.fromEnvironment != nil)
  }

  @Test(arguments: FaultyClusterKind.allCases)
  func `suggested commands also take effect in VR, Multi-Paxos and reconfigurable PBFT`(
    cluster: FaultyClusterKind
  ) {
    // Seed 185 covers the case in which two VR replicas are recovering at the same time.
    let remedyCount = Seeds.sweep(1...30, keeping: [185]).reduce(0) {
      $0 + checkRemedies(cluster.world(seed: $1), $1)
    }
    #expect(remedyCount > Sweep.threshold(100) || Seeds.fromEnvironment != nil)
  }

  private func checkRemedies(_ world: World, _ seed: UInt64) -> Int {
    var remedyCount = 0
    for waitingRequest in world.waitingRequests() {
      let name = RequestName(waitingRequest.request)
      remedyCount += checkRemedies(waitingRequest.reason.remedies, in: world, "\(name) waits", seed)
      {
        world in
        world.waitingRequests().first { RequestName($0.request) == name }?.reason
      }
    }
    for replica in world.summaries {
      let n = replica.lastExecuted.next
      guard let reason = world.whyNot(.executed, n, at: replica.id) else { continue }
      remedyCount += checkRemedies(
        reason.remedies, in: world, "\(replica.id) has not executed \(n)", seed
      ) {
        $0.whyNot(.executed, n, at: replica.id)
      }
    }
    return remedyCount
  }

  /// Performs each suggested command on its own copy of the simulation, and checks that the result
  /// of `explain` changes.
  ///
  /// Returns the number of commands.
  private func checkRemedies(
    _ remedies: [Command], in world: World, _ waitDescription: String, _ seed: UInt64,
    explain: (World) -> Reason?
  ) -> Int {
    let formatter = EventFormatter(world)
    // A sentence rounds the time of the next event, which a short `run` changes only slightly.
    func nextTimes(_ reason: Reason) -> [Instant] {
      if case .next(let time) = reason.fact { [time] } else { reason.causes.flatMap(nextTimes) }
    }
    func explanation(in world: World) -> String? {
      explain(world).map { "\(formatter.sentence($0)) \(nextTimes($0).map(\.microseconds))" }
    }
    let originalExplanation = explanation(in: world)
    for remedy in remedies {
      var worldCopy = world
      do {
        _ = try worldCopy.perform(remedy)
        if explanation(in: worldCopy) == originalExplanation {
          fail(
            "\(waitDescription): \(remedy.text) changes nothing of: \(originalExplanation ?? "")",
            seed)
        }
      } catch { fail("\(waitDescription): \(remedy.text) is refused: \(error)", seed) }
    }
    return remedies.count
  }
}
