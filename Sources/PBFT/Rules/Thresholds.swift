/// The number of votes that each protocol step needs.
///
/// The thresholds are computed only here, whenever the cluster or the set of disabled rules
/// changes.
public struct Thresholds: Hashable, Sendable {
  /// The number of PREPAREs needed, with the PRE-PREPARE, to become *prepared*: *2f* (§4.2).
  public var prepares: Int { Int(votes.prepares) }
  /// The number of votes in a certificate: *2f + 1* (§4).
  public var quorum: Int { Int(votes.quorum) }
  /// The fewest votes that must include a correct replica's: *f + 1*.
  public var weakQuorum: Int { Int(votes.weakQuorum) }
  /// The number of CHECKPOINTs that make a checkpoint stable (§4.3).
  public var stable: Int { Int(votes.stable) }
  /// The number of matching CHECKPOINTs needed before a replica fetches that state (TOCS 2002,
  /// §4.4).
  public var stateTransfer: Int { Int(votes.stateTransfer) }
  /// The number of VIEW-CHANGEs from other replicas that make a replica join a view change
  /// (§4.5.2).
  public var join: Int { Int(votes.join) }
  /// The number of VIEW-CHANGEs that a NEW-VIEW needs (§4.4).
  public var newView: Int { Int(votes.newView) }
  /// The number of matching replies that a client needs to accept a result (§4.1).
  public var replies: Int { Int(votes.replies) }

  /// The thresholds, stored in one byte each because they are passed around for every message.
  private let votes: Votes

  private struct Votes: Hashable, Sendable {
    let prepares, quorum, weakQuorum, stable, stateTransfer, join, newView, replies: Int8
  }

  init(_ cluster: Cluster, without rulesOff: RuleSet) {
    // Any two quorums share a correct replica (§4). Disabling the rule `quorum` or `majority`
    // shrinks quorums by one vote, which removes that guarantee.
    let isQuorumReduced = rulesOff.contains(.quorum) || rulesOff.contains(.majority)
    let quorum = isQuorumReduced ? cluster.quorum - 1 : cluster.quorum
    // 2f PREPAREs and the PRE-PREPARE are a quorum of 2f + 1 (§4.2).
    let basePrepares =
      rulesOff.contains(.prepared) || isQuorumReduced ? cluster.prepares - 1 : cluster.prepares
    // The PRE-PREPARE is the primary's vote (§4.2). With that rule disabled, one more PREPARE is
    // needed instead.
    let prepares = basePrepares + (rulesOff.contains(.primaryVotes) ? 1 : 0)
    // A stable checkpoint needs 2f + 1 CHECKPOINTs, so that f + 1 correct replicas hold its state
    // (§4.3).
    let stable = rulesOff.contains(.stableCheckpoint) ? cluster.weakQuorum : quorum
    // Any f + 1 replicas include at least one correct replica (§4.1, §4.5.2; TOCS 2002, §4.4).
    let stateTransfer = rulesOff.contains(.checkpointVouched) ? 1 : cluster.weakQuorum
    let join = rulesOff.contains(.joinWeak) ? cluster.weakQuorum - 1 : cluster.weakQuorum
    let isNewViewQuorumReduced = [Rule.newViewQuorum, .doViewChangeQuorum, .majorityPromises]
      .contains(where: rulesOff.contains)
    let newView = isNewViewQuorumReduced ? min(cluster.quorum - 1, quorum) : quorum
    let replies = rulesOff.contains(.replyQuorum) ? 1 : cluster.weakQuorum
    votes = Votes(
      prepares: Int8(prepares), quorum: Int8(quorum), weakQuorum: Int8(cluster.weakQuorum),
      stable: Int8(stable), stateTransfer: Int8(stateTransfer), join: Int8(join),
      newView: Int8(newView), replies: Int8(replies))
  }
}
