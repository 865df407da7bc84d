/// The results that concern the cluster size, clocks, idle primaries and several outstanding
/// requests.
extension RuleResult {
  static func clusterSizeCheck(of cluster: Cluster) -> Self {
    RuleResult(
      .clusterSize, cluster.hasEnoughReplicas ? .accepted : .refused,
      Values(.have, cluster.replicaCount, .need, cluster.minimumReplicaCount))
  }

  static func clockCheck(proposed: Int, own: Int, isNear: Bool) -> Self {
    RuleResult(.clockNear, isNear ? .accepted : .refused, Values(.clock, proposed, .ownClock, own))
  }

  static func clockNotRechecked(_ n: SequenceNumber, wouldPass: Bool) -> Self {
    RuleResult(.clockOnce, wouldPass ? .notYet : .accepted, Values(.n, n.number))
  }

  static func idleTimerExpired(
    _ n: SequenceNumber, executed: SequenceNumber, high: SequenceNumber, mayPropose: Bool
  ) -> Self {
    RuleResult(
      .idleNull, mayPropose ? .accepted : .notYet,
      Values(.n, n.number, .executed, executed.number, .high, high.number))
  }

  static func clientWindowCheck(_ t: Timestamp, last: Timestamp, window: Int, isWithin: Bool)
    -> Self
  {
    RuleResult(
      .clientWindow, isWithin ? .accepted : .refused,
      Values(.timestamp, t.number, .lastTimestamp, last.number, .need, window))
  }

  static func clientOrderCheck(of request: Request, last: Timestamp, isNext: Bool) -> Self {
    RuleResult(
      .clientOrder, isNext ? .accepted : .notYet,
      Values(
        .client, Int(request.client.number), .timestamp, request.timestamp.number, .lastTimestamp,
        last.number))
  }
}
