internal import PBFT

/// Read access to the replicas of a simulation, whichever replication protocol they run.
///
/// The conforming types are arrays of replicas rather than single replicas. This avoids heap
/// allocations: an array fits inline in an `any` value, but a replica does not.
protocol ReplicaCollection {
  func summary(of replica: ReplicaID) -> ReplicaSummary
  func lastExecuted(of replica: ReplicaID) -> SequenceNumber
  func state(of replica: ReplicaID) -> Snapshot
  func viewStatus(of replica: ReplicaID) -> ViewStatus?

  /// Returns the replica's configured view-change timeout, before back-off.
  func baseTimeout(of replica: ReplicaID) -> Duration

  /// Returns the replica's view-change timeout after back-off; nil if the replica runs a
  /// user-defined protocol.
  func currentTimeout(of replica: ReplicaID) -> Duration?

  /// Returns the replica's low watermark *h*; nil in protocols other than PBFT.
  func lowWatermark(of replica: ReplicaID) -> SequenceNumber?

  /// Returns the replica's signer for its current epoch; nil in a protocol in which keys never
  /// change.
  func epochSigner(of replica: ReplicaID) -> Signer?

  /// Returns whether a replica removed by reconfiguration is still transferring its state to the
  /// new members.
  func isHandingOverState(_ replica: ReplicaID) -> Bool

  /// Returns whether sequence number `n` has reached `milestone`, such as prepared or executed, at
  /// a replica.
  ///
  /// Pass nil for `protocol` if the replica runs a user-defined protocol (see ``Node``).
  func hasReached(
    _ milestone: Milestone, _ n: SequenceNumber, at replica: ReplicaID,
    in protocol: ReplicationProtocol?
  ) -> Bool

  /// Returns the batch with this digest, if it is in a replica's log; nil in a user-defined
  /// protocol.
  func batch(with digest: Digest) -> Batch?

  /// Returns a twin of the replica: a clone with the same ID and state.
  ///
  /// The nodes in the first of `groups` are connected only to the original, and those in the second
  /// only to the twin.
  func makeTwin(of replica: ReplicaID, groups: [[Principal]]) -> Twin
}

extension ParticipantArray: ReplicaCollection where Member == Replica {
  func summary(of replica: ReplicaID) -> ReplicaSummary { ReplicaSummary(self[replica.index]) }
  func lastExecuted(of replica: ReplicaID) -> SequenceNumber { self[replica.index].lastExecuted }
  func state(of replica: ReplicaID) -> Snapshot { self[replica.index].state }

  func viewStatus(of replica: ReplicaID) -> ViewStatus? {
    let pbftReplica: Replica = self[replica.index]
    return ViewStatus(pbftReplica.view, isActive: pbftReplica.isActive)
  }

  func baseTimeout(of replica: ReplicaID) -> Duration {
    self[replica.index].settings.viewChangeTimeout
  }

  func currentTimeout(of replica: ReplicaID) -> Duration? { self[replica.index].timeout }
  func lowWatermark(of replica: ReplicaID) -> SequenceNumber? { self[replica.index].lowWatermark }

  func epochSigner(of replica: ReplicaID) -> Signer? { self[replica.index].signer }
  func isHandingOverState(_ replica: ReplicaID) -> Bool {
    self[replica.index].newMembersWithState != nil
  }

  func hasReached(
    _ milestone: Milestone, _ n: SequenceNumber, at replica: ReplicaID,
    in protocol: ReplicationProtocol?
  ) -> Bool {
    milestone.isReached(n, at: self[replica.index])
  }

  func batch(with digest: Digest) -> Batch? {
    for replica in self {
      for slot in replica.log.slots {
        if let batch = slot.batches.first(where: { $0.digest == digest }) { return batch }
      }
    }
    return nil
  }

  func makeTwin(of replica: ReplicaID, groups: [[Principal]]) -> Twin {
    Twin(replica: self[replica.index], peerGroups: groups)
  }
}

extension [AnyNode]: ReplicaCollection {
  func summary(of replica: ReplicaID) -> ReplicaSummary {
    ReplicaSummary(self[replica.index].node, as: replica)
  }

  func lastExecuted(of replica: ReplicaID) -> SequenceNumber { self[replica.index].node.executed }
  func state(of replica: ReplicaID) -> Snapshot { self[replica.index].node.state }
  func viewStatus(of replica: ReplicaID) -> ViewStatus? { self[replica.index].node.stand }

  func baseTimeout(of replica: ReplicaID) -> Duration {
    self[replica.index].node.settings.viewChangeTimeout
  }

  func currentTimeout(of replica: ReplicaID) -> Duration? {
    self[replica.index].node.asBuiltInNode?.electionTimeout
  }
  func lowWatermark(of replica: ReplicaID) -> SequenceNumber? { nil }
  func epochSigner(of replica: ReplicaID) -> Signer? { nil }
  func isHandingOverState(_ replica: ReplicaID) -> Bool { false }

  func hasReached(
    _ milestone: Milestone, _ n: SequenceNumber, at replica: ReplicaID,
    in protocol: ReplicationProtocol?
  ) -> Bool {
    if n <= lastExecuted(of: replica) { return true }
    guard
      let milestoneIndex = `protocol`.flatMap({ Milestone.all(in: $0).firstIndex(of: milestone) })
    else { return false }
    return self[replica.index].node.logRow(at: n)?.cells[milestoneIndex] == .reached
  }

  func batch(with digest: Digest) -> Batch? {
    for anyNode in self {
      let entry: (sequence: SequenceNumber, batch: Batch)? =
        anyNode.node.asBuiltInNode?.loggedBatches(after: .zero).first { $0.batch.digest == digest }
      if let entry { return entry.batch }
    }
    return nil
  }

  func makeTwin(of replica: ReplicaID, groups: [[Principal]]) -> Twin {
    Twin(nonPBFTNode: self[replica.index], peerGroups: groups)
  }
}
