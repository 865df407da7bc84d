internal import CrashTolerant
internal import PBFT
internal import Simulation

/// Explains why VR or Multi-Paxos has no leader, and why a replica is still recovering.
extension WaitAnalyser {
  /// Explains why the cluster has no working leader to order the pending `requests`.
  ///
  /// The expected leader is the primary of the highest view that a replica has reached. Crashed
  /// replicas are ignored unless all have crashed.
  func whyNoLeader(for requests: [Request]) -> Reason {
    let summaries: [ReplicaSummary] = world.summaries
    let liveReplicas: [ReplicaSummary] = summaries.filter { !world.isCrashed($0.id) }
    let view: View = (liveReplicas.isEmpty ? summaries : liveReplicas).map(\.view).max() ?? View(0)
    let primary: ReplicaSummary = world.summary(of: world.settings.primary(of: view))
    let pendingTimerReasons: [Reason] =
      liveReplicas.compactMap { waitingForTimer(.replica($0.id), .viewChange) }
      + requests.compactMap { waitingForTimer(.client($0.client), .retry) }
    if world.isCrashed(primary.id) {
      return Reason(
        .primary(primary.id, view, .crashed), remedy: .restart(primary.id), pendingTimerReasons)
    }
    let obstacles: [Reason] =
      electionLinkFaultReasons(among: liveReplicas.map(\.id), for: primary.id)
      + world.machines.filter(world.isCrashed).map(blockedByCrash)
      + liveReplicas.filter { $0.id != primary.id && isRecovering($0.id) }.map {
        Reason(.recovering($0.id))
      }
    let problem: Reason.PrimaryProblem? =
      isRecovering(primary.id)
      ? .recovering
      : primary.view < view
        ? .elsewhere(primary.view, isActive: primary.isActive)
        : primary.isActive ? .steppedDown : nil
    if let problem, problem == .recovering || problem == .steppedDown {
      // Progress requires a view change, which starts only after a client request or a timeout.
      let backup: ReplicaID? = liveReplicas.first { !isRecovering($0.id) }?.id
      let requestLinkFaults: [Reason] =
        backup.map { id in
          requests.compactMap { blockedByLinkFault(.request, .client($0.client), .replica(id)) }
        } ?? []
      return withDefaultSuggestion(
        Reason(
          .primary(primary.id, view, problem),
          remedy: pendingTimerReasons.isEmpty
            ? backup.map { .fire(.replica($0), .viewChange) } : nil,
          obstacles + requestLinkFaults
            + (pendingTimerReasons.isEmpty ? [noClientRequestReason] : pendingTimerReasons)))
    }
    // Ignore messages to crashed replicas, because they have no effect.
    let messagesToLiveReplicas: [Envelope] = inFlight.filter { envelope in
      guard case .replica = envelope.from, case .replica(let to) = envelope.to else { return false }
      return envelope.message.view == view && !world.isCrashed(to)
    }
    let votes: [Envelope] = liveReplicas.compactMap { voter in
      messagesToLiveReplicas.first {
        ($0.from, $0.to, $0.message.kind) == (
          .replica(voter.id), .replica(primary.id), electionVoteKind
        )
      }
    }
    // Any other message leads to a vote only if the links let it.
    let nextMessages: [Envelope] =
      votes.isEmpty && !obstacles.contains(where: \.isLossOnLink)
      ? Array(messagesToLiveReplicas.prefix(1)) : votes
    return withDefaultSuggestion(
      Reason(
        problem.map { .primary(primary.id, view, $0) } ?? electionProgress(of: primary),
        nextMessages.map(waitingForDelivery) + obstacles + pendingTimerReasons))
  }

  /// Explains why a replica that is changing views, or any such replica, has no leader to follow.
  func whyNotFollowing(_ id: ReplicaID?) -> Reason {
    guard let id, let leader, case let view = world.summary(of: id).view,
      view <= world.summary(of: leader).view || world.clusterView.replicasAhead.contains(id)
    else { return whyNoLeader(for: []) }
    let node: Principal = .replica(id)
    let message: Envelope? = inFlight.first { $0.to == node && $0.from == .replica(leader) }
    let linkFaults: [Reason] = world.settings.protocol.viewChangeKinds.flatMap {
      [
        blockedByLinkFault($0, .replica(leader), node),
        blockedByLinkFault($0, node, .replica(leader)),
      ].compactMap(\.self)
    }
    return withDefaultSuggestion(
      Reason(
        .elsewhere(id, view, isActive: false),
        message.map { [waitingForDelivery($0)] } ?? linkFaults))
  }

  /// Explains what a VR replica that lost its disk is waiting for (VR Revisited §4.3); nil if the
  /// replica is not recovering.
  func whyRecovering(_ id: ReplicaID) -> Reason? {
    guard isRecovering(id) else { return nil }
    let recoveringReplica: Principal = .replica(id)
    let causes: [Reason] = world.machines.filter { $0 != id }.compactMap { other in
      if world.isCrashed(other) { return blockedByCrash(other) }
      if isRecovering(other) { return Reason(.recovering(other)) }
      let peer: Principal = .replica(other)
      let envelope: Envelope? = inFlight.first {
        ($0.from, $0.to, $0.message.kind) == (peer, recoveringReplica, .recoveryResponse)
          || ($0.from, $0.to, $0.message.kind) == (recoveringReplica, peer, .recovery)
      }
      return envelope.map(waitingForDelivery) ?? blockedByLinkFault(
        .recovery, recoveringReplica, peer)
        ?? blockedByLinkFault(.recoveryResponse, peer, recoveringReplica)
    }
    return withDefaultSuggestion(
      Reason(
        .recovering(id), causes + (waitingForTimer(recoveringReplica, .resend).map { [$0] } ?? []))
    )
  }

  private func isRecovering(_ id: ReplicaID) -> Bool {
    world.viewstampedReplica(id)?.status == .recovering
  }

  /// The kind of message that votes for a new leader: DO-VIEW-CHANGE or PROMISE.
  private var electionVoteKind: Message.Kind { world.protocol?.viewChangeVoteKind ?? .promise }

  private func electionProgress(of candidate: ReplicaSummary) -> Reason.Fact {
    let voteCount: Int =
      world.viewstampedReplica(candidate.id)?.doViewChanges.count ?? world.paxosReplica(
        candidate.id)?.promises
      .count ?? 0
    return .election(
      electionVoteKind, candidate.view, at: candidate.id, have: voteCount,
      need: world.settings.voteThresholds.newView)
  }

  /// Returns the faulty links of the candidate, and the others that have lost a message.
  private func electionLinkFaultReasons(among replicas: [ReplicaID], for candidate: ReplicaID)
    -> [Reason]
  {
    replicas.flatMap { from in
      replicas.filter { $0 != from }.compactMap { to in
        let reasons: [Reason] = [messageKind(for: .elect), electionVoteKind].compactMap { kind in
          kind.flatMap { blockedByLinkFault($0, .replica(from), .replica(to)) }
        }
        return reasons.first(where: \.isLossOnLink)
          ?? (from == candidate ? reasons.first : to == candidate ? reasons.last : nil)
      }
    }
  }
}

extension World {
  /// Returns the requests that a VR or Multi-Paxos replica has received but not executed.
  func nonPBFTWaitingRequests(at id: ReplicaID) -> [Request] {
    viewstampedReplica(id)?.waiting ?? paxosReplica(id)?.waiting ?? []
  }
}
