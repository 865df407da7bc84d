internal import PBFT
internal import Simulation

/// Explains why a replica or a client is still in an earlier epoch.
extension WaitAnalyser {
  /// Why a replica has not followed the others into the current epoch; nil if it has.
  func whyInEarlierEpoch(_ own: Replica) -> Reason? {
    guard own.view.epoch < world.members.epoch else { return nil }
    if world.isCrashed(own.id) { return down(own.id) }
    if let next = own.provenMembers {
      return Reason(
        .epochEnds(own.id, epoch: own.view.epoch, at: next.since), [earliestHelp(for: own)])
    }
    return whyNoProof(at: .replica(own.id), in: own.settings.members)
  }

  /// Explains why no replica has begun the next epoch.
  ///
  /// The explanation is for replica `id` if it is a running member, and otherwise for the correct
  /// member that has executed the most.
  mutating func whyEpochHasNotEnded(at end: SequenceNumber, seenFrom id: ReplicaID? = nil) -> Reason
  {
    let correct: [Replica] = running.filter { !world.isFaulty($0.id) }
    guard
      let own = running.first(where: { $0.id == id })
        ?? correct.max(by: { $0.lastExecuted < $1.lastExecuted })
    else {
      return whyNoView()
    }
    if let reason = whyInEarlierEpoch(own) { return reason }
    if own.transfer != nil { return transferring(own) }
    let causes: [Reason] =
      own.lastExecuted < end
      ? whyNot(.executed, own.lastExecuted.next, own.id).map { [$0] } ?? [] : whyNotStable(own)
    return Reason(.epochEnds(own.id, epoch: world.members.epoch, at: end), causes)
  }

  /// Explains why a node that knows only `knownMembers` has not received the EPOCH message that
  /// proves the next epoch.
  func whyNoProof(at late: Principal, in known: Membership) -> Reason {
    let fact: Reason.Fact = .epochUnknown(late, epoch: known.epoch + 1)
    let holders: [ReplicaID] = world.summaries.filter {
      $0.view.epoch > known.epoch && world.misbehaviour(of: $0.id) == nil
    }.map(\.id)
    let up: [Principal] = holders.filter { !world.isCrashed($0) }.map { .replica($0) }
    let proof: Envelope? = inFlight.first {
      if case .epoch(let epoch) = $0.message {
        $0.to == late && epoch.number > known.epoch
      } else {
        false
      }
    }
    if let proof { return Reason(fact, [travelling(proof)]) }
    guard !up.isEmpty else { return Reason(fact, holders.map(down)) }
    let faults: [Reason?] = up.map { fault(.epoch, $0, late) ?? fault(.epoch, late, $0) }
    let reachable: [Principal] = zip(up, faults).filter { $1 == nil }.map(\.0)
    guard !reachable.isEmpty else { return Reason(fact, faults.prefix(1).compactMap(\.self)) }
    let question: Envelope? = inFlight.first {
      $0.from == late && reachable.contains($0.to) && $0.message.kind == .epoch
    }
    return Reason(
      fact, [question.map(travelling) ?? contact(between: late, in: known, and: reachable)])
  }

  /// Returns the event that would connect a lagging node with a holder of the epoch proof.
  ///
  /// That is a client's retry, or a STATUS from whichever replica knows of the other.
  private func contact(between late: Principal, in known: Membership, and holders: [Principal])
    -> Reason
  {
    guard case .replica(let id) = late else {
      return fault(.reply, holders[0], late) ?? repair(late, holders[0])
    }
    if behaviour(of: id, affecting: .status) != nil { return earliestHelp(for: replica(id)) }
    if let fellow = known.replicas.map(Principal.replica).first(where: holders.contains) {
      return repair(late, fellow)
    }
    if world.members.contains(id) { return repair(holders[0], late) }
    return known.replicas.first(where: world.isCrashed).map(down) ?? earliestHelp(for: replica(id))
  }
}
