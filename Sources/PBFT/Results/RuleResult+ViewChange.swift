/// The outcomes of the checks that a replica makes for view changes (§4.4) and for its view-change
/// timer (§4.5.2).
extension RuleResult {
  static func certificatesSent(_ count: Int, above n: SequenceNumber, for v: View) -> Self {
    RuleResult(
      .proofsInViewChange, count > 0 ? .accepted : .notYet,
      Values(.have, count, .n, n.number, .view, v.number))
  }

  static func staleViewChange(_ v: View, ownView: View, isRedundant: Bool) -> Self {
    RuleResult(
      .viewChangeCurrent, isRedundant ? .nothingNew : .refused,
      Values(.view, v.number, .ownView, ownView.number))
  }

  static func viewChangeAlreadyLogged(
    from i: ReplicaID, _ v: View, loggedView: View, isRedundant: Bool
  )
    -> Self
  {
    RuleResult(
      .viewChangeOnce, isRedundant ? .nothingNew : .refused,
      Values(.replica, i.index, .view, v.number, .heldView, loggedView.number))
  }

  static func invalidCheckpointProof(_ n: SequenceNumber, have: Int, need: Int) -> Self {
    .refused(.stableProof, Values(.have, have, .need, need, .n, n.number))
  }

  static func negativeCheckpointSequence(_ n: SequenceNumber) -> Self {
    .refused(.stableProof, Values(.n, n.number))
  }

  static func invalidCertificate(_ n: SequenceNumber, in v: View, have: Int, need: Int) -> Self {
    .refused(.preparedProofs, Values(.n, n.number, .view, v.number, .have, have, .need, need))
  }

  static func viewChangeCounted(_ v: View, have: Int, need: Int) -> Self {
    .accepted(.viewChangeCounts, Values(.have, have, .need, need, .view, v.number))
  }

  static func joiningViewChange(_ v: View, ownView: View, have: Int, need: Int) -> Self {
    RuleResult(
      .join, have >= need ? .accepted : .notYet,
      Values(.have, have, .need, need, .view, v.number, .ownView, ownView.number))
  }

  // MARK: NEW-VIEW

  static func newViewSent(_ v: View, have: Int, need: Int) -> Self {
    .accepted(.newViewQuorum, Values(.have, have, .need, need, .view, v.number))
  }

  static func notFromNewPrimary(_ i: ReplicaID, of v: View) -> Self {
    .refused(.newViewFromPrimary, Values(.replica, i.index, .view, v.number))
  }

  static func staleNewView(_ v: View, ownView: View, isRedundant: Bool) -> Self {
    RuleResult(
      .newViewCurrent, isRedundant ? .nothingNew : .refused,
      Values(.view, v.number, .ownView, ownView.number))
  }

  static func invalidViewChanges(for v: View, have: Int, need: Int) -> Self {
    .refused(.newViewQuorum, Values(.have, have, .need, need, .view, v.number))
  }

  static func wrongPrePrepares(_ count: Int, expected selection: Selection) -> Self {
    .refused(
      .newViewComputed,
      Values(
        .have, count, .need, selection.rows.count, .minS, selection.minS.number, .maxS,
        selection.maxS.number))
  }

  static func newViewAccepted(_ selection: Selection) -> Self {
    .accepted(
      .newViewComputed,
      Values(
        .have, selection.rows.count, .need, selection.rows.count, .minS, selection.minS.number,
        .maxS, selection.maxS.number))
  }

  static func filledWithNull(_ n: SequenceNumber) -> Self {
    .accepted(.nullRequest, Values(.n, n.number))
  }

  static func certificateChosen(_ n: SequenceNumber, of v: View) -> Self {
    .accepted(.highestView, Values(.n, n.number, .view, v.number))
  }

  static func certificateSuperseded(_ n: SequenceNumber, of v: View, by chosenView: View) -> Self {
    .refused(.highestView, Values(.n, n.number, .view, v.number, .need, chosenView.number))
  }

  // MARK: The timer

  static func timerStarted(on request: Request, for timeout: Duration) -> Self {
    .accepted(
      .timerOnRequest,
      Values(
        .client, Int(request.client.number), .timestamp, request.timestamp.number, .duration,
        timeout.microseconds))
  }

  static func primaryHasNoTimer(on request: Request) -> Self {
    .notYet(
      .timerOnRequest,
      Values(.client, Int(request.client.number), .timestamp, request.timestamp.number))
  }

  static func stoppingRequestTimer(for request: Request, isDone: Bool) -> Self {
    RuleResult(
      .timerStops, isDone ? .accepted : .notYet,
      Values(.client, Int(request.client.number), .timestamp, request.timestamp.number))
  }

  static func startingNewViewTimer(
    _ v: View, have: Int, need: Int, for timeout: Duration, isStarted: Bool
  )
    -> Self
  {
    RuleResult(
      .newViewTimer, isStarted ? .accepted : .notYet,
      Values(.have, have, .need, need, .view, v.number, .duration, timeout.microseconds))
  }

  static func regularViewChange(from view: View, after interval: Duration, isDue: Bool) -> Self {
    RuleResult(
      .regularViewChange, isDue ? .accepted : .notYet,
      Values(.ownView, view.number, .view, view.next.number, .duration, interval.microseconds))
  }

  static func timedOut(in view: View) -> Self {
    .accepted(.timeout, Values(.ownView, view.number, .view, view.next.number))
  }

  static func backOff(in v: View, to timeout: Duration, isLonger: Bool) -> Self {
    RuleResult(
      .backOff, isLonger ? .accepted : .notYet,
      Values(.view, v.number, .duration, timeout.microseconds))
  }

  static var staleTimer: Self { .nothingNew(.timerCurrent) }
}
