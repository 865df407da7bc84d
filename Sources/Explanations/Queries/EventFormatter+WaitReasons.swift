package import Evidence
internal import Language
package import PBFT
internal import Simulation

/// Sentences that explain why a request is waiting or a sequence number has not advanced.
extension EventFormatter {
  /// Explains in one line why a request is waiting.
  package func sentence(_ waiting: WaitingRequest) -> String {
    "\(waiting.request) is waiting: \(sentence(waiting.reason))"
  }

  /// Formats a reason for waiting and its causes as one line.
  package func sentence(_ reason: Reason) -> String {
    Self.joinedAsSentences(clauses(of: reason, under: nil).map(\.text))
  }

  /// Says in a few words why the vote of `sender` is missing, as in `crashed`.
  func label(_ reason: Reason, ofVoteFrom sender: ReplicaID) -> String {
    switch reason.fact {
    case .down(sender): "crashed"
    case .misbehaves: "faulty"
    case .votedOtherwise: "accepted another request"
    case .elsewhere(sender, let view, let isActive):
      "\(isActive ? "in" : "changing to") \(label(view))"
    case .awaitsNewView(sender, let view, _), .unconfirmed(sender, let view, _, _, _):
      "not yet in \(label(view))"
    case .notAsked: "not sent yet"
    case .laterViewChange(_, _, let view): "asks for \(label(view))"
    case .notProposed: "nothing proposed yet"
    case .notYet where reason.causes.first?.fact.topic == .requestsUnknown: "only the digest known"
    case .notYet(_, .prePrepared, _)
    where [.inFlight, .held, .heldOnLink, .cut, .notProposed].contains(
      reason.causes.first?.fact.topic):
      "no PRE-PREPARE yet"
    case .notYet(_, .executed, let n): "\(n.label) not executed yet"
    case .notYet(_, let phase, _): "not \(phase.name)"
    case .unusableMAC: "unusable MAC"
    case .message(_, _, _, .copy(.onItsWay, _)): "in flight"
    case .message(_, _, _, .copy(.held, _)), .message(_, _, _, .heldOnLink): "held back"
    case .message(_, _, _, .copy(.lost(.withheld), _)): "withheld"
    case .message(.checkpoint, _, _, _): "past this checkpoint, but its CHECKPOINT is not here"
    case .message: "sent, but not stored here"
    default: briefDescription(reason.fact)
    }
  }

  /// Briefly describes one reason for waiting, writing `primary R0` instead of `R0, the primary of
  /// view 0,`.
  package func briefDescription(_ fact: Reason.Fact) -> String {
    switch fact {
    case .requestMissing(let request, let primary, _):
      "\(terms.primary) \(primary) does not have \(request)"
    case .primary(let primary, let view, .elsewhere(let own, let isActive)):
      "\(primaryPhrase(primary, view)) \(self.describe(.elsewhere(own, isActive: isActive)))"
    case .primary(let primary, _, let problem):
      "the \(terms.primary) \(primary) \(self.describe(problem))"
    case .notProposed(let primary, _, let n):
      "\(terms.primary) \(primary) has not proposed \(n.label)"
    case .viewChanges(let replica, _, isPrimary: true, let receivedCount, let requiredCount):
      "\(replica) has \(Self.tallyText(receivedCount, of: requiredCount, .viewChange))"
    case .election(let kind, _, let replica, let receivedCount, let requiredCount):
      "\(replica) has \(Self.tallyText(receivedCount, of: requiredCount, kind))"
    case .newViewWaits(let primary, _, let obstacle): "\(primary) \(describeObstacle(obstacle))"
    default: clause(fact, under: nil)
    }
  }

  /// Describes a request's progress at a twin, as in `R0' has proposed the request as seq 1`.
  ///
  /// A twin is a second running copy of a replica.
  package func sentence(_ twinProgress: TwinProgress) -> String {
    let progressText =
      switch twinProgress.progress {
      case .none, .received: "received the request"
      case .reached(.prePrepared, let n) where twinProgress.isPrimary:
        "proposed the request as \(n.label)"
      case .reached(let phase, let n): "\(phase.name) the request at \(n.label)"
      case .executed: "executed the request"
      }
    return "\(twinProgress.replica)' has \(progressText)"
  }

  /// Formats a reason as lines, indenting each cause below its effect.
  package func lines(_ reason: Reason) -> [String] {
    clauses(of: reason, under: nil).map { String(repeating: "  ", count: $0.depth) + $0.text }
  }

  /// Flattens a reason and its causes into clauses, omitting clauses that add no information.
  private func clauses(of reason: Reason, under parent: Reason.Fact?) -> [Clause] {
    var clauses: [Clause] = []
    appendClauses(of: reason, under: parent, depth: 0, to: &clauses)
    return clauses
  }

  private typealias Clause = (text: String, depth: Int, isExplained: Bool)

  private func appendClauses(
    of reason: Reason, under parent: Reason.Fact?, depth: Int, to clauses: inout [Clause]
  ) {
    // Omit a clause such as "R1 has not prepared seq 1" when the next clause, "R1 has 1 of 2
    // required PREPAREs", says the same in more detail.
    if case .notYet(let replica, _, _) = reason.fact, reason.causes.count == 1,
      case .votes(_, _, replica, _, _) = reason.causes[0].fact
    {
      return appendClauses(of: reason.causes[0], under: parent, depth: depth, to: &clauses)
    }
    let text: String = clause(reason.fact, under: parent)
    // Do not repeat a clause, unless it was unexplained the first time and now comes with an
    // explanation.
    guard !clauses.contains(where: { $0.text == text && ($0.isExplained || reason.causes.isEmpty) })
    else { return }
    clauses.append((text, depth, !reason.causes.isEmpty))
    for cause in reason.causes {
      appendClauses(of: cause, under: reason.fact, depth: depth + 1, to: &clauses)
    }
  }

  /// Formats a message count, as in `1 of 3 required COMMITs`.
  private static func tallyText(_ receivedCount: Int, of requiredCount: Int, _ kind: Message.Kind)
    -> String
  {
    "\(receivedCount) of \(requiredCount) required \(requiredCount == 1 ? kind.rawValue : kind.pluralName)"
  }

  private func clause(_ fact: Reason.Fact, under parent: Reason.Fact?) -> String {
    switch fact {
    case .replies(let client, let receivedCount, let requiredCount):
      "\(client) has \(Self.tallyText(receivedCount, of: requiredCount, .reply))"
    case .requestMissing(let request, let primary, let view):
      "\(primaryPhrase(primary, view)) does not have \(request)"
    case .primary(let primary, let view, let problem):
      "\(primaryPhrase(primary, view)) \(self.describe(problem))"
    case .nobodySuspects(let replicas):
      "no view-change timer is running, because \(replicas.joinedAsList()) "
        + "\(agreeing("do", with: replicas.count)) not have the request"
    case .message(let kind, let from, let to, let problem):
      clause(kind, from, to, problem, under: parent)
    case .down(let replica):
      if case .message(_, .replica(replica), _, _) = parent {
        "\(replica) has crashed, so it cannot resend"
      } else {
        "\(replica) has crashed"
      }
    case .lostDisk(let replica): "\(replica) has lost its disk"
    case .recovering(let replica): "\(replica) is recovering its state"
    case .misbehaves(let replica, let fault): "\(replica) \(misbehaviourPhrase(fault))"
    case .timer(let owner, let name, let expiryTime):
      "\(owner)'s \(name.keyword) timer is set for \(expiryTime.roundedSecondsText) s"
    case .noTimer(let owner, let name, let idleReason): inactiveTimerClause(owner, name, idleReason)
    case .nothingRequested: "no client has sent another request"
    case .ruleOff(let rule): "the rule \(rule.name) is disabled"
    case .apart(let replica, let peer): "\(peer) talks only to the second copy of \(replica)"
    case .epochUnknown(.replica(let replica), let epoch):
      "\(replica) does not yet know about epoch \(epoch)"
    case .epochUnknown(let client, let epoch):
      "\(client) has no proof of epoch \(epoch), so it rejects replies from that epoch"
    case .epochEnds(let replica, let epoch, let n):
      "epoch \(epoch) ends with the checkpoint at \(n.label), which is not yet stable at \(replica)"
    case .hasLeft(let replica, let epoch):
      "\(replica) is not a member in epoch \(epoch), so it no longer executes requests"
    case .election(let kind, let view, let replica, let receivedCount, let requiredCount):
      "\(primaryPhrase(replica, view)) has \(Self.tallyText(receivedCount, of: requiredCount, kind))"
    case .split: "the link faults prevent any new request from committing"
    case .next(let eventTime): "the next event is at \(eventTime.roundedSecondsText) s"
    case .viewChanges, .notAsked, .elsewhere, .laterViewChange, .awaitsNewView, .fewActive:
      viewChangeClause(fact)
    default: describeOptimisationDelay(fact) ?? sequenceNumberClause(fact)
    }
  }

  private func sequenceNumberClause(_ fact: Reason.Fact) -> String {
    switch fact {
    case .votes(let kind, let n, let replica, let receivedCount, let requiredCount):
      "\(replica) has \(Self.tallyText(receivedCount, of: requiredCount, kind)) for \(n.label)"
    case .notYet(let replica, let phase, let n):
      "\(replica) has not \(phase.name) \(n.label)"
    case .votedOtherwise(let replica, let n):
      "\(replica) has accepted a different request for \(n.label)"
    case .holdsOtherProposal(let replica, let n, let held, let executed):
      "\(replica) holds \(name(of: held)) at \(n.label), where others have executed \(name(of: executed))"
    case .awaitsCheckpoint(let replica, let n):
      "\(replica) can catch up by state transfer once the others reach checkpoint \(n.number)"
    case .otherCheckpoint(let replica, let n):
      "\(replica)'s CHECKPOINT for \(n.label) has a different digest"
    case .notProposed(let primary, let view, let n):
      "\(primaryPhrase(primary, view)) has not proposed \(n.label)"
    case .requestsUnknown(let replica, let n):
      "\(replica) has only the digest for \(n.label) and is fetching the requests"
    case .waitsForLower(let replica, let n, let lowerSequence):
      "\(replica) has committed \(n.label) but must execute \(lowerSequence.label) first"
    case .decidedByOthers(let replica, let n, let epoch, let members):
      "\(n.label) belongs to epoch \(epoch), whose members are \(members.joinedAsList()), not "
        + "\(replica)"
    case .windowFull(let replica, let n, let highWatermark):
      "\(n.label) is above \(replica)'s high watermark (H = \(highWatermark.number))"
    case .flowControl(let primary, let n, let lastExecutedSequence, let windowSize):
      "\(primary) cannot propose \(n.label) yet, because its window (W = \(windowSize)) ends at "
        + "seq \(lastExecutedSequence.number + windowSize)"
    case .transfer(let replica, let n, _, let attempt):
      "\(replica) is fetching the state at \(n.label) (attempt \(attempt))"
    case .outdated(let replica, let n, let checkpoint, let checkpointHolder, let isCheckpointKnown):
      "\(checkpointHolder) has discarded \(n.label), so \(replica) needs the state of \(checkpointHolder)'s stable "
        + "checkpoint at \(checkpoint.label) or later"
        + (isCheckpointKnown ? "" : "; \(replica) has too few CHECKPOINTs to fetch it")
    default: ""
    }
  }

  private func viewChangeClause(_ fact: Reason.Fact) -> String {
    switch fact {
    case .viewChanges(let replica, let view, let isPrimary, let receivedCount, let requiredCount):
      (isPrimary ? primaryPhrase(replica, view) : "\(replica)")
        + " has \(Self.tallyText(receivedCount, of: requiredCount, .viewChange))"
        + (isPrimary ? "" : " for view \(view.name) or later")
    case .notAsked(let replica, let view):
      "\(replica) has not started a view change to view \(view.name)"
    case .elsewhere(let replica, let view, let isActive): viewStatusClause(replica, view, isActive)
    case .laterViewChange(let sender, let replica, let view):
      "\(sender)'s VIEW-CHANGE to \(replica) asks for \(label(view))"
    case .awaitsNewView(let replica, let view, let primary):
      "\(replica) has not accepted \(primary)'s NEW-VIEW for view \(view.name)"
    case .fewActive(let view, let activeCount, let requiredCount):
      "\(activeCount) of \(requiredCount) required replicas \(agreeing("are", with: activeCount)) active in \(terms.view) "
        + "\(view.name)"
    default: ""
    }
  }

  private func primaryPhrase(_ primary: ReplicaID, _ view: View) -> String {
    "\(primary), the \(terms.viewOwnerNoun) of \(label(view)),"
  }

  private func viewStatusClause(_ replica: ReplicaID, _ view: View, _ isActive: Bool) -> String {
    "\(replica) is \(isActive ? "in" : "changing to") \(terms.view) \(view.name)"
  }

  private func describe(_ problem: Reason.PrimaryProblem) -> String {
    switch problem {
    case .crashed: "has crashed"
    case .recovering: "is recovering and needs the log of another primary"
    case .steppedDown: "has stepped down"
    case .misbehaves(let fault): misbehaviourPhrase(fault)
    case .elsewhere(let view, let isActive):
      "is \(isActive ? "in" : "changing to") \(terms.view) \(view.name)"
    }
  }

  private func inactiveTimerClause(
    _ owner: Principal, _ name: TimerName, _ idleReason: Reason.TimerIdleReason
  )
    -> String
  {
    let notRunningText = "\(owner)'s \(name.keyword) timer is not running"
    return switch idleReason {
    case .rests(let reason): "\(notRunningText): \(self.inactiveTimerExplanation(reason))"
    case .unaware where name != .resend: notRunningText
    case .unaware where settings.rulesOff.contains(.resend):
      "\(notRunningText): the rule resend is disabled"
    case .unaware: "\(notRunningText): \(owner) does not know that it is missing anything"
    }
  }

  /// Explains why a view-change timer is not running, as in `no request is waiting`.
  package func inactiveTimerExplanation(_ reason: TimerState.InactiveReason) -> String {
    let f = cluster.faultsTolerated
    let requestsText: String = f == 1 ? "a request" : "f = \(f) requests"
    return switch reason {
    case .leads: "it is the primary, and has not received \(requestsText) for a later view"
    case .nothingWaits: "no request is waiting"
    case .earlierRequestMissing: "an earlier request from the same client has not arrived"
    case .nothingProposed:
      "no waiting request has been proposed, and the rule timer-on-request is disabled"
    case .transfers: "a state transfer is in progress"
    case .fewViewChanges(_, let requiredCount):
      "the timer starts only after \(requiredCount) VIEW-CHANGEs"
    case .unset: "the timer expired with no effect, or has not been set since a rule was toggled"
    }
  }

  /// Describes a missing message.
  ///
  /// The text may omit the recipient, as in `R2's COMMIT`, if the enclosing reason `parent` already
  /// names it.
  private func clause(
    _ kind: Message.Kind, _ from: Principal, _ to: Principal, _ problem: Reason.DeliveryProblem,
    under parent: Reason.Fact?
  ) -> String {
    let message =
      Self.isRecipientNamed(of: kind, by: parent)
      ? "\(from)'s \(kind.rawValue)" : "\(kind.rawValue) from \(from) to \(to)"
    return switch problem {
    case .copy(.onItsWay(let arrivalTime), let id):
      "\(message) (#\(id ?? 0)) arrives at \(arrivalTime.roundedSecondsText) s"
    case .copy(.held, let id): "\(message) (#\(id ?? 0)) is held back"
    case .copy(.judged(let result), _) where result.verdict == .kept: "\(message) arrived too early"
    case .copy(.judged(let result), _): "\(message) was rejected: \(sentence(result))"
    case .copy(.lost(.withheld), _): "\(message) was withheld"
    case .copy(.unknown, _): "\(message) is missing"
    case .copy: "\(message) is lost"
    case .faultyLink(let isCut):
      "\(message) \(isCut ? "would" : "could") be lost on link \(from)>\(to)"
    case .heldOnLink: "\(message) is held back on link \(from)>\(to)"
    case .cut(let affectsOnlySomeMessages):
      "\(message) is lost, because link \(from)>\(to) is cut"
        + (affectsOnlySomeMessages ? " for such messages" : "")
    case .lossy(let percent, let affectsOnlySomeMessages):
      "\(message) is lost; link \(from)>\(to) loses \(percent)%"
        + (affectsOnlySomeMessages ? " of such messages" : " of its messages")
    }
  }

  private static func isRecipientNamed(of kind: Message.Kind, by parent: Reason.Fact?) -> Bool {
    switch parent {
    case .votes(kind, _, _, _, _): true
    case .viewChanges: kind == .viewChange
    case .awaitsNewView: kind == .newView
    case .replies, .fullResult: kind == .reply
    case .acknowledgements, .unconfirmed: kind == .viewChangeAck
    case .newViewWaits: kind == .viewChange
    case .decisions: kind == .decided
    default: false
    }
  }
}
