internal import CrashTolerant
package import PBFT
package import Simulation

/// Progress towards a quorum.
package struct VoteCount: Hashable, Sendable {
  package let kind: Message.Kind
  /// The number of votes received, capped at `requiredCount`.
  package let receivedCount: Int
  package let requiredCount: Int

  package init(_ kind: Message.Kind, receivedCount: Int, requiredCount: Int) {
    (self.kind, self.receivedCount, self.requiredCount) = (
      kind, min(receivedCount, requiredCount), requiredCount
    )
  }

  package init(_ kind: Message.Kind, _ tally: QuorumTally) {
    self.init(kind, receivedCount: tally.have, requiredCount: tally.need)
  }
}

extension World {
  /// Returns the votes that a replica holds for the view that it is changing to.
  ///
  /// Returns nil if the replica is not collecting view-change votes.
  package func viewChangeVotes(at id: ReplicaID) -> VoteCount? {
    guard viewStatus(of: id)?.isActive == false else { return nil }
    if let replica = pbftReplica(id) {
      return VoteCount(.viewChange, viewChangeTally(with: replica))
    }
    if let replica = paxosReplica(id) {
      return VoteCount(
        .promise, receivedCount: replica.promises.count,
        requiredCount: settings.voteThresholds.newView)
    }
    // In Viewstamped Replication, only the new primary collects the replicas' logs (VR Revisited,
    // §4.2).
    guard let replica = viewstampedReplica(id), replica.status == .viewChange, replica.isPrimary
    else {
      return nil
    }
    return VoteCount(
      .doViewChange, receivedCount: replica.doViewChanges.count,
      requiredCount: settings.voteThresholds.newView)
  }

  /// Whether a client has enough matching replies, but each holds only a digest instead of the full
  /// result (§5.1).
  package func hasOnlyDigests(at client: Client) -> Bool {
    settings.usesDigestReplies
      && ReplyQuorumProgress(client.replies, at: client, isRead: client.isReading).hasOnlyDigests
  }

  /// Returns a client's progress towards the number of matching replies that it needs (§4.1, §5.1).
  package func replyVotes(at client: Client) -> VoteCount {
    if settings.hasOptimisations {
      let quorumProgress: ReplyQuorumProgress = ReplyQuorumProgress(
        client.replies, at: client, isRead: client.isReading)
      return VoteCount(
        .reply, receivedCount: quorumProgress.replies.count,
        requiredCount: quorumProgress.requiredCount)
    }
    let matchCounts: [Int] = client.replies.map { reply in
      client.replies.count { $0.result == reply.result }
    }
    return VoteCount(
      .reply, receivedCount: matchCounts.max() ?? 0,
      requiredCount: settings.voteRequirement(for: .replies).effectiveCount)
  }
}
