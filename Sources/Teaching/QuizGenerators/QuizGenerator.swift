internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Generates quiz questions about a cluster's current state, and about what would happen next.
struct QuizGenerator {
  let world: World
  let formatter: EventFormatter

  init(_ world: World) {
    self.world = world
    formatter = world.formatter
  }

  var cluster: Cluster { world.cluster }
  var settings: Settings { world.settings }

  /// The non-faulty replicas, which are the ones that questions ask about.
  var correctReplicas: [Replica] {
    world.correctReplicas.filter(world.members.contains).compactMap(world.pbftReplica)
  }

  /// Whether the state is one that the paper allows: primaries in turn, fixed members, at most f Byzantine replicas
  /// and no violation.
  var isStateCoveredByPaper: Bool {
    settings.primaries == .inTurn && world.members.epoch == 0 && world.pendingMembers == nil
      && world.violations.isEmpty
      && world.guarantee.status != .noGuarantee
  }

  /// Returns whether all that the replica has reached for a sequence number follows from its votes in
  /// its current view, which is all that a question describes.
  func dependsOnlyOnCurrentView(_ slot: SlotSummary, at replica: Replica) -> Bool {
    let isPrepared: Bool = slot.prepareTally.isReached
    return replica.isActive && slot.prePrepare?.view == replica.view && slot.batch != nil
      && Milestone.prepared.isReached(slot.sequence, at: replica) == isPrepared
      && Milestone.committed.isReached(slot.sequence, at: replica)
        == (isPrepared && slot.commitTally.isReached)
  }

  /// Picks a random log slot that satisfies `isWanted`, together with its replica.
  ///
  /// Only correct replicas' slots above the low watermark are considered.
  func randomSlot(
    _ randomSource: inout RandomSource, where isWanted: (Replica, SlotSummary) -> Bool
  ) -> (replica: Replica, slot: SlotSummary)? {
    let candidates = correctReplicas.flatMap { replica in
      world.slotsInUse(at: replica).filter {
        $0.sequence > replica.lowWatermark && dependsOnlyOnCurrentView($0, at: replica)
          && isWanted(replica, $0)
      }
      .map { (replica, $0) }
    }
    return candidates.isEmpty ? nil : randomSource.randomElement(of: candidates)
  }

  func name(_ digest: Digest) -> String { formatter.name(of: digest) }

  /// Formats replicas as `R1, R2 and R3`, or as `no replica` if there are none.
  func replicaListText(_ replicas: [ReplicaID]) -> String {
    replicas.isEmpty ? "no replica" : replicas.allNames
  }

  /// Describes the PRE-PREPARE and the matching votes that a replica has for a sequence number.
  func slotDescription(_ replica: Replica, _ slot: SlotSummary) -> String {
    let prePrepareText =
      slot.prePrepare.map { "\($0.replica)'s PRE-PREPARE for \(name($0.digest))" }
      ?? "no PRE-PREPARE"
    func describeVotes(_ votes: [SlotSummary.Vote], _ kind: String) -> String {
      let matchingVoters = votes.filter(slot.matches).map(\.replica)
      if matchingVoters.isEmpty { return "no matching \(kind)s" }
      let matchingVotesText: String =
        matchingVoters.count == 1 ? "a matching \(kind)" : "matching \(kind)s"
      return "\(matchingVotesText) from \(replicaListText(matchingVoters))"
    }
    return
      "There are \(cluster.replicaCount) replicas. \(replica.id) is in view \(replica.view.name) and has executed "
      + (replica.lastExecuted == .zero ? "nothing. " : "up to \(replica.lastExecuted.label). ")
      + "For \(slot.sequence.label) it has \(prePrepareText), "
      + "\(describeVotes(slot.prepareVotes, "PREPARE")), and \(describeVotes(slot.commitVotes, "COMMIT"))."
  }

  /// Finds a non-faulty replica whose `value` differs from that of `questionReplica`.
  ///
  /// The quiz offers the differing value as a wrong answer.
  func differingReplica<Value: Equatable>(
    than questionReplica: Replica, _ value: (Replica) -> Value?
  ) -> (id: ReplicaID, value: Value)? {
    let correctValue = value(questionReplica)
    for replica in correctReplicas where replica.id != questionReplica.id {
      if let otherValue = value(replica), otherValue != correctValue {
        return (replica.id, otherValue)
      }
    }
    return nil
  }
}
