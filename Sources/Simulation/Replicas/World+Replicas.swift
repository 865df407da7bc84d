public import PBFT

/// Reading replicas safely under every protocol. Modules above `Simulation` use these, never ``World/replicas``.
extension World {
  /// The replicas, for reading what all protocols have in common.
  var allReplicas: any ReplicaCollection {
    @inline(__always) get { usesOtherProtocol ? nodes : replicas }
  }

  /// What every protocol can say of one of the ``machines``.
  public func summary(of replica: ReplicaID) -> ReplicaSummary { allReplicas.summary(of: replica) }

  /// The summaries of all machines, in order.
  public var summaries: [ReplicaSummary] { machines.map(summary) }

  /// A PBFT replica in full; nil under another protocol, or if there is no such machine.
  public func pbft(_ replica: ReplicaID) -> Replica? {
    replicas.indices.contains(replica.index) ? replicas[replica.index] : nil
  }

  /// The highest view that a correct replica has asked for, and the highest that one is active in.
  package var highestViews: (asked: View, entered: View?) {
    var statuses: [ViewStatus] = (correct.isEmpty ? machines : correct).compactMap(viewStatus)
    // A replica that has not reached the current epoch is in none of its views.
    if settings.protocol.hasReconfiguration {
      statuses.removeAll { $0.view.epoch != members.epoch }
    }
    return (
      statuses.map(\.view).max() ?? View(0, in: members.epoch),
      statuses.filter(\.isActive).map(\.view).max()
    )
  }

  /// All PBFT replicas, or none under another protocol; the type allows no subscript by number.
  package var pbftReplicas: some BidirectionalCollection<Replica> { replicas }

  /// The end of the log of a replica of another protocol; nil under PBFT.
  package func nodeSummary(of replica: ReplicaID, last count: Int) -> NodeSummary? {
    node(replica)?.portrait(ofLast: count)
  }

  /// One entry of that log; nil under PBFT, or if the replica holds nothing there.
  package func logRow(at n: SequenceNumber, of replica: ReplicaID) -> NodeSummary.LogRow? {
    node(replica)?.logRow(at: n)
  }

  /// A replica of another protocol; nil under PBFT, or if there is no such machine.
  func node(_ replica: ReplicaID) -> (any Node)? {
    nodes.indices.contains(replica.index) ? nodes[replica.index].node : nil
  }
}
