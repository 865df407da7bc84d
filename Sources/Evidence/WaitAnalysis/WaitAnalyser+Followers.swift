internal import PBFT
internal import Simulation

/// Explains why a VR or Multi-Paxos follower has not learned what others know.
extension WaitAnalyser {
  /// Finds a message of a state transfer from a replica that has executed `n`, and need not lead.
  func transferInFlight(of n: SequenceNumber, to id: ReplicaID) -> Envelope? {
    let kinds: (request: Message.Kind, response: Message.Kind) = world.settings.protocol
      .stateTransferKinds
    return inFlight.first {
      guard case .replica(let from) = $0.from, case .replica(let to) = $0.to, $0.due != nil else {
        return false
      }
      return to == id
        ? $0.message.kind == kinds.response && world.lastExecuted(of: from) >= n
        : from == id && $0.message.kind == kinds.request && !world.isCrashed(to)
          && world.lastExecuted(of: to) >= n
          && whyBlocked(kinds.response, to, id)?.isPossibleLoss != false
    }
  }

  /// Whether a message takes `n` to a phase at a follower, whatever has since happened to its sender.
  func brings(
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
  func whyDecisionNotLearned(_ id: ReplicaID, of n: SequenceNumber, by leader: ReplicaID)
    -> Reason
  {
    let (from, to): (Principal, Principal) = (.replica(leader), .replica(id))
    let (fetchKind, responseKind): (Message.Kind, Message.Kind) =
      world.protocol?.stateTransferKinds ?? (.catchUp, .learn)
    let hasEntry: Bool = world.logRow(at: n, of: id) != nil
    if let envelope = newsInFlight(of: n, for: id, from: leader) {
      return waitingForDelivery(envelope)
    }
    if !hasEntry, let kind = messageKind(for: .propose),
      let reason = blockedByFault(of: leader, kind, for: n, to: to)
        ?? blockedByLinkFault(kind, from, to, for: n), !reason.isPossibleLoss
    {
      return reason
    }
    if let reason = blockedByFault(of: leader, .commit, for: n, to: to) { return reason }
    // A follower that lacks the log entry must fetch it after the COMMIT arrives, so a link fault
    // can also block that fetch.
    let faultBlockingFetch: Reason? =
      hasEntry ? nil : whyBlocked(fetchKind, id, leader) ?? whyBlocked(responseKind, leader, id)
    let faults: [Reason] = [blockedByLinkFault(.commit, from, to), faultBlockingFetch].compactMap(
      \.self)
    if let fault = faults.first(where: { !$0.isPossibleLoss }) { return fault }
    let next: Reason =
      faults.first ?? waitingForTimer(from, .idle) ?? waitingForTimer(to, .resend)
      ?? waitingForTimer(from, .resend) ?? whyNotFired(from, .idle)
    let message: ExpectedMessage = expected(
      hasEntry ? .commit : messageKind(for: .propose) ?? .commit, from,
      to, for: n)
    return hasFailed(message) ? Reason(absence(of: message), [next]) : next
  }

  /// Finds the message in flight that takes a follower further with `n`.
  private func newsInFlight(of n: SequenceNumber, for id: ReplicaID, from leader: ReplicaID)
    -> Envelope?
  {
    let (fetchKind, responseKind): (Message.Kind, Message.Kind) = world.settings.protocol
      .stateTransferKinds
    func isTransfer(_ envelope: Envelope) -> Bool {
      (envelope.to, envelope.message.kind) == (.replica(id), responseKind)
        || (envelope.from, envelope.to, envelope.message.kind) == (
          .replica(id), .replica(leader), fetchKind
        )
    }
    // A VR backup cannot log a proposal before it has fetched the earlier entries.
    if responseKind == .newState, world.summary(of: id).lastLoggedSequence.next < n,
      let transfer = inFlight.first(where: isTransfer)
    {
      return transfer
    }
    let hasProposal: Bool = world.digest(at: n, of: id) == world.digest(at: n, of: leader)
    return inFlight.first {
      let isDuplicate: Bool =
        hasProposal && ($0.message.kind, $0.message.sequence) == (messageKind(for: .propose), n)
      return isTransfer($0)
        || ($0.from, $0.to) == (.replica(leader), .replica(id)) && $0.message.sequence ?? .zero >= n
          && !isDuplicate
    }
  }

  /// Explains the wait of a follower that talks only to the leader's second copy; nil for others.
  func whySecondCopyHasNotDecided(
    _ phase: Milestone, _ n: SequenceNumber, for id: ReplicaID, _ leader: ReplicaID
  ) -> Reason? {
    guard id != leader, world.hasTwin(leader),
      let separation = whyDisconnected(.replica(leader), .replica(id))
    else { return nil }
    var messages: [Envelope] = inFlight.filter { brings($0, phase, n, to: id) }
    if messages.isEmpty {
      messages = world.inFlight.filter {
        $0.toTwin && $0.to == .replica(leader) && $0.message.sequence == n
      }
    }
    return Reason(
      .notYet(id, phase, n), messages.isEmpty ? [separation] : messages.map(waitingForDelivery))
  }
}
