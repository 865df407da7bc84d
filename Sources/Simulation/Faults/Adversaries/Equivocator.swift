internal import PBFT

/// An adversary that sends conflicting messages to different replicas.
///
/// As primary, it waits for two client requests, or for those that `plan` names. It proposes them
/// to different backups at the same sequence number. It then either falls silent or sends each
/// backup a matching COMMIT.
///
/// As a backup, it sends votes with a wrong digest to the replica that `plan` names, or else to
/// those whose ID is above n / 2. The others get its true votes.
struct Equivocator: Adversary {
  /// A request and the backups to which it is proposed.
  private typealias RequestAssignment = (request: Request, replicas: [ReplicaID])

  let plan: Equivocation
  /// The conflicting proposals; nil until they have been sent.
  var sentProposals: SentProposals?
  /// The Byzantine backups that collude with this primary.
  var accomplices: [ReplicaID] = []
  /// Whether the primary has sent its COMMITs for the conflicting proposals.
  private var hasVoted: Bool = false
  /// Whether a PBFT primary sends COMMITs after its conflicting proposals, instead of falling
  /// silent.
  private var sendsVotes: Bool { plan.votes || !accomplices.isEmpty }

  var hasFallenSilent: Bool { sentProposals != nil && !sendsVotes }

  /// The conflicting proposals that the primary has sent at one sequence number.
  struct SentProposals: Hashable, Sendable {
    let view: View
    let sequence: SequenceNumber
    /// The digest proposed to each backup, by replica index; nil for a backup that was sent no
    /// proposal.
    let digests: [Digest?]
    let requests: [Request]

    /// Returns the COMMITs that `replica` sends for the conflicting proposals.
    ///
    /// Each COMMIT matches the proposal that its recipient was sent.
    func commits(from replica: Replica) -> [AddressedMessage] {
      votes(from: replica) {
        .commit(
          Commit(
            view: view, sequence: sequence, digest: $0, replica: replica.id, by: replica.signer))
      }
    }

    /// Returns the PREPAREs that a colluding backup sends.
    ///
    /// Each PREPARE matches the proposal that its recipient was sent.
    func prepares(from replica: Replica) -> [AddressedMessage] {
      votes(from: replica) {
        .prepare(
          Prepare(
            view: view, sequence: sequence, digest: $0, replica: replica.id, by: replica.signer))
      }
    }

    private func votes(from replica: Replica, _ makeVote: (Digest) -> Message) -> [AddressedMessage]
    {
      replica.otherMembers.compactMap { recipient in
        digests[recipient.index].map { (makeVote($0), .replica(recipient)) }
      }
    }
  }

  init(_ plan: Equivocation) { self.plan = plan }

  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    alteredMessage(message, to: recipient, from: replica).map { [OutgoingMessage($0)] } ?? []
  }

  private func alteredMessage(
    _ message: Message, to recipient: Principal, from replica: Replica
  ) -> Message? {
    if let sentProposals {
      guard sendsVotes else { return nil }
      switch message {
      case .prePrepare(_, let batch):
        // Do not propose any of the conflicting requests again.
        let isAlreadyProposed =
          batch?.requests.contains(where: sentProposals.requests.contains) ?? false
        return isAlreadyProposed ? nil : message
      case .commit(let commit)
      where commit.view == sentProposals.view && commit.sequence == sentProposals.sequence:
        return nil
      default: return message
      }
    }
    switch message {
    case .prePrepare(let prePrepare, _) where prePrepare.replica == replica.id: return nil
    case .prepare, .commit:
      guard message.kind == .prepare || !replica.isPrimary, deceives(recipient, as: replica) else {
        return message
      }
      return message.altered(.digest(.bogus, nil), by: replica.signer)
        .altered(.sender(replica.id), by: replica.signer)
    case .decided: return deceives(recipient, as: replica) ? replica.falsified(message) : message
    default: return message
    }
  }

  private func deceives(_ recipient: Principal, as replica: Replica) -> Bool {
    guard let id = plan.deceivedReplica else { return replica.shouldDeceive(recipient) }
    return recipient == .replica(id)
  }

  /// Returns the conflicting proposals and any COMMITs for them, if they are ready and have not
  /// been sent yet.
  mutating func unpromptedMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    let proposals: [AddressedMessage] = propose(as: replica)
    guard let sentProposals, sendsVotes, !hasVoted else { return proposals }
    hasVoted = true
    return proposals + sentProposals.commits(from: replica)
  }

  private mutating func propose(as replica: Replica) -> [AddressedMessage] {
    guard sentProposals == nil, replica.isActive, replica.isPrimary,
      let assignments = requestAssignments(
        of: replica.waitingRequests.map(\.request), among: replica.otherMembers)
    else { return [] }
    // To conflict, the proposals must share a sequence number. Use the lowest unexecuted sequence
    // number that the primary has already assigned to one of the requests.
    guard
      let slot = replica.log.slots.first(where: { slot in
        slot.sequence > replica.lastExecuted
          && assignments.contains { slot.batch?.requests.contains($0.request) ?? false }
      })
    else { return [] }
    var digests: [Digest?] = Array(repeating: nil, count: replica.settings.machineCount)
    var messages: [AddressedMessage] = []
    for assignment in assignments {
      let batch = Batch([assignment.request])
      let proposal: Message = replica.proposal(batch, at: slot.sequence, in: replica.view)
      for backup in assignment.replicas where backup != replica.id {
        digests[backup.index] = batch.digest
        messages.append((proposal, .replica(backup)))
      }
    }
    sentProposals = SentProposals(
      view: replica.view, sequence: slot.sequence, digests: digests,
      requests: assignments.map(\.request))
    return messages
  }

  func hashState(into fingerprint: inout Fingerprint) {
    if !accomplices.isEmpty { fingerprint.combine(accomplices) }
    if hasVoted, !plan.votes { fingerprint.combine(hasVoted) }
    fingerprint.combine(sentProposals != nil)
    guard let sentProposals else { return }
    fingerprint.combine(
      sentProposals.view, sentProposals.sequence, sentProposals.digests, sentProposals.requests)
  }

  /// Decides which request to propose to which backups; returns nil until the required requests
  /// have arrived.
  ///
  /// By default, the first request goes to the accomplices and half of the other backups. The
  /// second request goes to the rest.
  private func requestAssignments(of requests: [Request], among otherReplicas: [ReplicaID])
    -> [RequestAssignment]?
  {
    if plan.shares.isEmpty {
      guard requests.count >= 2 else { return nil }
      let nonAccomplices: [ReplicaID] = otherReplicas.filter { !accomplices.contains($0) }
      let firstGroupSize = (nonAccomplices.count + 1) / 2
      return [
        (requests[0], nonAccomplices.prefix(firstGroupSize) + accomplices),
        (requests[1], Array(nonAccomplices.dropFirst(firstGroupSize))),
      ]
    }
    var assignments: [RequestAssignment] = []
    for share in plan.shares {
      guard let request = requests.first(where: { RequestName($0) == share.request }) else {
        return nil
      }
      assignments.append((request, share.replicas))
    }
    return assignments
  }
}

/// Equivocation in VR and Multi-Paxos: the leader proposes different requests at one sequence
/// number.
///
/// The leader first waits for two requests, or for those that `plan` names. After proposing them,
/// it falls silent unless `plan.votes` is true.
extension Equivocator {
  mutating func intercept(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [OutgoingMessage] {
    let proposal = nodeContext.proposal(in: message)
    guard let sentProposals else { return proposal == nil ? [OutgoingMessage(message)] : [] }
    guard plan.votes else { return [] }
    // Do not propose any of the conflicting requests again.
    let isAlreadyProposed =
      proposal?.batch.requests.contains(where: sentProposals.requests.contains) ?? false
    return isAlreadyProposed ? [] : [OutgoingMessage(message)]
  }

  mutating func unpromptedMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]
  {
    guard sentProposals == nil, nodeContext.isLeader,
      let assignments = requestAssignments(
        of: nodeContext.unexecutedEntries.flatMap(\.batch.requests),
        among: nodeContext.otherReplicas),
      let n = nodeContext.unexecutedEntries.first?.sequence
    else { return [] }
    var digests: [Digest?] = Array(repeating: nil, count: nodeContext.settings.machineCount)
    var messages: [AddressedMessage] = []
    for assignment in assignments {
      let batch = Batch([assignment.request])
      for replica in assignment.replicas where replica != nodeContext.id {
        digests[replica.index] = batch.digest
        messages.append((nodeContext.makeProposal(batch, at: n), .replica(replica)))
      }
    }
    sentProposals = SentProposals(
      view: nodeContext.view, sequence: n, digests: digests, requests: assignments.map(\.request))
    return messages
  }
}
