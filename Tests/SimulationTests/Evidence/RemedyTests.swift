import Evidence
import Explanations
import Language
import PBFT
import Search
import SeedSupport
import Simulation
import Testing

/// Applying a remedy that an explanation suggests must change that explanation or end the wait.
@Suite struct `Suggested remedies` {
  static let parts = 4
  static let count = 64

  @Test(arguments: 0..<parts)
  func `every suggested remedy can be applied and changes the explanation`(part: Int) {
    var tried = 0
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.count) {
      var storm = RandomWalk(seed: seed)
      for _ in 0..<3 {
        storm.injectFaults(rounds: 40)
        tried += follow(storm.world, seed)
      }
    }
    #expect(tried > 100 || Seeds.chosen != nil)
  }

  @Test(arguments: FaultyCluster.allCases)
  func `remedies change the explanation under reconfiguration, VR and Multi-Paxos`(cluster: FaultyCluster) {
    // With seed 185 two VR replicas recover at once.
    let tried = (Seeds.part(0, of: 1, outOf: 30) + [185]).reduce(0) {
      $0 + follow(cluster.world(seed: $1), $1)
    }
    #expect(tried > 100 || Seeds.chosen != nil)
  }

  private func follow(_ world: World, _ seed: UInt64) -> Int {
    var tried = 0
    for waiting in world.progress() {
      let name = RequestName(waiting.request)
      tried += follow(waiting.reason.remedies, in: world, "\(name) waits", seed) { world in
        world.progress().first { RequestName($0.request) == name }?.reason
      }
    }
    for replica in world.summaries {
      let n = replica.lastExecuted.next
      guard let reason = world.whyNot(.executed, n, at: replica.id) else { continue }
      let remedies = world.remedies(for: reason, .executed, n, at: replica.id).acts
      tried += follow(remedies, in: world, "\(replica.id) has not executed \(n)", seed) {
        $0.whyNot(.executed, n, at: replica.id)
      }
    }
    return tried
  }

  /// Applies each remedy to a copy of the simulation and checks that the explanation changes.
  ///
  /// Returns the number of remedies.
  private func follow(
    _ remedies: [Command], in world: World, _ question: String, _ seed: UInt64,
    ask: (World) -> Reason?
  ) -> Int {
    let formatter = EventFormatter(world)
    let before = ask(world).map(formatter.sentence)
    for remedy in remedies {
      var copy = world
      do {
        _ = try copy.perform(remedy)
        if ask(copy).map(formatter.sentence) == before {
          fail("\(question): \(remedy.text) changes nothing of: \(before ?? "")", seed)
        }
      } catch { fail("\(question): \(remedy.text) is refused: \(error)", seed) }
    }
    return remedies.count
  }
}
