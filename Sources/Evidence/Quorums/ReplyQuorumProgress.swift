package import PBFT

/// A client's progress towards a quorum of matching replies (§4.1, §5.1).
///
/// `replies` is a group of matching replies that forms a quorum or, if there is none, the largest
/// group.
package struct ReplyQuorumProgress: Hashable, Sendable {
  /// The protocol rule that sets the quorum size.
  package let quorumRule: Rule
  package let replies: [Reply]
  package let requiredCount: Int
  /// The cluster as the client knows it, which may be out of date after a reconfiguration.
  package let cluster: Cluster

  /// Whether there are enough replies, but all of them hold only a digest of the result (§5.1).
  package var hasOnlyDigests: Bool {
    replies.count >= requiredCount && replies.allSatisfy(\.isDigest)
  }

  /// Counts a client's matching replies, and determines how many it needs.
  ///
  /// The number needed depends on the kind of reply, such as tentative or committed.
  package init(_ receivedReplies: [Reply], at client: Client, isRead: Bool) {
    cluster = client.settings.members.cluster
    let groups: [Client.ReplyGroup] = receivedReplies.map {
      client.replyGroup(of: $0, among: receivedReplies)
    }
    let largestGroupSize: Int? = groups.map(\.replies.count).max()
    if let bestGroup = groups.first(where: \.isEnough)
      ?? groups.first(where: { $0.replies.count == largestGroupSize })
    {
      (quorumRule, replies, requiredCount) = (
        bestGroup.rule, bestGroup.replies, bestGroup.requirement.effectiveCount
      )
      return
    }
    // No reply has arrived yet, so assume the kind of reply that the client gets when nothing
    // fails.
    let settings: Settings = client.settings
    let defaultQuorumRule: Rule =
      if isRead { .readQuorum } else if settings.executesTentatively {
        .tentativeQuorum
      } else if settings.needsReplyQuorum { .writeQuorum } else { .replyQuorum }
    let usesWeakQuorum: Bool =
      defaultQuorumRule == .replyQuorum || settings.rulesOff.contains(defaultQuorumRule)
    (quorumRule, replies, requiredCount) = (
      defaultQuorumRule, [],
      usesWeakQuorum ? settings.voteThresholds.replies : settings.voteThresholds.quorum
    )
  }
}
