package import PBFT

/// A client's progress towards a quorum of matching replies (§4.1, §5.1).
///
/// It holds the group of replies that is closest to a quorum, and the rule that sets the quorum
/// size.
package struct ReplyCount: Hashable, Sendable {
  package let rule: Rule
  package let replies: [Reply]
  package let requiredCount: Int
  /// The cluster as the client knows it, which may be out of date after a reconfiguration.
  package let cluster: Cluster

  /// Whether there are enough replies, but all of them hold only a digest of the result (§5.1).
  package var hasOnlyDigests: Bool {
    replies.count >= requiredCount && replies.allSatisfy(\.isDigest)
  }

  /// Counts a client's matching replies.
  ///
  /// If no reply has arrived, `rule` is set to the quorum rule that applies in a run without
  /// faults.
  package init(_ receivedReplies: [Reply], at client: Client, isRead: Bool) {
    cluster = client.settings.members.cluster
    let groups: [Client.ReplyGroup] = receivedReplies.map {
      client.replyGroup(of: $0, among: receivedReplies)
    }
    let largestGroupSize: Int? = groups.map(\.replies.count).max()
    if let bestGroup = groups.first(where: \.isEnough)
      ?? groups.first(where: { $0.replies.count == largestGroupSize })
    {
      (rule, replies, requiredCount) = (
        bestGroup.rule, bestGroup.replies, bestGroup.requirement.effectiveCount
      )
      return
    }
    let settings: Settings = client.settings
    let expectedRule: Rule =
      if isRead { .readQuorum } else if settings.executesTentatively {
        .tentativeQuorum
      } else if settings.needsReplyQuorum { .writeQuorum } else { .replyQuorum }
    let usesWeakQuorum: Bool =
      expectedRule == .replyQuorum || settings.rulesOff.contains(expectedRule)
    (rule, replies, requiredCount) = (
      expectedRule, [],
      usesWeakQuorum ? settings.voteThresholds.replies : settings.voteThresholds.quorum
    )
  }
}
