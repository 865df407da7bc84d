internal import CrashTolerant
internal import Evidence
internal import Explanations
package import Language
internal import PBFT
package import Simulation

extension AnswerExpression {
  /// Evaluates the expression in the simulation's current state.
  ///
  /// - Throws: `CommandError` if the expression does not apply to this cluster or protocol, or if
  ///   it has the form `answer if condition` and the condition is false.
  package func value(in world: World) throws(CommandError) -> AnswerValue {
    switch self {
    case .conditionHolds(let condition):
      try world.validate(condition)
      return .boolean(world.holds(condition))
    case .replicasSatisfying(let condition):
      try world.validate(condition)
      return .replicas(world.members.replicas.filter { world.holds(condition.scoped(to: $0)) })
    case .watchExpression(let watchExpression):
      try world.validate(watchExpression)
      return AnswerValue(world.value(of: watchExpression))
    case .primary(let view): return .replica(world.settings(of: view).primary(of: view))
    case .sentMessageCount(let pattern): return .number(world.copiesSent(like: pattern))
    case .votes(let replica, let kind, let n):
      return .number(try world.tally(of: kind, n, at: replica).have)
    case .missingVotes(let replica, let kind, let n):
      let tally = try world.tally(of: kind, n, at: replica)
      return .number(max(tally.need - tally.have, 0))
    case .digest(let replica, let n):
      let digest = world.digest(at: n, of: replica)
      return .digest(digest.map(world.formatter.name) ?? "none")
    case .proposals(let replica):
      try world.require(.certificates)
      let prePrepares = world.pbftReplica(replica)?.newView?.prePrepares ?? []
      return .proposals(
        prePrepares.map { AnswerValue.Proposal($0.sequence, world.formatter.name(of: $0.digest)) })
    case .size(.n): return .number(world.cluster.replicaCount)
    case .size(.f): return .number(world.cluster.faultsTolerated)
    case .size(.quorum): return .number(world.cluster.quorum)
    case .literal(let literal, let condition):
      if let condition {
        try world.validate(condition)
        guard world.holds(condition) else {
          throw CommandError(
            "the scenario's answer is \(literal.text), but its condition `\(condition.text)` is false"
          )
        }
      }
      return literal
    }
  }
}

extension World {
  /// Returns how many votes of a kind a replica has counted for sequence number `n`, and how many
  /// it needs.
  fileprivate func tally(
    of kind: Message.Kind, _ n: SequenceNumber, at replica: ReplicaID
  ) throws(CommandError) -> (have: Int, need: Int) {
    guard let replicaState = pbftReplica(replica) else {
      return try voteTallyAtLeader(of: kind, n, at: replica)
    }
    let slot = slotSummary(of: n, at: replicaState)
    switch kind {
    case .prePrepare: return (slot.prePrepare == nil ? 0 : 1, 1)
    case .prepare: return (slot.prepareTally.have, slot.prepareTally.need)
    case .commit: return (slot.commitTally.have, slot.commitTally.need)
    case .checkpoint:
      let tally = checkpointTally(of: n, at: replicaState).tally
      return (tally.have, tally.need)
    default:
      throw CommandError("PBFT has no \(kind.rawValue) message", help: "ask for PREPARE or COMMIT")
    }
  }

  /// Returns the vote count for VR and Multi-Paxos, where only the leader counts votes.
  private func voteTallyAtLeader(of kind: Message.Kind, _ n: SequenceNumber, at replica: ReplicaID)
    throws(CommandError) -> (have: Int, need: Int)
  {
    try require(.inspection)
    let voteKind: Message.Kind = settings.protocol.commitVoteKind
    guard kind == voteKind, summary(of: replica).isLeader else {
      throw CommandError(
        "in \(protocolName) only the leader counts votes, and the votes are \(voteKind.rawValue) messages",
        help: "ask the leader, as in `R0 has \(voteKind.rawValue) \(n.number)`")
    }
    if let replicaState = viewstampedReplica(replica) {
      return (replicaState.acknowledgementCount(for: n), settings.voteThresholds.prepares)
    }
    // Multi-Paxos discards the votes once a value is chosen, so report that no more votes are
    // needed.
    return (
      paxosReplica(replica)?.votes(for: n)?.count ?? 0,
      hasReached(.chosen, n, at: replica) ? 0 : settings.voteThresholds.quorum
    )
  }
}

extension AnswerValue {
  /// Creates a quiz answer from the value of a watch expression.
  init(_ value: WatchExpression.Value) {
    switch value {
    case .number(let number): self = .number(number)
    case .status(let status): self = .word(status.rawValue)
    case .milestone(let latestPhase): self = .word(latestPhase?.name ?? "not proposed")
    case .text(let text): self = .word(text ?? "nothing")
    }
  }
}
