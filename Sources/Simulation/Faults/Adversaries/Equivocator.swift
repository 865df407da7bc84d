internal import PBFT

/// An adversary that sends conflicting messages to different replicas.
///
/// As primary, it withholds its PRE-PREPAREs until it has two authentic requests, and proposes them
/// to different backups at the same sequence number. It then falls silent, or sends each backup a
/// vote for that backup's proposal. As a backup, it sends its true vote to the lower half of the
/// replicas and a vote for a bogus digest to the rest.
struct Equivocator: Adversary {
  /// A request and the backups to which it is proposed.
  private typealias Share = (request: Request, replicas: [ReplicaID])

  let plan: Equivocation
  /// The conflicting proposals; nil until they have been sent.
  var told: SentProposals?
  /// The backups that collude with this primary.
  ///
  /// If there are any, the primary splits only the other backups into halves, and always votes.
  var accomplices: [ReplicaID] = []
  /// Whether the primary has sent its COMMITs for the conflicting proposals.
  private var hasVoted: Bool = false
  private var votes: Bool { plan.votes || !accomplices.isEmpty }

  /// The conflicting proposals that the primary has sent at one sequence number.
  struct SentProposals: Hashable, Sendable {
    let view: View
    let sequence: SequenceNumber
    /// The digest proposed to each backup, by replica index; nil for a backup that was sent no
    /// proposal.
    let digests: [Digest?]
    let requests: [Request]

    /// Returns a COMMIT to each other replica, for the request proposed to that replica.
    func commits(from replica: Replica) -> [AddressedMessage] {
      votes(from: replica) {
        .commit(
          Commit(
            view: view, sequence: sequence, digest: $0, replica: replica.id, by: replica.signer))
      }
    }

    /// Returns a PREPARE to each other replica, for the request proposed to that replica.
    func prepares(from replica: Replica) -> [AddressedMessage] {
      votes(from: replica) {
        .prepare(
          Prepare(
            view: view, sequence: sequence, digest: $0, replica: replica.id, by: replica.signer))
      }
    }

    private func votes(from replica: Replica, _ vote: (Digest) -> Message) -> [AddressedMessage] {
      replica.otherMembers.compactMap { other in
        digests[other.index].map { (vote($0), .replica(other)) }
      }
    }
  }

  init(_ plan: Equivocation) { self.plan = plan }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    altered(message, to: recipient, from: replica).map { [Outgoing($0)] } ?? []
  }

  private func altered(
    _ message: Message, to recipient: Principal, from replica: Replica
  ) -> Message? {
    if let told {
      guard votes else { return nil }
      switch message {
      case .prePrepare(_, let batch):
        // Do not propose either of the conflicting requests again.
        let repeated = batch?.requests.contains(where: told.requests.contains) ?? false
        return repeated ? nil : message
      case .commit(let commit) where commit.view == told.view && commit.sequence == told.sequence:
        return nil
      default: return message
      }
    }
    switch message {
    case .prePrepare(let prePrepare, _) where prePrepare.replica == replica.id: return nil
    case .prepare, .commit:
      guard message.kind == .prepare || !replica.isPrimary, replica.isInUpperHalf(recipient) else {
        return message
      }
      return message.altered(.digest(.bogus, nil), by: replica.signer)
        .altered(.sender(replica.id), by: replica.signer)
    case .decided: return replica.isInUpperHalf(recipient) ? replica.falsified(message) : message
    default: return message
    }
  }

  mutating func ownMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    let proposals: [AddressedMessage] = propose(as: replica)
    guard let told, votes, !hasVoted else { return proposals }
    hasVoted = true
    return proposals + told.commits(from: replica)
  }

  private mutating func propose(as replica: Replica) -> [AddressedMessage] {
    guard told == nil, replica.isActive, replica.isPrimary,
      let shares = shares(of: replica.waiting.map(\.request), among: replica.otherMembers)
    else { return [] }
    // Use the lowest unexecuted sequence number that the honest replica code assigned to one of the
    // requests.
    guard
      let slot = replica.log.slots.first(where: { slot in
        slot.sequence > replica.lastExecuted
          && shares.contains { slot.batch?.requests.contains($0.request) ?? false }
      })
    else { return [] }
    var digests: [Digest?] = Array(repeating: nil, count: replica.settings.machineCount)
    var messages: [AddressedMessage] = []
    for share in shares {
      let batch = Batch([share.request])
      let proposal: Message = replica.proposal(batch, at: slot.sequence, in: replica.view)
      for backup in share.replicas where backup != replica.id {
        digests[backup.index] = batch.digest
        messages.append((proposal, .replica(backup)))
      }
    }
    told = SentProposals(
      view: replica.view, sequence: slot.sequence, digests: digests,
      requests: shares.map(\.request))
    return messages
  }

  func combineMemory(into fingerprint: inout Fingerprint) {
    if !accomplices.isEmpty { fingerprint.combine(accomplices) }
    if hasVoted, !plan.votes { fingerprint.combine(hasVoted) }
    fingerprint.combine(told != nil)
    guard let told else { return }
    fingerprint.combine(told.view, told.sequence, told.digests, told.requests)
  }

  /// Assigns a request to each group of backups; returns nil until all the required requests have
  /// arrived.
  private func shares(of known: [Request], among others: [ReplicaID]) -> [Share]? {
    if plan.shares.isEmpty {
      guard known.count >= 2 else { return nil }
      let backups: [ReplicaID] = others.filter { !accomplices.contains($0) }
      let half = (backups.count + 1) / 2
      return [
        (known[0], backups.prefix(half) + accomplices), (known[1], Array(backups.dropFirst(half))),
      ]
    }
    var shares: [Share] = []
    for share in plan.shares {
      guard let request = known.first(where: { RequestName($0) == share.request }) else {
        return nil
      }
      shares.append((request, share.replicas))
    }
    return shares
  }
}

/// Equivocation in VR and Multi-Paxos: the leader proposes two different requests at one sequence
/// number.
///
/// The leader withholds its proposals until it has two requests. Afterwards it falls silent, or
/// continues and announces that the sequence number is decided.
extension Equivocator {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    let proposal = nodeContext.proposal(in: message)
    guard let told else { return proposal == nil ? [Outgoing(message)] : [] }
    guard plan.votes else { return [] }
    // Do not propose either of the conflicting requests again.
    let isRepeated = proposal?.batch.requests.contains(where: told.requests.contains) ?? false
    return isRepeated ? [] : [Outgoing(message)]
  }

  mutating func ownMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]
  {
    guard told == nil, nodeContext.leads,
      let shares = shares(
        of: nodeContext.open.flatMap(\.batch.requests), among: nodeContext.others),
      let n = nodeContext.open.first?.sequence
    else { return [] }
    var digests: [Digest?] = Array(repeating: nil, count: nodeContext.settings.machineCount)
    var letters: [AddressedMessage] = []
    for share in shares {
      let batch = Batch([share.request])
      for replica in share.replicas where replica != nodeContext.id {
        digests[replica.index] = batch.digest
        letters.append((nodeContext.propose(batch, at: n), .replica(replica)))
      }
    }
    told = SentProposals(
      view: nodeContext.view, sequence: n, digests: digests, requests: shares.map(\.request))
    return letters
  }
}
