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
  public var weak: Int { Int(votes.weak) }
  /// The number of CHECKPOINTs that make a checkpoint stable (§4.3).
  public var stable: Int { Int(votes.stable) }
  /// The number of matching CHECKPOINTs needed before a replica fetches that state (TOCS 2002,
  /// §4.4).
  public var vouching: Int { Int(votes.vouching) }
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
    let prepares, quorum, weak, stable, vouching, join, newView, replies: Int8
  }

  init(_ cluster: Cluster, without off: RuleSet) {
    // Any two quorums share a correct replica (§4). Disabling the rule shrinks quorums by one, so
    // they may share only faulty replicas.
    let isThin = off.contains(.quorum) || off.contains(.majority)
    let quorum = isThin ? cluster.quorum - 1 : cluster.quorum
    // 2f PREPAREs and the PRE-PREPARE are a quorum of 2f + 1 (§4.2).
    let least =
      off.contains(.prepared) || isThin ? cluster.prepares - 1 : cluster.prepares
    // The PRE-PREPARE is the primary's vote (§4.2). With that rule disabled, one more PREPARE is
    // needed instead.
    let prepares = least + (off.contains(.primaryVotes) ? 1 : 0)
    // 2f + 1 CHECKPOINTs: f + 1 correct replicas hold the state (§4.3).
    let stable = off.contains(.stableCheckpoint) ? cluster.weak : quorum
    // Any f + 1 replicas include at least one correct replica (§4.1, §4.5.2; TOCS 2002, §4.4).
    let vouching = off.contains(.checkpointVouched) ? 1 : cluster.weak
    let join = off.contains(.joinWeak) ? cluster.weak - 1 : cluster.weak
    let isThinStart = [Rule.newViewQuorum, .doViewChangeQuorum, .majorityPromises]
      .contains(where: off.contains)
    let newView = isThinStart ? min(cluster.quorum - 1, quorum) : quorum
    let replies = off.contains(.replyQuorum) ? 1 : cluster.weak
    votes = Votes(
      prepares: Int8(prepares), quorum: Int8(quorum), weak: Int8(cluster.weak),
      stable: Int8(stable), vouching: Int8(vouching), join: Int8(join),
      newView: Int8(newView), replies: Int8(replies))
  }
}
