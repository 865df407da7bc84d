import Evidence
import Language
import PBFT
import Search
import Simulation
import Testing

@Suite struct `The predicate committed` {
  private let n = SequenceNumber(1)

  /// Lets one replica after another prepare, of which f are faulty and report nothing.
  @Test(arguments: 4...16)
  func `holds exactly when every choice of VIEW-CHANGEs keeps the request`(size: Int) throws {
    var random = RandomSource(UInt64(size))
    for faultyCount in Set([0, (size - 1) / 3]).sorted() {
      let configuration = try Configuration(
        parsing: "scheme=ideal n=\(size)", base: Configuration())
      var history = History(configuration)
      func give(_ line: String) throws {
        try history.perform(Command(parsing: line, in: Vocabulary(configuration)))
      }
      var remaining = history.world.machines
      func next() -> ReplicaID { remaining.remove(at: random.integer(in: 0...remaining.count - 1)) }
      let faulty = (0..<faultyCount).map { _ in next() }
      try give("request alice append x a")
      for id in faulty { try give("misbehave \(id) hide-proofs") }
      var truths: Set<Bool> = []
      while !remaining.isEmpty, !truths.contains(true) {
        let id = next()
        try give("advance \(id) prepared 1")
        let isShown = LogPredicates(n, at: id, in: history.world).committed == .holds
        #expect(isShown == doesEveryChoiceKeepRequest(in: history.world, hiddenBy: faulty), "\(id)")
        truths.insert(isShown)
      }
      #expect(truths == [false, true])
    }
  }

  private func doesEveryChoiceKeepRequest(in world: World, hiddenBy faulty: [ReplicaID]) -> Bool {
    let messages = world.pbftReplicas.compactMap { replica -> ViewChange? in
      // A replica that hides its certificate reports what it would have at the start.
      let reporter =
        faulty.contains(replica.id) ? World(world.configuration).pbftReplica(replica.id) : replica
      return reporter?.prospectiveViewChange(for: View(1))
    }
    let reporting = messages.filter { !$0.prepared.isEmpty }
    let silent = messages.filter(\.prepared.isEmpty)
    let quorum = world.cluster.quorum
    // The choices differ only in how many reports they have.
    return (0...quorum).allSatisfy { count in
      let choice = Array(reporting.prefix(count) + silent.prefix(quorum - count))
      guard choice.count == quorum else { return true }
      guard
        case .decided(let selection) = Selection.choose(
          from: choice, by: world.members, logSize: world.settings.logSize, rulesOff: world.rulesOff
        )
      else { return false }
      return selection.rows.contains { $0.sequence == n && $0.digest != Batch.null.digest }
    }
  }
}
