package import PBFT

/// A client's group of matching replies that is closest to a quorum, and the rule that decides how
/// many replies are needed (§4.1, §5.1).
package struct ReplyCount: Hashable, Sendable {
  package let rule: Rule
  package let replies: [Reply]
  package let requiredCount: Int
  /// The cluster as the client knows it, which may be out of date after a reconfiguration.
  package let cluster: Cluster

  /// Whether there are enough replies, but none of them holds the result itself (§5.1).
  package var hasOnlyDigests: Bool {
    replies.count >= requiredCount && replies.allSatisfy(\.isDigest)
  }

  /// Counts a client's replies; if there are none, `rule` is the rule that will apply in a run
  /// without faults.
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
