/// Factory methods for the results of the checks on PRE-PREPAREs, PREPAREs, COMMITs (§4.2) and
/// CHECKPOINTs (§4.3).
extension RuleResult {
  static func viewMismatch(_ v: View, ownView: View) -> Self {
    .refused(.sameView, Values(.view, v.number, .ownView, ownView.number))
  }

  static func viewChangeInProgress(_ v: View, ownView: View) -> Self {
    .refused(.active, Values(.view, v.number, .ownView, ownView.number))
  }

  static func epochMismatch(_ v: View, ownView: View, isRedundant: Bool = false) -> Self {
    RuleResult(
      .sameEpoch, isRedundant ? .nothingNew : .refused,
      Values(.view, v.number, .ownView, ownView.number))
  }

  static func laterViewMessageBuffered(_ v: View, ownView: View) -> Self {
    .kept(.higherViewKept, Values(.view, v.number, .ownView, ownView.number))
  }

  static func laterViewMessageDropped(_ v: View, ownView: View) -> Self {
    .refused(.higherViewKept, Values(.view, v.number, .ownView, ownView.number))
  }

  static func bufferFull(for i: ReplicaID, have: Int, limit: Int) -> Self {
    .refused(.bufferBound, Values(.replica, i.index, .have, have, .need, limit))
  }

  static func alreadyBuffered(from i: ReplicaID) -> Self {
    .nothingNew(.oneVote, Values(.replica, i.index))
  }

  static func outsideWatermarks(
    _ n: SequenceNumber, low: SequenceNumber, high: SequenceNumber, isRedundant: Bool = false
  ) -> Self {
    RuleResult(
      .withinWatermarks, isRedundant ? .nothingNew : .refused,
      Values(.n, n.number, .low, low.number, .high, high.number))
  }

  // MARK: PRE-PREPARE

  static func ownPrePrepare(_ n: SequenceNumber) -> Self {
    .nothingNew(.onePrePrepare, Values(.n, n.number))
  }

  static func notFromPrimary(_ i: ReplicaID, primary: ReplicaID, in v: View) -> Self {
    .refused(.fromPrimary, Values(.replica, i.index, .need, primary.index, .view, v.number))
  }

  static func wrongDigest(_ claimedDigest: Digest, actual actualDigest: Digest) -> Self {
    .refused(
      .digestMatches,
      Values(.offered, claimedDigest.integerPrefix, .held, actualDigest.integerPrefix))
  }

  static func forgedRequest(_ request: Request) -> Self {
    .refused(.requestsAuthentic, Values(.client, Int(request.client.number)))
  }

  static func secondPrePrepare(_ n: SequenceNumber, logged: Digest, received: Digest) -> Self {
    RuleResult(
      .onePrePrepare, logged == received ? .nothingNew : .refused,
      Values(.n, n.number, .held, logged.integerPrefix, .offered, received.integerPrefix))
  }

  static func prePrepareAccepted(
    _ n: SequenceNumber, in v: View, low: SequenceNumber, high: SequenceNumber
  ) -> Self {
    .accepted(
      .onePrePrepare, Values(.n, n.number, .view, v.number, .low, low.number, .high, high.number))
  }

  // MARK: PREPARE and COMMIT

  static func prepareFromPrimary(_ i: ReplicaID, in v: View) -> Self {
    .refused(.notFromPrimary, Values(.replica, i.index, .view, v.number))
  }

  static func secondVote(from i: ReplicaID, _ n: SequenceNumber, logged: Digest, received: Digest)
    -> Self
  {
    RuleResult(
      .oneVote, logged == received ? .nothingNew : .refused,
      Values(
        .replica, i.index, .n, n.number, .held, logged.integerPrefix, .offered,
        received.integerPrefix))
  }

  static func droppedVoteBeforePrePrepare(_ n: SequenceNumber) -> Self {
    .refused(.voteBeforeProposal, Values(.n, n.number))
  }

  static func keptVoteBeforePrePrepare(_ n: SequenceNumber, have: Int) -> Self {
    .kept(.voteBeforeProposal, Values(.n, n.number, .have, have))
  }

  static func voteDigestMismatch(_ n: SequenceNumber, logged: Digest, received: Digest) -> Self {
    .kept(
      .voteForOtherDigest,
      Values(.n, n.number, .held, logged.integerPrefix, .offered, received.integerPrefix))
  }

  static func voteCounted(_ round: VotingPhase, _ n: SequenceNumber, have: Int, need: Int) -> Self {
    .accepted(
      round == .prepare ? .prepareCounts : .commitCounts,
      Values(.have, have, .need, need, .n, n.number))
  }

  static func prePrepared(_ n: SequenceNumber, in v: View) -> Self {
    .accepted(.prePrepared, Values(.n, n.number, .view, v.number))
  }

  static func prepared(_ n: SequenceNumber, have: Int, need: Int) -> Self {
    .accepted(.prepared, Values(.have, have, .need, need, .n, n.number))
  }

  static func committed(_ n: SequenceNumber, have: Int, need: Int) -> Self {
    .accepted(.committed, Values(.have, have, .need, need, .n, n.number))
  }

  static func waitsForLowerSequence(_ n: SequenceNumber, executed: SequenceNumber) -> Self {
    .notYet(.executeInOrder, Values(.n, n.number, .executed, executed.number))
  }

  // MARK: CHECKPOINT

  static func notACheckpoint(_ n: SequenceNumber, interval: Int) -> Self {
    .refused(.checkpointInterval, Values(.n, n.number, .interval, interval))
  }

  static func oldCheckpoint(_ n: SequenceNumber, low: SequenceNumber) -> Self {
    .nothingNew(.checkpointNew, Values(.n, n.number, .low, low.number))
  }

  static func checkpointCounted(_ n: SequenceNumber, have: Int, need: Int) -> Self {
    .accepted(.checkpointCounts, Values(.have, have, .need, need, .n, n.number))
  }

  static func checkpointQuorumCheck(of n: SequenceNumber, have: Int, need: Int) -> Self {
    RuleResult(
      .stableCheckpoint, have >= need ? .accepted : .notYet,
      Values(.have, have, .need, need, .n, n.number))
  }

  static func checkpointNotReached(
    _ n: SequenceNumber, executed: SequenceNumber, high: SequenceNumber
  ) -> Self {
    .notYet(.ownCheckpoint, Values(.n, n.number, .executed, executed.number, .high, high.number))
  }
}
