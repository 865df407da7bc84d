internal import PBFT

/// A VR or Multi-Paxos replica, which exposes more to the simulation than the public ``Node``
/// protocol does.
///
/// VR and Multi-Paxos logs are never truncated and can be long, so these methods read only the
/// requested part of a log.
protocol BuiltInNode: Node {
  /// Returns the replica's role and log for display, limited to the last `count` sequence numbers.
  func summary(ofLast count: Int) -> NodeSummary

  /// Returns the display row for one sequence number; nil if the log has no entry there.
  func row(at n: SequenceNumber) -> NodeSummary.LogRow?

  /// Returns the logged batches above sequence number n, in order.
  func loggedBatches(after n: SequenceNumber) -> [(sequence: SequenceNumber, batch: Batch)]

  /// How long the replica currently waits for its leader before it tries to replace that leader.
  var electionTimeout: Duration { get }

  /// Returns a rule violation for each Paxos promise or vote that a restart would lose, because it
  /// is not saved on `disk`.
  ///
  /// The result is empty for a Viewstamped Replication replica.
  func promisesAndVotes(missingFrom disk: StableStorage) -> [RuleResult]
}

extension Node {
  /// This node as a VR or Multi-Paxos replica; nil for a custom protocol.
  var asBuiltInNode: (any BuiltInNode)? { self as? any BuiltInNode }

  /// Returns the replica's role and log for display, limited to the last `count` sequence numbers.
  func truncatedSummary(ofLast count: Int) -> NodeSummary {
    if let asBuiltInNode { return asBuiltInNode.summary(ofLast: count) }
    let fullSummary: NodeSummary = portrait
    return NodeSummary(
      leads: fullSummary.isLeader, role: fullSummary.role, columns: fullSummary.columns,
      numbers: fullSummary.logRows.suffix(count))
  }

  /// Returns the display row for one sequence number; nil if the log has no entry there.
  func logRow(at n: SequenceNumber) -> NodeSummary.LogRow? {
    if let asBuiltInNode { return asBuiltInNode.row(at: n) }
    return portrait.logRows.first { $0.sequence == n }
  }
}
