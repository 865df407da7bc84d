internal import PBFT
internal import Simulation

/// Finds the step at which safety fails.
extension SummaryBuilder {
  func step(to violation: Violation) -> Step {
    let decisive: [RunFault] = faults[decisiveFaults]
    let claim: OutcomeClaim? =
      disregardedNodes(among: decisive) ?? wrongReplies(behind: violation)
      ?? repeatedVotes(at: violation.sequence) ?? smallQuorums(decisive.compactMap(\.disabledRule))
      ?? lostRequest(in: violation) ?? acceptedForgery(among: decisive)
    if let claim { return Step(claims: [claim]) }
    let byzantine: [ReplicaID] = world.machines.filter { id in
      decisive.contains { $0.node == .replica(id) }
    }
    return Step(
      claims: [twoQuorums(behind: violation), excess(among: byzantine)].compactMap(\.self))
  }

  /// Nil unless more of these replicas have been Byzantine than the protocol tolerates.
  func excess(among ids: [ReplicaID]) -> OutcomeClaim? {
    let byzantine: [ReplicaID] = world.guarantee.faults.filter(\.wasEverByzantine).map(\.replica)
      .filter(ids.contains)
    return byzantine.count > world.guarantee.byzantineFaultsTolerated
      ? .tooManyByzantine(byzantine) : nil
  }

  private func disregardedNodes(among decisive: [RunFault]) -> OutcomeClaim? {
    let passive: [Principal] = decisive.filter(\.onlyCountsAsFaulty).compactMap(\.node)
    let isAlteredByHand: Bool = decisive.contains { $0.node == nil && $0[.altered] != nil }
    return passive.isEmpty || isAlteredByHand ? nil : .disregarded(passive)
  }

  private func wrongReplies(behind violation: Violation) -> OutcomeClaim? {
    guard causes.staleReads.isEmpty else { return .staleReads(causes.staleReads) }
    guard violation.acceptedResult != nil else { return nil }
    return outcome.report.requests.answered.first { $0.name == violation.request }
      .map(OutcomeClaim.acceptedReplies)
  }

  private func repeatedVotes(at n: SequenceNumber) -> OutcomeClaim? {
    for quorum in outcome.votes.executions(at: n) where !quorum.repeated.isEmpty {
      if case .execution(_, let id) = quorum.kind, !world.isFaulty(id) {
        return .repeatedVotes(at: id, of: quorum.repeated)
      }
    }
    return nil
  }

  private func smallQuorums(_ disabledRules: [Rule]) -> OutcomeClaim? {
    let cluster: Cluster = world.cluster
    let size: Int = world.settings.voteThresholds.quorum
    let isSizeAtFault: Bool =
      !cluster.hasEnoughReplicas || disabledRules.contains { $0 == .quorum || $0 == .majority }
    let leastOverlap: Int = 2 * size - cluster.replicaCount
    return isSizeAtFault && leastOverlap <= cluster.byzantineFaultsTolerated
      ? .quorumsTooSmall(size) : nil
  }

  private func lostRequest(in violation: Violation) -> OutcomeClaim? {
    // Requests that were executed in one view have not been lost by a later one.
    if let overlap = causes.overlap, overlap.first.view == overlap.second.view { return nil }
    for all in causes.fates {
      let loss: RequestFate? = all.fates.first {
        $0.sequence == violation.sequence && !$0.survives
          && ($0.wasCommitted || all.view <= violation.view)
      }
      if let loss { return .fate(loss, all) }
    }
    return nil
  }

  private func acceptedForgery(among decisive: [RunFault]) -> OutcomeClaim? {
    decisive.flatMap(\.receptions).first { $0.label == .acceptedForgery }.map {
      .defence(.check($0))
    }
  }

  private func twoQuorums(behind violation: Violation) -> OutcomeClaim? {
    guard violation.invariant == .agreement, world.supports(.certificates),
      let overlap = causes.overlap,
      case .execution = overlap.first.kind, case .execution = overlap.second.kind,
      !overlap.first.lacksCommits, !overlap.second.lacksCommits
    else { return nil }
    let count: Int = min(overlap.first.members.count, overlap.second.members.count)
    return count == world.cluster.quorum ? .twoQuorums(count) : nil
  }
}
