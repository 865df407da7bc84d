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
    guard let leader else {
      return whyNoLeader(for: world.clients.compactMap(\.outstandingRequest))
    }
    if let reason = whyRecovering(id) { return reason }
    if n > world.lastExecuted(of: leader) { return whyUndecided(n, leader) }
    return Reason(.notYet(id, phase, n), [whyDecisionNotLearned(id, of: n, by: leader)])
  }

  /// Explains why a follower has not learned the leader's decision for sequence number `n`.
  private func whyDecisionNotLearned(_ id: ReplicaID, of n: SequenceNumber, by leader: ReplicaID)
    -> Reason
  {
    let (from, to): (Principal, Principal) = (.replica(leader), .replica(id))
    let (fetchKind, responseKind): (Message.Kind, Message.Kind) =
      world.protocol?.stateTransferKinds ?? (.catchUp, .learn)
    let envelope: Envelope? = inFlight.first {
      ($0.to == to
        && ($0.message.kind == responseKind
          || ($0.from == from && $0.message.sequence ?? .zero >= n)))
        || ($0.from == to && $0.to == from && $0.message.kind == fetchKind)
    }
    if let envelope { return waitingForDelivery(envelope) }
    if let faultBehaviour = world.firstActiveFault(of: leader)?.behaviour {
      return Reason(.misbehaves(leader, faultBehaviour), remedy: .honest(leader))
    }
    // A follower that lacks the log entry must fetch it after the COMMIT arrives, so a link fault
    // can also block that fetch.
    let faultBlockingFetch: Reason? =
      world.logRow(at: n, of: id) == nil
      ? blockedByLinkFault(fetchKind, to, from) ?? blockedByLinkFault(responseKind, from, to) : nil
    return blockedByLinkFault(.commit, from, to) ?? faultBlockingFetch ?? waitingForTimer(
      from, .idle)
      ?? waitingForTimer(
        to, .resend)
      ?? waitingForTimer(from, .resend)
      ?? Reason(.noTimer(from, .idle, .unaware), remedy: .fire(from, .idle))
  }

  /// Explains why the leader has not executed sequence number `n`.
  private mutating func whyUndecided(_ n: SequenceNumber, _ leader: ReplicaID) -> Reason {
    guard let logRow = world.logRow(at: n, of: leader),
      let proposalMessageKind = messageKind(for: .propose),
      let voteMessageKind = messageKind(for: .vote)
    else {
      let requests = world.clients.compactMap(\.outstandingRequest)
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
    let causes = world.cluster.replicas.filter { $0 != leader }.compactMap { follower -> Reason? in
      let (from, to) = (Principal.replica(leader), Principal.replica(follower))
      if world.isCrashed(follower) { return blockedByCrash(follower) }
      if let reason = whyRecovering(follower) { return reason }
      if let viewStatus = world.viewStatus(of: follower),
        viewStatus != ViewStatus(view(of: leader), isActive: true),
        let electionMessageKind = messageKind(for: .elect)
      {
        // The follower accepts no proposal, because it is not active in the leader's view. Look for
        // a link fault that keeps it out of that view.
        let linkFaultReasons = [
          blockedByLinkFault(electionMessageKind, to, from),
          blockedByLinkFault(proposalMessageKind, from, to),
        ]
        .compactMap(
          \.self)
        return Reason(
          .elsewhere(follower, viewStatus.view, isActive: viewStatus.isActive),
          linkFaultReasons + (waitingForTimer(to, .resend).map { [$0] } ?? []))
      }
      if world.logRow(at: n, of: follower)?.digest == logRow.digest {
        // This follower has the proposal. List it as a cause of the wait only if its vote is still
        // in flight or is blocked by a link fault.
        return inFlight.first {
          $0.from == to && $0.to == from && $0.message.kind == voteMessageKind
            && $0.message.sequence ?? .zero >= n
        }
        .map(waitingForDelivery) ?? blockedByLinkFault(voteMessageKind, to, from)
      }
      return whyMissing(
        proposalMessageKind, from: from, to: to, isSent: false, where: { $0.sequence == n }
      ) {
        $0.blockedByLinkFault(proposalMessageKind, from, to) ?? $0.whyNotResent(from, to)
      }
    }
    return withDefaultSuggestion(
      Reason(
        .votes(voteMessageKind, n, at: leader, have: voteCount, need: requiredVoteCount), causes))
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
  private var leader: ReplicaID? {
    world.machines.filter(world.isLeading).max { view(of: $0) < view(of: $1) }
  }

  private func view(of replica: ReplicaID) -> View {
    world.viewStatus(of: replica)?.view ?? View(0)
  }
}
