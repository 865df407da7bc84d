/// The results of the optimisations of §5.1, and of decision forwarding.
extension RuleResult {
  static func executedTentatively(_ n: SequenceNumber) -> Self {
    .accepted(.tentativePrepared, Values(.n, n.number))
  }

  static func tentativeExecutionWaits(_ n: SequenceNumber, executed: SequenceNumber) -> Self {
    .notYet(.tentativePrepared, Values(.n, n.number, .executed, executed.number))
  }

  static func tentativeExecutionCommitted(_ n: SequenceNumber) -> Self {
    .notYet(.rollBack, Values(.n, n.number))
  }

  static func rolledBack(_ n: SequenceNumber, of v: View) -> Self {
    .accepted(.rollBack, Values(.n, n.number, .view, v.number))
  }

  // MARK: READ

  static func notReadOnly(_ request: Request) -> Self {
    .refused(
      .onlyReads, Values(.client, Int(request.client.number), .timestamp, request.timestamp.number))
  }

  static func readAnswered(executed: SequenceNumber) -> Self {
    .accepted(.readCommitted, Values(.executed, executed.number))
  }

  static func readAwaitsReconfiguration(after n: SequenceNumber) -> Self {
    .kept(.noReadsAtChange, Values(.n, n.number))
  }

  static func readAwaitsCommit(of n: SequenceNumber, executed: SequenceNumber) -> Self {
    .kept(.readCommitted, Values(.n, n.number, .executed, executed.number))
  }

  static func readAwaitsState(at n: SequenceNumber, executed: SequenceNumber) -> Self {
    .kept(.stateTransfer, Values(.n, n.number, .executed, executed.number))
  }

  static func readAwaitsReexecution(of n: SequenceNumber, executed: SequenceNumber) -> Self {
    .kept(.readAfterRollBack, Values(.n, n.number, .executed, executed.number))
  }

  static func readAwaitsNewView(_ v: View) -> Self {
    .kept(.readAfterRollBack, Values(.ownView, v.number))
  }

  // MARK: DECIDED

  static func decisionNotCounted(_ n: SequenceNumber, isRedundant: Bool) -> Self {
    RuleResult(.decisionVouched, isRedundant ? .nothingNew : .refused, Values(.n, n.number))
  }

  static func decisionCounted(_ n: SequenceNumber, have: Int, need: Int) -> Self {
    RuleResult(
      .decisionVouched, have >= need ? .accepted : .kept,
      Values(.n, n.number, .have, have, .need, need))
  }

  // MARK: The client

  static func replyToOtherAttempt(_ t: Timestamp) -> Self {
    .nothingNew(.readQuorum, Values(.timestamp, t.number))
  }

  static func readTimedOut(_ t: Timestamp, have: Int, need: Int) -> Self {
    .refused(.readQuorum, Values(.timestamp, t.number, .have, have, .need, need))
  }

  static func tentativeRepliesCounted(in v: View, isEnough: Bool) -> Self {
    RuleResult(.tentativeSameView, isEnough ? .accepted : .notYet, Values(.view, v.number))
  }

  static func fullResultMatches(_ t: Timestamp, replier i: ReplicaID) -> Self {
    .accepted(.digestReply, Values(.timestamp, t.number, .replica, i.index))
  }

  static func fullResultMissing(_ t: Timestamp, replier i: ReplicaID, sentWrongResult: Bool) -> Self
  {
    RuleResult(
      .digestReply, sentWrongResult ? .refused : .notYet,
      Values(.timestamp, t.number, .replica, i.index))
  }
}
