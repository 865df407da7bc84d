/// The results of checking MACs (§5.2), and of the view change with MACs (TOCS 2002, §4.5).
extension RuleResult {
  static func forwardedWithMACs(by forwarder: Principal) -> Self {
    guard case .replica(let i) = forwarder else { return .refused(.ownWords) };
    return .refused(.ownWords, Values(.replica, i.index))
  }

  static func oldKey(_ key: Int, from i: ReplicaID, current: Int) -> Self {
    .refused(.keyCurrent, Values(.replica, i.index, .have, key, .need, current))
  }

  static func keysRefreshed(to key: Int) -> Self {
    .accepted(.keyCurrent, Values(.need, key))
  }

  static func newKeyReceived(_ newKey: NewKey, isRedundant: Bool) -> Self {
    RuleResult(
      .keyCurrent, isRedundant ? .nothingNew : .accepted,
      Values(.replica, newKey.replica.index, .have, newKey.counter % Authenticator.keyCount))
  }

  static func unverifiedRequest(_ request: Request, at n: SequenceNumber, have: Int, need: Int)
    -> Self
  {
    RuleResult(
      .requestVouched, have >= need ? .accepted : .kept,
      Values(.client, Int(request.client.number), .n, n.number, .have, have, .need, need))
  }

  // MARK: VIEW-CHANGE and VIEW-CHANGE-ACK

  static func prePreparedSetSent(_ count: Int, for v: View) -> Self {
    RuleResult(
      .prePreparedSet, count > 0 ? .accepted : .notYet, Values(.have, count, .view, v.number))
  }

  static func claimsWellFormed(low: SequenceNumber, high: SequenceNumber) -> Self {
    .accepted(.claimsInWindow, Values(.low, low.number, .high, high.number))
  }

  static func malformedClaim(_ n: SequenceNumber, low: SequenceNumber, high: SequenceNumber) -> Self
  {
    .refused(.claimsInWindow, Values(.n, n.number, .low, low.number, .high, high.number))
  }

  static func acknowledgementNotCounted(_ ack: ViewChangeAck, isRedundant: Bool) -> Self {
    RuleResult(
      .viewChangeAck, isRedundant ? .nothingNew : .refused,
      Values(.replica, ack.subject.index, .view, ack.view.number))
  }

  static func acknowledgementCounted(_ ack: ViewChangeAck, have: Int, need: Int) -> Self {
    .accepted(
      .viewChangeAck,
      Values(.replica, ack.subject.index, .view, ack.view.number, .have, have, .need, need))
  }

  static func tooFewAcknowledgedViewChanges(for v: View, have: Int, need: Int) -> Self {
    .notYet(.viewChangeAck, Values(.view, v.number, .have, have, .need, need))
  }

  // MARK: NEW-VIEW

  static func claimsCounted(
    for rule: Rule, _ n: SequenceNumber, in v: View? = nil, have: Int, need: Int
  ) -> Self {
    RuleResult(
      rule, have >= need ? .accepted : .notYet,
      v.map { Values(.n, n.number, .view, $0.number, .have, have, .need, need) }
        ?? Values(.n, n.number, .have, have, .need, need))
  }

  static func preparedNullRequestKept(_ n: SequenceNumber) -> Self {
    .accepted(.preparedNullKept, Values(.n, n.number))
  }

  static func trailingNullRequestOmitted(_ n: SequenceNumber) -> Self {
    .notYet(.preparedNullKept, Values(.n, n.number))
  }

  static func batchToRepropose(_ n: SequenceNumber, isHeld: Bool) -> Self {
    RuleResult(.bodyHeld, isHeld ? .accepted : .notYet, Values(.n, n.number))
  }

  static func viewChangesConfirmed(_ count: Int, for v: View) -> Self {
    .accepted(.ownWords, Values(.view, v.number, .have, count, .need, count))
  }

  static func viewChangeUnconfirmed(from i: ReplicaID, for v: View, have: Int, need: Int) -> Self {
    .kept(.ownWords, Values(.replica, i.index, .view, v.number, .have, have, .need, need))
  }
}
