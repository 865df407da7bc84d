internal import PBFT
internal import Simulation

/// Explains why the execution of a sequence number is not final, with tentative execution and
/// decision forwarding.
extension WaitAnalyser {
  /// Why a sequence number has not reached a milestone at a replica; nil if it has.
  mutating func whyNot(_ milestone: Milestone, _ n: SequenceNumber, _ id: ReplicaID) -> Reason? {
    guard let byVotes = whyNotByVotes(milestone, n, id) else { return nil }
    guard world.settings.hasOptimisations, milestone == .executed, !world.isCrashed(id) else {
      return byVotes
    }
    // An earlier reason in the chain already explains this fact.
    if case .notYet(id, .executed, n) = byVotes.fact, byVotes.causes.isEmpty { return byVotes }
    let own: Replica = replica(id)
    let reason: Reason = addingDecisions(to: byVotes, n, own)
    if own.tentative?.sequence == n { return Reason(.tentative(id, n), [reason]) }
    guard let undone = own.rolledBack, undone.sequence == n else { return reason }
    return Reason(.rolledBack(id, n, undone.view), [reason])
  }

  /// Adds the DECIDED messages that could replace the missing votes, if enough replicas can send them.
  private mutating func addingDecisions(to byVotes: Reason, _ n: SequenceNumber, _ own: Replica)
    -> Reason
  {
    guard world.settings.forwardsDecisions, n == own.lastExecuted.next, n <= own.high,
      own.transfer == nil, own.isMember, own.view.epoch == world.members.epoch
    else { return byVotes }
    let holders: [Replica] = running.filter {
      !world.isFaulty($0.id) && $0.lastExecuted >= n && $0.low < n
    }
    let need: Int = own.settings.needs.weak
    guard holders.count >= need else { return byVotes }
    let canVote: Bool = own.isActive && holders.contains { $0.view == own.view }
    let held: [Decided] = own.decisions.filter { $0.sequence == n }
    if canVote, held.isEmpty, isComing(byVotes) { return byVotes }
    let have: Int = held.map { one in held.count { $0.digest == one.digest } }.max() ?? 0
    let causes: [Reason] =
      world.rulesOff.contains(.decisionVouched)
      ? [off(.decisionVouched)]
      : holders.filter { holder in !held.contains { $0.replica == holder.id } }
        .map { whyNoDecision(n, from: $0.id, at: own) }.uniqued()
    let fact: Reason.Fact = .decisions(own.id, n, have: have, need: need)
    // A replica that is not in the others' view will get no votes from them.
    return canVote
      ? Reason(byVotes.fact, remedy: byVotes.remedy, byVotes.causes + [Reason(fact, causes)])
      : Reason(fact, causes + [byVotes])
  }

  /// Explains why a replica has no DECIDED from `holder`, which sends one only in answer to a
  /// STATUS.
  private func whyNoDecision(_ n: SequenceNumber, from holder: ReplicaID, at own: Replica) -> Reason
  {
    let (from, to): (Principal, Principal) = (.replica(holder), .replica(own.id))
    let copy: Envelope? = inFlight.first {
      $0.from == from && $0.to == to && $0.message.kind == .decided && $0.message.sequence == n
    }
    return copy.map(travelling) ?? fault(.decided, from, to) ?? repair(to, from)
  }
}
