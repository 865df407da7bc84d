public import PBFT

/// Replica accessors that can be called whether the cluster runs PBFT, VR or Multi-Paxos.
///
/// Prefer them to ``World/replicas``, which is empty unless the cluster runs PBFT.
extension World {
  /// The replicas, behind a protocol-independent interface.
  var allReplicas: any ReplicaCollection {
    @inline(__always) get { usesNonPBFTProtocol ? nodes : replicas }
  }

  /// Returns the protocol-independent state of a replica, which must be one of ``machines``.
  public func summary(of replica: ReplicaID) -> ReplicaSummary { allReplicas.summary(of: replica) }

  /// The protocol-independent state of every replica, including non-members, in order of ID.
  public var summaries: [ReplicaSummary] { machines.map(summary) }

  /// Returns the full state of a PBFT replica; nil under another protocol, or if there is no such
  /// replica.
  public func pbftReplica(_ replica: ReplicaID) -> Replica? {
    replicas.indices.contains(replica.index) ? replicas[replica.index] : nil
  }

  /// The highest views among the correct replicas in the current membership epoch.
  ///
  /// `requested` includes views that a replica is still changing to. `entered` covers just the
  /// views in which a replica is now active. If there are no correct replicas, the faulty ones are
  /// used.
  package var highestViews: (requested: View, entered: View?) {
    let statuses: [ViewStatus] = representativeViewStatuses.map(\.status)
    return (
      statuses.map(\.view).max() ?? View(0, in: members.epoch),
      statuses.filter(\.isActive).map(\.view).max()
    )
  }

  /// The views of the correct replicas in the current epoch, or of all if none is correct.
  var representativeViewStatuses: [(id: ReplicaID, status: ViewStatus)] {
    (correctReplicas.isEmpty ? machines : correctReplicas).compactMap { id in
      guard let status = viewStatus(of: id),
        !settings.protocol.hasReconfiguration || status.view.epoch == members.epoch
      else { return nil }
      return (id, status)
    }
  }

  /// All PBFT replicas; empty under another protocol.
  ///
  /// The type is opaque so that callers cannot subscript this possibly empty collection with a
  /// replica number.
  package var pbftReplicas: some BidirectionalCollection<Replica> { replicas }

  /// Returns a non-PBFT replica's summary with its last `count` log rows; nil under PBFT, or if
  /// there is no such replica.
  package func nonPBFTSummary(of replica: ReplicaID, last count: Int) -> NodeSummary? {
    nonPBFTReplica(replica)?.truncatedSummary(ofLast: count)
  }

  /// Returns a non-PBFT replica's log row for n; nil under PBFT, or if the log has no such entry.
  package func logRow(at n: SequenceNumber, of replica: ReplicaID) -> NodeSummary.LogRow? {
    nonPBFTReplica(replica)?.logRow(at: n)
  }

  /// Returns a non-PBFT replica; nil under PBFT, or if there is no such replica.
  func nonPBFTReplica(_ replica: ReplicaID) -> (any Node)? {
    nodes.indices.contains(replica.index) ? nodes[replica.index].node : nil
  }
}
