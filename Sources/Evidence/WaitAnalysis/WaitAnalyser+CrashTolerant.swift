internal import PBFT
internal import Simulation

/// Explains why a client or replica is waiting in VR or Multi-Paxos.
///
/// In these protocols, only the leader counts votes; it then informs the followers.
extension WaitAnalyser {
  /// Explains why a client has received no reply to `request`.
  mutating func whyUnanswered(_ request: Request) -> Reason {
    let client = Principal.client(request.client)
    let noReplyReceived: Reason.Fact = .replies(request.client, have: 0, need: 1)
    // The client needs only one reply, so a reply in flight suffices even if its sender has since
    // failed.
    if let reply = replyInFlight(to: request) {
      return Reason(noReplyReceived, [waitingForDelivery(reply)])
    }
    guard let leader else { return whyNoLeader(for: [request]) }
    let leaderSummary: ReplicaSummary = world.summary(of: leader)
    if leaderSummary.state.replies[request.client]?.hasExecuted(request.timestamp) == true {
      return Reason(
        noReplyReceived,
        [
          whyMissing(
            .reply, from: .replica(leader), to: client, isSent: true, where: { _ in false }
          ) {
            $0.blockedByCrash(leader)
          }
        ])
    }
    let digest: Digest = Batch([request]).digest
    let unexecutedLog: NodeSummary? = world.nonPBFTSummary(
      of: leader,
      last: max(0, leaderSummary.lastLoggedSequence.number - leaderSummary.lastExecuted.number))
    guard let n = unexecutedLog?.logRows.last(where: { $0.digest == digest })?.sequence else {
      // A leader may not know yet that the cluster has left its view.
      if world.clusterView.view > view(of: leader) { return whyNoLeader(for: [request]) }
      if world.nonPBFTWaitingRequests(at: leader).contains(request),
        leaderSummary.lastExecuted < leaderSummary.lastLoggedSequence
      {
        return Reason(
          .notProposed(leader, view(of: leader), leaderSummary.lastLoggedSequence.next),
          [whyUndecided(leaderSummary.lastExecuted.next, leader)])
      }
      return withDefaultSuggestion(
        Reason(
          .requestMissing(RequestName(request), leader, view(of: leader)),
          whyNotReceived(request, at: leader)))
    }
    return whyUndecided(n, leader)
  }

  /// Explains why sequence number `n` has not reached the given phase at a VR or Multi-Paxos
  /// replica; nil if it has.
  mutating func whyPhaseNotReached(_ phase: Milestone, _ n: SequenceNumber, _ id: ReplicaID)
    -> Reason?
  {
    guard !world.hasReached(phase, n, at: id) else { return nil }
    if world.isCrashed(id) { return blockedByCrash(id) }
    if let envelope = transferInFlight(of: n, to: id) {
      return Reason(.notYet(id, phase, n), [waitingForDelivery(envelope)])
    }
    guard let leader else {
      if let envelope = inFlight.first(where: { brings($0, phase, n, to: id) }) {
        return Reason(.notYet(id, phase, n), [waitingForDelivery(envelope)])
      }
      let requests: [Request] = world.clients.compactMap(\.outstandingRequest)
      let reason: Reason = whyNoLeader(for: requests)
      return requests.isEmpty && n > world.lastSequence
        ? Reason(
          reason.fact, remedy: reason.remedy, (reason.causes + [noClientRequestReason]).uniqued())
        : reason
    }
    if let reason = whyRecovering(id) { return reason }
    if let reason = whySecondCopyHasNotDecided(phase, n, for: id, leader) { return reason }
    let needsOnlyProposal: Bool =
      (phase == .logged || phase == .accepted) && id != leader
      && world.logRow(at: n, of: leader) != nil
    if n > world.lastExecuted(of: leader), !needsOnlyProposal { return whyUndecided(n, leader) }
    return Reason(.notYet(id, phase, n), [whyDecisionNotLearned(id, of: n, by: leader)])
  }

  /// Explains why the leader has not executed sequence number `n`.
  private mutating func whyUndecided(_ n: SequenceNumber, _ leader: ReplicaID) -> Reason {
    guard let logRow = world.logRow(at: n, of: leader),
      let proposalMessageKind = messageKind(for: .propose),
      let voteMessageKind = messageKind(for: .vote)
    else {
      let requests = world.clients.compactMap(\.outstandingRequest).filter {
        world.state(of: leader).replies[$0.client]?.hasExecuted($0.timestamp) != true
      }
      return withDefaultSuggestion(
        Reason(
          .notProposed(leader, view(of: leader), n),
          requests.isEmpty
            ? [noClientRequestReason] : requests.flatMap { whyNotReceived($0, at: leader) }))
    }
    guard
      case .tally(let voteCount, let requiredVoteCount)? = logRow.cells.first(where: {
        $0 != .reached
      })
    else {
      let nextToExecute = SequenceNumber(world.lastExecuted(of: leader).number + 1)
      return nextToExecute < n
        ? Reason(
          .waitsForLower(leader, n, lower: nextToExecute), [whyUndecided(nextToExecute, leader)])
        : withDefaultSuggestion(Reason(.notYet(leader, .executed, n)))
    }
    let voters: [ReplicaID] = world.voters(voteMessageKind, n, in: nil, at: leader) + [leader]
    let causes: [Reason] = world.cluster.replicas.filter { !voters.contains($0) }.map {
      whyNoVote(voteMessageKind, after: proposalMessageKind, n, of: $0, at: leader)
    }
    // A Byzantine backup can acknowledge `n` before it is proposed. The primary counts at the next vote.
    let fact: Reason.Fact =
      voteCount < requiredVoteCount
      ? .votes(voteMessageKind, n, at: leader, have: voteCount, need: requiredVoteCount)
      : .notYet(leader, .executed, n)
    return withDefaultSuggestion(Reason(fact, causes))
  }

  private func whyNoVote(
    _ voteKind: Message.Kind, after proposalKind: Message.Kind, _ n: SequenceNumber,
    of follower: ReplicaID, at leader: ReplicaID
  ) -> Reason {
    let (from, to): (Principal, Principal) = (.replica(leader), .replica(follower))
    let vote: Envelope? = inFlight.first {
      ($0.from, $0.to, $0.message.kind, $0.message.view) == (to, from, voteKind, view(of: leader))
        // A PREPARE-OK also acknowledges all lower sequence numbers.
        && ($0.message.sequence == n || voteKind == .prepareOk && $0.message.sequence ?? .zero > n)
    }
    if let vote { return waitingForDelivery(vote) }
    let isFollowing: Bool =
      world.viewStatus(of: follower) == ViewStatus(view(of: leader), isActive: true)
    let hasProposal: Bool =
      isFollowing
      && world.logRow(at: n, of: follower)?.digest == world.logRow(at: n, of: leader)?.digest
    let lostVote: Reason? =
      hasProposal ? whyUndelivered(voteKind, to, from, for: n) { whyNotResent(from, to) } : nil
    if world.isCrashed(follower) { return lostVote ?? blockedByCrash(follower) }
    if let reason = whyRecovering(follower) { return reason }
    guard isFollowing else { return whyNotFollowing(follower, leader) }
    let proposal: Envelope? = inFlight.first {
      ($0.from, $0.to, $0.message.kind, $0.message.sequence) == (from, to, proposalKind, n)
    }
    // A resent proposal does not help while a fault stops the answer.
    let voteFailure: DeliveryFailure? = world.lastFailure(
      of: ExpectedMessage(voteKind, from: to, to: from, view: view(of: leader), sequence: n))
    if let lostVote,
      proposal == nil
        || lostVote.remedy != nil && [.lost(.cut), .lost(.withheld)].contains(voteFailure)
    {
      return lostVote
    }
    if let proposal { return waitingForDelivery(proposal) }
    let lostProposal: Reason = whyUndelivered(proposalKind, from, to, for: n) {
      inFlight.first {
        ($0.from, $0.message.kind) == (to, .getState) || ($0.to, $0.message.kind) == (to, .newState)
      }.map(waitingForDelivery) ?? whyNotResent(from, to)
    }
    // A VR backup that lacks earlier entries fetches them first (VR Revisited §4.1).
    guard lostProposal.remedy == nil, voteKind == .prepareOk,
      world.summary(of: follower).lastLoggedSequence.next < n
    else { return lostProposal }
    return Reason(
      .notYet(follower, .logged, n), [whyDecisionNotLearned(follower, of: n, by: leader)])
  }

  /// Returns the kind of message that the cluster's protocol uses for a purpose such as proposing
  /// or voting.
  ///
  /// If several kinds serve that purpose, returns the one that `Message.Kind.all(in:)` lists first.
  func messageKind(for role: Message.Kind.Role) -> Message.Kind? {
    let replicationProtocol = world.settings.protocol
    return Message.Kind.all(in: replicationProtocol).first {
      $0.role(in: replicationProtocol) == role
    }
  }

  /// The leader with the highest view; the leader of an older view may not have stepped down yet.
  var leader: ReplicaID? {
    world.machines.filter(world.isLeading).max { view(of: $0) < view(of: $1) }
  }

  func view(of replica: ReplicaID) -> View {
    world.viewStatus(of: replica)?.view ?? View(0)
  }
}
