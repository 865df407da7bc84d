/// The results of handling requests and replies (§4.1).
extension RuleResult {
  static func oldRequest(_ t: Timestamp, last: Timestamp) -> Self {
    .nothingNew(.requestFresh, Values(.timestamp, t.number, .lastTimestamp, last.number))
  }

  static func replyResent(_ t: Timestamp, last: Timestamp) -> Self {
    .accepted(.requestFresh, Values(.timestamp, t.number, .lastTimestamp, last.number))
  }

  static func requestAlreadyQueued(_ t: Timestamp, queued: Timestamp) -> Self {
    .nothingNew(.requestNewest, Values(.timestamp, t.number, .heldTimestamp, queued.number))
  }

  static func requestDropped(changingTo view: View) -> Self {
    .refused(.requestDuringViewChange, Values(.ownView, view.number))
  }

  static func requestBuffered(changingTo view: View) -> Self {
    .kept(.requestDuringViewChange, Values(.ownView, view.number))
  }

  static func requestRelayed(to i: ReplicaID) -> Self {
    .accepted(.relayRequest, Values(.replica, i.index))
  }

  static func requestNotRelayed(to i: ReplicaID) -> Self {
    .kept(.relayRequest, Values(.replica, i.index))
  }

  static func requestProposed(upTo n: SequenceNumber) -> Self {
    .accepted(.requestAtPrimary, Values(.n, n.number))
  }

  static func requestNotProposed(lastAssigned n: SequenceNumber) -> Self {
    .kept(.requestAtPrimary, Values(.n, n.number))
  }

  static func requestAwaitsReconfiguration(after n: SequenceNumber) -> Self {
    .kept(.changeAtCheckpoint, Values(.n, n.number))
  }

  static func noFreeSequenceNumber(
    _ n: SequenceNumber, executed: SequenceNumber, window: Int, high: SequenceNumber
  ) -> Self {
    .kept(
      .flowControl,
      Values(.n, n.number, .executed, executed.number, .window, window, .high, high.number))
  }

  static func sequenceNumberAssigned(
    _ n: SequenceNumber, low: SequenceNumber, high: SequenceNumber, interval: Int
  ) -> Self {
    .accepted(
      .assignNumber, Values(.n, n.number, .low, low.number, .high, high.number, .interval, interval)
    )
  }

  // MARK: The client

  static func unknownSender(_ i: ReplicaID) -> Self {
    .refused(.knownSender, Values(.replica, i.index))
  }

  static func unexpectedReply(
    _ t: Timestamp, awaited awaitedTimestamp: Timestamp, isRedundant: Bool
  ) -> Self {
    RuleResult(
      .replyCurrent, isRedundant ? .nothingNew : .refused,
      Values(.timestamp, t.number, .lastTimestamp, awaitedTimestamp.number))
  }

  static func secondReply(from i: ReplicaID, isRedundant: Bool) -> Self {
    RuleResult(.oneReply, isRedundant ? .nothingNew : .refused, Values(.replica, i.index))
  }

  /// The result of handling a reply in Viewstamped Replication or Multi-Paxos, where a client needs
  /// only one reply.
  static func replyFromLeader(_ t: Timestamp, isFirst: Bool) -> Self {
    RuleResult(.firstReply, isFirst ? .accepted : .nothingNew, Values(.timestamp, t.number))
  }

  static func rebroadcast(_ t: Timestamp, retries retryCount: Int) -> Self {
    .accepted(.rebroadcast, Values(.timestamp, t.number, .have, retryCount))
  }

  static func matchingRepliesCounted(_ group: Client.ReplyGroup) -> Self {
    .accepted(
      group.rule, Values(.have, group.replies.count, .need, group.requirement.effectiveCount))
  }
}
