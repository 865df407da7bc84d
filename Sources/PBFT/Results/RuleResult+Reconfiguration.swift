/// The results of changing the membership (not in the paper).
extension RuleResult {
  static func senderNotMember(_ i: ReplicaID) -> Self {
    .refused(.sameEpoch, Values(.replica, i.index))
  }

  static func receiverNotMember(_ i: ReplicaID, in v: View) -> Self {
    .refused(.sameEpoch, Values(.replica, i.index, .view, v.number))
  }

  static func checkpointOfLaterEpoch(_ epoch: Int, ownView: View) -> Self {
    .kept(.sameEpoch, Values(.view, View(0, in: epoch).number, .ownView, ownView.number))
  }

  static func beyondEndOfEpoch(_ n: SequenceNumber, end: SequenceNumber) -> Self {
    .refused(.oldVotesVoid, Values(.n, n.number, .high, end.number))
  }

  // MARK: The request

  static func notAdministrator(_ client: ClientID) -> Self {
    .refused(.administratorAsks, Values(.client, Int(client.number)))
  }

  static func otherChangePending(until n: SequenceNumber) -> Self {
    .refused(.oneChange, Values(.n, n.number))
  }

  static func inapplicableChange(_ change: MembershipChange, to members: Membership) -> Self {
    .refused(.changeForEpoch, Values(.have, change.epoch, .need, members.epoch))
  }

  static func tooFewMembers(have: Int, need: Int) -> Self {
    .refused(.leastMembers, Values(.have, have, .need, need))
  }

  static func changeScheduled(after n: SequenceNumber, interval: Int) -> Self {
    .accepted(.changeAtCheckpoint, Values(.n, n.number, .interval, interval))
  }

  // MARK: The end of an epoch

  static func noNullRequestsNeeded(end n: SequenceNumber) -> Self {
    .notYet(.fillToCheckpoint, Values(.n, n.number))
  }

  static func epochFilledWithNull(_ n: SequenceNumber) -> Self {
    .accepted(.fillToCheckpoint, Values(.n, n.number))
  }

  static func primaryHasNoTimer(untilEpochEnd n: SequenceNumber) -> Self {
    .notYet(.pendingWaits, Values(.n, n.number))
  }

  static func timerStarted(untilEpochEnd n: SequenceNumber, for timeout: Duration) -> Self {
    .accepted(.pendingWaits, Values(.n, n.number, .duration, timeout.microseconds))
  }

  static func epochEndNotReached(_ n: SequenceNumber) -> Self {
    .notYet(.changeAtCheckpoint, Values(.n, n.number))
  }

  static func epochEndReached(_ n: SequenceNumber, executed: SequenceNumber, mayBeginNext: Bool)
    -> Self
  {
    RuleResult(
      .stableHandOver, mayBeginNext ? .accepted : .notYet,
      Values(.n, n.number, .executed, executed.number))
  }

  static func slotsDiscarded(_ count: Int, after n: SequenceNumber) -> Self {
    .accepted(.oldVotesVoid, Values(.n, n.number, .have, count))
  }

  static func epochKeyKept(in v: View) -> Self {
    .notYet(.oldKeysErased, Values(.view, v.number))
  }

  static func oldEpochKeyErased(entering v: View) -> Self {
    .accepted(.oldKeysErased, Values(.view, v.number))
  }

  static func epochEntered(_ v: View) -> Self {
    .accepted(.sameEpoch, Values(.view, v.number))
  }

  static func handoverConfirmed(have: Int, need: Int, isComplete: Bool) -> Self {
    RuleResult(
      .stayUntilTakenOver, isComplete ? .accepted : .notYet, Values(.have, have, .need, need))
  }

  // MARK: EPOCH

  static func earlierEpochAnswered(messageCount: Int) -> Self {
    .accepted(.statusHelps, Values(.have, messageCount))
  }

  static func epochProofsApplied(since n: SequenceNumber, reaching v: View, isRedundant: Bool)
    -> Self
  {
    RuleResult(
      .epochProof, isRedundant ? .nothingNew : .accepted, Values(.n, n.number, .view, v.number))
  }

  static func invalidEpochProof(of members: Membership, have: Int, need: Int) -> Self {
    .refused(
      .epochProof,
      Values(
        .n, members.since.number, .view, View(0, in: members.epoch).number, .have, have, .need, need
      ))
  }

  static func epochProofPostponed(of members: Membership, have: Int, need: Int) -> Self {
    .kept(.epochProof, invalidEpochProof(of: members, have: have, need: need).values)
  }

  // MARK: The client

  static func replyNotFromCurrentMembers(_ v: View, ownView: View) -> Self {
    .refused(.repliesOfEpoch, Values(.view, v.number, .ownView, ownView.number))
  }

  static func membersAdopted(in v: View) -> Self {
    .accepted(.repliesOfEpoch, Values(.view, v.number))
  }
}
