internal import CrashTolerant
internal import PBFT
internal import Simulation

/// The votes that a replica lacks for one quorum.
struct MissingVotes: Hashable, Sendable {
  private let kind: Message.Kind
  private let recipient: ReplicaID
  /// Nil for CHECKPOINTs, which belong to no view.
  private let view: View?
  private let sequence: SequenceNumber?
  private let digest: Digest?
  let senders: [ReplicaID]

  /// Returns nil unless the fact counts a replica's votes.
  init?(_ fact: Reason.Fact, in world: World) {
    switch fact {
    case .votes(let kind, let n, let id, _, _): (self.kind, recipient, sequence) = (kind, id, n)
    case .viewChanges(let id, _, _, _, _): (kind, recipient, sequence) = (.viewChange, id, nil)
    case .election(let kind, _, let id, _, _): (self.kind, recipient, sequence) = (kind, id, nil)
    default: return nil
    }
    view = kind == .checkpoint ? nil : fact.awaitedView(in: world)
    digest =
      kind == .checkpoint
      ? world.pbftReplica(recipient)?.ownCheckpoints.last { [sequence] in $0.sequence == sequence }?
        .digest
      : sequence.flatMap { [recipient] in world.digest(at: $0, of: recipient) }
    let voters: [ReplicaID] = world.voters(kind, sequence, in: view, at: recipient) + [recipient]
    senders = world.members.replicas.filter { !voters.contains($0) }
  }

  func areObsolete(in world: World) -> Bool {
    view.map { world.viewStatus(of: recipient)?.view ?? $0 > $0 } == true
  }

  /// Returns the author of a message if it is one of the missing votes.
  func voter(of envelope: Envelope, in world: World) -> ReplicaID? {
    let message: Message = envelope.message
    guard envelope.to == .replica(recipient), !envelope.toTwin, message.kind == kind,
      case .replica(let author) = message.author, senders.contains(author), message.view == view,
      sequence == nil || message.sequence == sequence && message.digest ?? digest == digest
        // A PREPARE-OK also acknowledges all lower sequence numbers.
        || kind == .prepareOk && message.sequence ?? .zero > sequence ?? .zero,
      message.isAuthentic(for: recipient),
      world.fault(of: author, blocking: kind, for: sequence, to: envelope.to) == nil
    else { return nil }
    return isRejected(envelope, in: world) ? nil : author
  }

  /// Delivers the vote to a copy of the recipient, which may have changed its key or stepped down.
  private func isRejected(_ envelope: Envelope, in world: World) -> Bool {
    var effects: [Effect] = []
    var (pbft, vr, paxos): (Replica?, ViewstampedReplica?, PaxosReplica?) = (
      world.pbftReplica(recipient), world.viewstampedReplica(recipient),
      world.paxosReplica(recipient)
    )
    let result: RuleResult? =
      pbft?.receive(envelope.message, over: envelope.from, into: &effects)
      ?? vr?.receive(envelope.message, over: envelope.from, into: &effects)
      ?? paxos?.receive(envelope.message, over: envelope.from, into: &effects)
    return result?.verdict == .refused
  }
}

extension World {
  /// Returns the replicas whose vote of a kind the recipient holds.
  func voters(_ kind: Message.Kind, _ n: SequenceNumber?, in view: View?, at id: ReplicaID)
    -> [ReplicaID]
  {
    let voters: [ReplicaID]? =
      switch (kind, n) {
      case (.prepare, let n?):
        pbftReplica(id).map { [$0.primary] + ($0.log[n]?.prepares.map(\.replica) ?? []) }
      case (.commit, let n?): pbftReplica(id)?.log[n]?.commits.map(\.replica)
      case (.checkpoint, _): pbftReplica(id)?.checkpoints.filter { $0.sequence == n }.map(\.replica)
      case (.viewChange, _):
        pbftReplica(id)?.viewChanges.filter { $0.view >= view ?? $0.view }.map(\.replica)
      case (.prepareOk, let n?):
        viewstampedReplica(id).map { primary in
          machines.filter { primary.highestAcknowledged[$0.index] >= n }
        }
      case (.accepted, let n?): paxosReplica(id)?.votes(for: n).map { machines.filter($0.contains) }
      case (.doViewChange, _): viewstampedReplica(id)?.doViewChanges.map(\.replica)
      case (.promise, _): paxosReplica(id)?.promises.map(\.replica)
      default: nil
      }
    return voters ?? []
  }
}
