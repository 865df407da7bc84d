/// The number of votes that each protocol step needs.
///
/// The thresholds are recomputed whenever the cluster or the set of disabled rules changes. The
/// formulas below assume 3f + 1 replicas, with every rule enabled.
public struct Thresholds: Hashable, Sendable {
  /// The number of PREPAREs needed, with the PRE-PREPARE, to become *prepared*: *2f* (§4.2).
  public var prepares: Int { Int(counts.prepares) }
  /// The number of votes in a certificate: *2f + 1* (§4).
  public var quorum: Int { Int(counts.quorum) }
  /// The smallest number of votes that is certain to include one from a correct replica: *f + 1*.
  public var weakQuorum: Int { Int(counts.weakQuorum) }
  /// The number of CHECKPOINTs that make a checkpoint stable (§4.3).
  public var stableCheckpoint: Int { Int(counts.stableCheckpoint) }
  /// The number of matching CHECKPOINTs that a lagging replica needs before it fetches the
  /// checkpoint's state (TOCS 2002, §4.4).
  public var stateTransfer: Int { Int(counts.stateTransfer) }
  /// The number of VIEW-CHANGEs from other replicas that make a replica join a view change
  /// (§4.5.2).
  public var joinViewChange: Int { Int(counts.joinViewChange) }
  /// The number of VIEW-CHANGEs that a NEW-VIEW needs (§4.4).
  public var newView: Int { Int(counts.newView) }
  /// The number of matching replies that a client normally needs to accept a result (§4.1).
  ///
  /// Some optimisations require a full quorum instead.
  public var replies: Int { Int(counts.replies) }

  /// The thresholds, stored in one byte each because they are passed around for every message.
  private let counts: VoteCounts

  private struct VoteCounts: Hashable, Sendable {
    let prepares, quorum, weakQuorum, stableCheckpoint, stateTransfer, joinViewChange, newView,
      replies: Int8
  }

  init(_ cluster: Cluster, without rulesOff: RuleSet) {
    // Any two PBFT quorums share a correct replica (§4). Disabling the rule `quorum` or `majority`
    // shrinks quorums by one vote, which removes that guarantee.
    let isQuorumReduced = rulesOff.contains(.quorum) || rulesOff.contains(.majority)
    let quorum = isQuorumReduced ? cluster.quorum - 1 : cluster.quorum
    // 2f PREPAREs and the PRE-PREPARE are a quorum of 2f + 1 (§4.2).
    let basePrepareThreshold =
      rulesOff.contains(.prepared) || isQuorumReduced
      ? cluster.prepareQuorum - 1 : cluster.prepareQuorum
    // The PRE-PREPARE counts as the primary's vote (§4.2). If the rule `primary-votes` is disabled,
    // one more PREPARE is needed instead.
    let preparesInRound = basePrepareThreshold + (rulesOff.contains(.primaryVotes) ? 1 : 0)
    // If the rule `prepare-round` is disabled, no PREPAREs are sent, and the PRE-PREPARE is enough.
    let prepareThreshold = rulesOff.contains(.prepareRound) ? 0 : preparesInRound
    // A stable checkpoint needs 2f + 1 CHECKPOINTs, so that f + 1 correct replicas hold its state
    // (§4.3).
    let stableCheckpointThreshold =
      rulesOff.contains(.stableCheckpoint) ? cluster.weakQuorum : quorum
    // Any f + 1 replicas include at least one correct replica (§4.1, §4.5.2; TOCS 2002, §4.4).
    let stateTransferThreshold = rulesOff.contains(.checkpointVouched) ? 1 : cluster.weakQuorum
    let joinThreshold = rulesOff.contains(.joinWeak) ? cluster.weakQuorum - 1 : cluster.weakQuorum
    let isNewViewQuorumReduced = [Rule.newViewQuorum, .doViewChangeQuorum, .majorityPromises]
      .contains(where: rulesOff.contains)
    let newViewThreshold = isNewViewQuorumReduced ? min(cluster.quorum - 1, quorum) : quorum
    let replyThreshold = rulesOff.contains(.replyQuorum) ? 1 : cluster.weakQuorum
    counts = VoteCounts(
      prepares: Int8(prepareThreshold), quorum: Int8(quorum), weakQuorum: Int8(cluster.weakQuorum),
      stableCheckpoint: Int8(stableCheckpointThreshold),
      stateTransfer: Int8(stateTransferThreshold), joinViewChange: Int8(joinThreshold),
      newView: Int8(newViewThreshold), replies: Int8(replyThreshold))
  }
}
