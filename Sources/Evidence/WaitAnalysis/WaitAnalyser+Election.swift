internal import CrashTolerant
internal import PBFT
internal import Simulation

/// Explains why VR or Multi-Paxos has no leader, and why a replica is still recovering.
extension WaitAnalyser {
  /// Explains why the primary of the highest view is not acting as the leader.
  ///
  /// Clients appear in the explanation only if they sent one of `requests`.
  func whyNoLeader(for requests: [Request]) -> Reason {
    let summaries: [ReplicaSummary] = world.summaries
    let liveReplicas: [ReplicaSummary] = summaries.filter { !world.isCrashed($0.id) }
    let view: View = (liveReplicas.isEmpty ? summaries : liveReplicas).map(\.view).max() ?? View(0)
    let owner: ReplicaSummary = world.summary(of: world.settings.primary(of: view))
    let timers: [Reason] =
      liveReplicas.compactMap { timer(.replica($0.id), .viewChange) }
      + requests.compactMap { timer(.client($0.client), .retry) }
    if world.isCrashed(owner.id) {
      return Reason(.primary(owner.id, view, .crashed), remedy: .restart(owner.id), timers)
    }
    let obstacles: [Reason] =
      electionFaults(among: liveReplicas.map(\.id))
      + world.machines.filter(world.isCrashed).map(crashReason)
    let problem: Reason.PrimaryProblem? =
      isRecovering(owner.id)
      ? .recovering
      : owner.view < view
        ? .elsewhere(owner.view, isActive: owner.isActive) : owner.isActive ? .steppedDown : nil
    if let problem, problem == .recovering || problem == .steppedDown {
      // Progress requires a view change, which starts only after a client request or a timeout.
      let backup: ReplicaID? = liveReplicas.first { !isRecovering($0.id) }?.id
      let requestLinkFaults: [Reason] =
        backup.map { id in
          requests.compactMap { linkFault(.request, .client($0.client), .replica(id)) }
        } ?? []
      return withFallbackRemedy(
        Reason(
          .primary(owner.id, view, problem),
          remedy: timers.isEmpty ? backup.map { .fire(.replica($0), .viewChange) } : nil,
          obstacles + requestLinkFaults + (timers.isEmpty ? [whyNothingRequested] : timers)))
    }
    // Ignore messages to crashed replicas, because they have no effect.
    let usefulMessages: [Envelope] = inFlight.filter { copy in
      guard case .replica = copy.from, case .replica(let to) = copy.to else { return false }
      return copy.message.view == view && !world.isCrashed(to)
    }
    let next: Envelope? =
      usefulMessages.first { $0.to == .replica(owner.id) } ?? usefulMessages.first
    return withFallbackRemedy(
      Reason(
        problem.map { .primary(owner.id, view, $0) } ?? electionProgress(of: owner),
        (next.map { [inFlightReason($0)] } ?? []) + obstacles + timers))
  }

  /// Explains what a VR replica that lost its disk is waiting for (VRR 4.3); nil if the replica is
  /// not recovering.
  func whyRecovering(_ id: ReplicaID) -> Reason? {
    guard isRecovering(id) else { return nil }
    let recoveringReplica: Principal = .replica(id)
    let causes: [Reason] = world.machines.filter { $0 != id }.compactMap { other in
      if world.isCrashed(other) { return crashReason(other) }
      if isRecovering(other) { return Reason(.recovering(other)) }
      let peer: Principal = .replica(other)
      let copy: Envelope? = inFlight.first {
        ($0.from, $0.to, $0.message.kind) == (peer, recoveringReplica, .recoveryResponse)
          || ($0.from, $0.to, $0.message.kind) == (recoveringReplica, peer, .recovery)
      }
      return copy.map(inFlightReason) ?? linkFault(.recovery, recoveringReplica, peer)
        ?? linkFault(.recoveryResponse, peer, recoveringReplica)
    }
    return withFallbackRemedy(
      Reason(.recovering(id), causes + (timer(recoveringReplica, .resend).map { [$0] } ?? [])))
  }

  private func isRecovering(_ id: ReplicaID) -> Bool {
    world.viewstamped(id)?.status == .recovering
  }

  /// The kind of message that votes for a new leader: DO-VIEW-CHANGE or PROMISE.
  private var electionVoteKind: Message.Kind { world.protocol?.viewChangeVoteKind ?? .promise }

  private func electionProgress(of owner: ReplicaSummary) -> Reason.Fact {
    let have: Int =
      world.viewstamped(owner.id)?.doViewChanges.count ?? world.paxos(owner.id)?.promises.count ?? 0
    return .election(
      electionVoteKind, owner.view, at: owner.id, have: have, need: world.settings.needs.newView)
  }

  private func electionFaults(among replicas: [ReplicaID]) -> [Reason] {
    replicas.flatMap { from in
      replicas.filter { $0 != from }.compactMap { to in
        kind(.elect).flatMap { linkFault($0, .replica(from), .replica(to)) }
          ?? linkFault(electionVoteKind, .replica(from), .replica(to))
      }
    }
  }
}
