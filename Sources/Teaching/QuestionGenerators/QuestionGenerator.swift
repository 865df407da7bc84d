internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// Generates quiz questions about one state of a cluster, and about what would follow from it.
struct QuestionGenerator {
  let world: World
  let formatter: EventFormatter

  init(_ world: World) {
    self.world = world
    formatter = world.formatter
  }

  var cluster: Cluster { world.cluster }
  var settings: Settings { world.settings }

  /// The non-faulty replicas, which are the ones that questions ask about.
  var correct: [Replica] { world.correct.compactMap(world.pbft) }

  /// Picks a random correct replica and one of its log slots that satisfy `isWanted`.
  func place(
    _ randomSource: inout RandomSource, where isWanted: (Replica, SlotSummary) -> Bool
  ) -> (own: Replica, facts: SlotSummary)? {
    let places = correct.flatMap { own in
      world.slotsInUse(at: own).filter { $0.sequence > own.low && isWanted(own, $0) }
        .map { (own, $0) }
    }
    return places.isEmpty ? nil : randomSource.one(of: places)
  }

  func name(_ digest: Digest) -> String { formatter.name(of: digest) }

  /// Formats replicas as `R1, R2 and R3`, or as `no replica` if there are none.
  func list(_ replicas: [ReplicaID]) -> String {
    replicas.isEmpty ? "no replica" : replicas.sorted().map(\.description).listed()
  }

  /// Describes the PRE-PREPARE and the matching votes that a replica has for a sequence number.
  func evidence(_ own: Replica, _ facts: SlotSummary) -> String {
    let proposal =
      facts.prePrepare.map { "\($0.replica)'s PRE-PREPARE for \(name($0.digest))" }
      ?? "no PRE-PREPARE"
    func votes(_ votes: [SlotSummary.Vote], _ kind: String) -> String {
      let matching = votes.filter(facts.matches).map(\.replica)
      if matching.isEmpty { return "no matching \(kind)s" }
      let noun: String = matching.count == 1 ? "a matching \(kind)" : "matching \(kind)s"
      return "\(noun) from \(list(matching))"
    }
    return
      "There are \(cluster.replicaCount) replicas, and \(own.id) is in view \(own.view.name). "
      + "For \(facts.sequence.label) it has \(proposal), "
      + "\(votes(facts.preparers, "PREPARE")), and \(votes(facts.committers, "COMMIT"))."
  }

  /// Finds another correct replica for which `value` differs, to use its value as a wrong answer.
  func other<Value: Equatable>(
    than own: Replica, _ value: (Replica) -> Value?
  ) -> (id: ReplicaID, value: Value)? {
    let here = value(own)
    for replica in correct where replica.id != own.id {
      if let there = value(replica), there != here { return (replica.id, there) }
    }
    return nil
  }
}
