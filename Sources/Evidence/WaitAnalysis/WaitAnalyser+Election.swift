internal import CrashTolerant
internal import PBFT
internal import Simulation

/// Explains why VR or Multi-Paxos has no leader, and why a replica is still recovering.
extension WaitAnalyser {
  /// Explains why the cluster has no working leader to order the pending `requests`.
  ///
  /// The expected leader is the primary of the view that the correct replicas are changing to, or else
  /// of the highest view. Crashed replicas are ignored unless all have crashed.
  func whyNoLeader(for requests: [Request]) -> Reason {
    let summaries: [ReplicaSummary] = world.summaries
    let liveReplicas: [ReplicaSummary] = summaries.filter { !world.isCrashed($0.id) }
    let correctReplicas: [ReplicaSummary] = liveReplicas.filter { !world.isFaulty($0.id) }
    var view: View = (liveReplicas.isEmpty ? summaries : liveReplicas).map(\.view).max() ?? View(0)
    // The election of a correct replica comes before a higher one that only a faulty replica knows.
    if let correctView = correctReplicas.map(\.view).max(),
      correctReplicas.contains(where: { $0.view == correctView && !$0.isActive })
    {
      view = correctView
    }
    let primary: ReplicaSummary = world.summary(of: world.settings.primary(of: view))
    let pendingTimerReasons: [Reason] =
      liveReplicas.compactMap {
        waitingForTimer(.replica($0.id), .viewChange)
          ?? ($0.isActive || $0.isRecovering ? nil : waitingForTimer(.replica($0.id), .resend))
      }
      + requests.compactMap { waitingForTimer(.client($0.client), .retry) }
    let absentVoters: [Reason] = world.machines.filter { $0 != primary.id }.compactMap {
      world.isCrashed($0) ? blockedByCrash($0) : isRecovering($0) ? Reason(.recovering($0)) : nil
    }
    // Until an election has begun, they matter only if the others are too few.
    let neededVoters: [Reason] =
      liveReplicas.count { !isRecovering($0.id) } < world.settings.voteThresholds.newView
      ? absentVoters : []
    if world.isCrashed(primary.id) {
      return Reason(
        .primary(primary.id, view, .crashed), remedy: .restart(primary.id),
        neededVoters + pendingTimerReasons)
    }
    let obstacles: [Reason] =
      electionObstacles(among: liveReplicas, for: primary.id, in: view)
    let problem: Reason.PrimaryProblem? =
      isRecovering(primary.id)
      ? .recovering
      : primary.view != view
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
          obstacles.filter(\.hasLinkFault) + neededVoters + requestLinkFaults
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
    // Any other message leads to a vote only if no fault stops it.
    let nextMessages: [Envelope] =
      votes.isEmpty && !obstacles.contains { $0.isLossOnLink || $0.fact.topic == .misbehaves }
      ? Array(messagesToLiveReplicas.prefix(1)) : votes
    return withDefaultSuggestion(
      Reason(
        problem.map { .primary(primary.id, view, $0) } ?? electionProgress(of: primary),
        nextMessages.map(waitingForDelivery) + obstacles + absentVoters + pendingTimerReasons))
  }

  /// Explains why a replica that is changing views, or any such replica, has no leader to follow.
  func whyNotFollowing(_ id: ReplicaID?) -> Reason {
    guard let id, let leader, case let view = world.summary(of: id).view,
      view <= world.summary(of: leader).view || world.clusterView.replicasAhead.contains(id)
    else { return whyNoLeader(for: []) }
    return withDefaultSuggestion(whyNotFollowing(id, leader))
  }

  /// Explains why a replica is not active in the leader's view.
  func whyNotFollowing(_ id: ReplicaID, _ leader: ReplicaID) -> Reason {
    let (state, view): (ReplicaSummary, View) = (
      world.summary(of: id), world.summary(of: leader).view
    )
    let fact: Reason.Fact = .elsewhere(id, state.view, isActive: state.isActive)
    let kinds: [Message.Kind] = world.settings.protocol.viewChangeKinds
    let timer: Reason? = waitingForTimer(.replica(id), .resend)
    let blockedProposal: Reason? = messageKind(for: .propose).flatMap { whyBlocked($0, leader, id) }
    guard state.view <= view else {
      return Reason(
        fact,
        [whyBlocked(kinds[0], id, leader, in: state.view), blockedProposal, timer].compactMap(
          \.self))
    }
    let news: Envelope? = inFlight.first { $0.from == .replica(leader) && $0.to == .replica(id) }
    let causes: [Reason?] = [
      whyBlocked(kinds.contains(.startView) ? .startView : .prepare, leader, id, in: view),
      blockedProposal,
      news.map(waitingForDelivery) ?? timer,
    ]
    return Reason(fact, causes.compactMap(\.self))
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
      return envelope.map(waitingForDelivery) ?? whyBlocked(.recovery, id, other)
        ?? whyBlocked(.recoveryResponse, other, id)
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

  /// Returns what has stopped the messages of an election, and the candidate's faulty links.
  private func electionObstacles(
    among replicas: [ReplicaSummary], for candidate: ReplicaID, in view: View
  ) -> [Reason] {
    let callKind: Message.Kind = world.settings.protocol.viewChangeKinds[0]
    let voters: [ReplicaID] =
      world.summary(of: candidate).view == view
      ? world.voters(electionVoteKind, nil, in: view, at: candidate) : []
    return replicas.map(\.id).flatMap { from in
      replicas.filter { $0.id != from }.compactMap { to -> Reason? in
        let vote: Reason? =
          to.id == candidate && !voters.contains(from)
          ? whyBlocked(electionVoteKind, from, to.id, in: view) : nil
        // A VR replica needs calls until it has voted, but a Paxos acceptor only the candidate's.
        let needsCall: Bool =
          !voters.contains(to.id) && (callKind == .startViewChange || from == candidate)
        let call: Reason? =
          needsCall ? whyBlocked(callKind, from, to.id, in: to.view < view ? view : nil) : nil
        return [vote, call].compactMap(\.self).first { !$0.isPossibleLoss }
          ?? (from == candidate ? call : vote)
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
