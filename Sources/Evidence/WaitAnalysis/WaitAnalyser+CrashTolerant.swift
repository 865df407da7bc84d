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
    guard let leader else {
      if let envelope = inFlight.first(where: { brings($0, phase, n, to: id) }) {
        return Reason(.notYet(id, phase, n), [waitingForDelivery(envelope)])
      }
      return whyNoLeader(for: world.clients.compactMap(\.outstandingRequest))
    }
    if let reason = whyRecovering(id) { return reason }
    let needsOnlyProposal: Bool =
      (phase == .logged || phase == .accepted) && id != leader
      && world.logRow(at: n, of: leader) != nil
    if n > world.lastExecuted(of: leader), !needsOnlyProposal { return whyUndecided(n, leader) }
    return Reason(.notYet(id, phase, n), [whyDecisionNotLearned(id, of: n, by: leader)])
  }

  /// Whether a message takes `n` to a phase at a follower, whatever has since happened to its sender.
  private func brings(
    _ envelope: Envelope, _ phase: Milestone, _ n: SequenceNumber, to id: ReplicaID
  ) -> Bool {
    let message: Message = envelope.message
    guard envelope.to == .replica(id), message.view ?? View(-1) >= view(of: id) else {
      return false
    }
    return phase == .logged || phase == .accepted
      ? message.kind == messageKind(for: .propose) && message.sequence == n
      : message.kind == .commit && message.sequence ?? .zero >= n
        && world.logRow(at: n, of: id) != nil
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
    if world.logRow(at: n, of: id) == nil, let kind = messageKind(for: .propose),
      let reason = blockedByFault(of: leader, kind, for: n, to: to)
        ?? blockedByLinkFault(kind, from, to, for: n)
    {
      return reason
    }
    if let reason = blockedByFault(of: leader, .commit, for: n, to: to) { return reason }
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
    let causes = world.cluster.replicas.filter { !voters.contains($0) }.map { follower -> Reason in
      let (from, to) = (Principal.replica(leader), Principal.replica(follower))
      let vote: Envelope? = inFlight.first {
        ($0.from, $0.to, $0.message.kind, $0.message.view) == (
          to, from, voteMessageKind, view(of: leader)
        )
          // A PREPARE-OK also acknowledges all lower sequence numbers.
          && ($0.message.sequence == n
            || voteMessageKind == .prepareOk && $0.message.sequence ?? .zero > n)
      }
      if let vote { return waitingForDelivery(vote) }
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
        .compactMap(\.self)
        let news: Envelope? = inFlight.first {
          $0.from == from && $0.to == to && viewStatus.view <= view(of: leader)
        }
        return Reason(
          .elsewhere(follower, viewStatus.view, isActive: viewStatus.isActive),
          linkFaultReasons
            + [news.map(waitingForDelivery) ?? waitingForTimer(to, .resend)].compactMap(\.self))
      }
      let proposal: Envelope? = inFlight.first {
        ($0.from, $0.to, $0.message.kind, $0.message.sequence) == (from, to, proposalMessageKind, n)
      }
      if let proposal { return waitingForDelivery(proposal) }
      let hasProposal: Bool = world.logRow(at: n, of: follower)?.digest == logRow.digest
      let (kind, sender, receiver): (Message.Kind, ReplicaID, Principal) =
        hasProposal ? (voteMessageKind, follower, from) : (proposalMessageKind, leader, to)
      if let fault = blockedByFault(of: sender, kind, for: n, to: receiver)
        ?? blockedByLinkFault(kind, .replica(sender), receiver, for: n)
      {
        return fault
      }
      // A VR backup that lacks earlier entries fetches them first (VR Revisited §4.1).
      if voteMessageKind == .prepareOk, world.summary(of: follower).lastLoggedSequence.next < n {
        return Reason(
          .notYet(follower, .logged, n), [whyDecisionNotLearned(follower, of: n, by: leader)])
      }
      return Reason(
        absence(of: kind, for: n, from: .replica(sender), to: receiver),
        [whyNotResent(from, to)])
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
  var leader: ReplicaID? {
    world.machines.filter(world.isLeading).max { view(of: $0) < view(of: $1) }
  }

  private func view(of replica: ReplicaID) -> View {
    world.viewStatus(of: replica)?.view ?? View(0)
  }
}
