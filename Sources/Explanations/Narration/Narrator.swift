internal import Evidence
internal import Language
package import PBFT
package import Simulation

/// Describes a simulation step in a sentence.
///
/// The sentence comes in several versions, most detailed first, so that the screen can pick one
/// that fits. This is a class so that unoptimised closures do not copy the simulation.
package final class Narrator {
  let world: World
  let formatter: EventFormatter

  /// Creates a narrator that can describe the simulation's current step and earlier steps.
  package init(_ world: World) {
    (self.world, formatter) = (world, EventFormatter(world, usesRoundedTimes: true))
  }

  package func sentences(_ stepEvents: [TraceEvent]) -> [String] {
    clauses(stepEvents).map(world.asSentence)
  }

  /// Describes the last of consecutive steps, and marks what section 4 of the paper does not have.
  package func sentences(forLastOf steps: ArraySlice<[TraceEvent]>) -> [String] {
    let clauses: [String] = clauses(steps.last ?? [])
    let subject: String
    switch ProtocolAddition(inLastOf: steps, of: world) {
    case nil:
      return clausesOnOutdatedView(in: steps.last ?? [], instead: clauses).map(world.asSentence)
    case .retransmission: subject = "retransmission"
    case .resentMessage: subject = "resent message"
    case .primaryTimeout: subject = "a primary's timer"
    }
    let marks: [String] = [
      " (\(subject): not in the paper's section 4)", " (\(subject): not in section 4)",
    ]
    return (clauses.flatMap { clause in marks.map { clause + $0 } } + clauses.suffix(1)).map(
      world.asSentence)
  }

  /// Adds the reason if, in the current step, a client sends a new request to a former primary.
  private func clausesOnOutdatedView(in stepEvents: [TraceEvent], instead clauses: [String])
    -> [String]
  {
    guard stepEvents.first?.step == world.step else { return clauses }
    for case .send(_, .request, .client(let id), .replica(let recipient), _) in stepEvents.map(
      \.kind)
    {
      let client = world.clients[id.index]
      let isFirstAttempt =
        client.retryCount == 0 && recipient == client.settings.primary(of: client.view)
      guard isFirstAttempt, world.viewUnknown(to: client) != nil else { break }
      let belief = "\(id) still believes in \(formatter.label(client.view))"
      return ["\(clauses[0]): \(belief)", "\(belief), and sends REQUEST to \(recipient)"]
        + clauses.suffix(1)
    }
    return clauses
  }

  package func clauses(_ stepEvents: [TraceEvent]) -> [String] {
    guard var cause = stepEvents.first else { return ["time passes"] }
    if case .command = cause.kind,
      let descriptions = describeBulkMessageAction(Array(stepEvents.dropFirst()))
    {
      return descriptions
    }
    // For a command, describe its first effect, which is the next trace event.
    if case .command = cause.kind, stepEvents.count > 1 { cause = stepEvents[1] }
    if let descriptions = equivocationDescriptions(in: stepEvents) { return descriptions }
    guard let actor = cause.kind.participant else { return describeExternalEvent(cause) }
    let isFaulty: Bool = world.isFaultySender(actor)
    let (outcomeClauses, furtherClauses): ([String], [String]) = describeOutcomes(
      of: stepEvents, at: actor, isFaulty: isFaulty)
    guard
      let triggerText = triggerClause(
        cause.kind.unwrappingTwin, hasOutcome: !outcomeClauses.isEmpty)
    else {
      return describeExternalEvent(cause)
    }
    let actorName: String =
      if case .ofTwin = cause.kind { "\(actor)'s second copy" } else { "\(actor)" }
    func sentence(_ parts: [String]) -> String { "\(actorName) \(parts.joinedAsList())" }
    func sendClauses(callingRequest name: String) -> [String] {
      furtherClauses
        + describeSentMessages(
          in: stepEvents, after: cause.kind.unwrappingTwin, callingRequest: name)
    }
    let reason: String =
      (conflictDescription(in: cause) ?? reasonForResending(in: stepEvents)
      ?? reason(for: cause.kind.unwrappingTwin, in: stepEvents, hasOutcome: !outcomeClauses.isEmpty))
      .map {
        ": \($0)"
      }
      ?? ""
    let shortestSentences: [String] = [
      sentence(outcomeClauses.isEmpty ? [triggerText] : Array(outcomeClauses.suffix(1)))
    ]
    let misbehaviourClauses: [String] = isFaulty ? sentAndWithheldPhrases(in: stepEvents) : []
    guard misbehaviourClauses.isEmpty else {
      return [
        sentence([triggerText] + outcomeClauses + misbehaviourClauses),
        sentence(misbehaviourClauses),
        sentence([misbehaviourClauses[0]]),
      ]
        + shortestSentences
    }
    let fullSentence: String = sentence(
      [triggerText] + outcomeClauses + sendClauses(callingRequest: "it"))
    // The shorter sentences leave out the message that "it" would refer to.
    let shortClauses = sendClauses(callingRequest: "the request")
    let resendSentences: [String] =
      stepEvents.contains { $0.kind.isResend(after: cause.kind) }
      ? [sentence(shortClauses) + reason, sentence(shortClauses)] : []
    let longSentences: [String] =
      resendSentences.isEmpty
      ? [fullSentence + reason, fullSentence]
      : [fullSentence + reason, resendSentences[0], fullSentence, resendSentences[1]]
    return longSentences
      + (outcomeClauses.isEmpty ? [] : [sentence(outcomeClauses + shortClauses)])
      + shortestSentences
  }

  /// Returns a phrase for the event that made a node act, such as "times out".
  ///
  /// Returns nil unless the event is a message arrival, a timeout or a new client request.
  private func triggerClause(_ cause: TraceEvent.Kind, hasOutcome: Bool) -> String? {
    switch cause {
    case .receive(_, let message, let from, _, let ruleResult):
      let verb: String =
        ruleResult.verdict == .refused
        ? "rejects" : ruleResult.verdict == .nothingNew && !hasOutcome ? "ignores" : "receives"
      return "\(verb) \(name(message, sentBy: from)) from \(from)"
    case .timerFired(_, .viewChange): return "times out"
    case .timerFired(_, .retry): return "times out waiting for a result"
    case .timerFired(_, .resend): return "is still waiting"
    case .timerFired(_, .rotate): return "is due for a regular view change"
    case .timerFired(_, .idle): return "is idle"
    case .timerFired(_, .keyRefresh): return "replaces its MAC keys"
    case .observed(_, .requested(let request)): return "asks to \(request.operation.phrase)"
    default: return nil
    }
  }

  /// Names a message, as in `PREPARE for A` or `VIEW-CHANGE for view 1`.
  ///
  /// If the message's author is not `sender`, the text also names the author.
  package func name(_ message: Message, sentBy sender: Principal) -> String {
    let messageName: String =
      (message.author == sender ? "" : "\(message.author)'s ") + message.kind.rawValue
      + requestSuffix(of: message)
    if case .viewChangeAck(let ack) = message {
      return "\(messageName) for \(ack.subject)'s VIEW-CHANGE"
    }
    if case .reply(let reply) = message, reply.kind == .tentative || reply.isDigest {
      return (reply.kind == .tentative ? "tentative " : "") + (reply.isDigest ? "digest " : "")
        + messageName
    }
    if let digest = message.requestDigest {
      return "\(messageName) for \(formatter.markedName(of: digest))"
    }
    if message.kind.role(in: formatter.protocol) == .elect, let view = message.view {
      return "\(messageName) for \(formatter.terms.view) \(view.name)"
    }
    return message.sequence.map { "\(messageName) for seq \($0.number)" } ?? messageName
  }

  /// Names the request of a REQUEST or REPLY, if its client can be waiting for several.
  private func requestSuffix(of message: Message) -> String {
    guard world.settings.maxOutstanding > 1 else { return "" }
    return switch message {
    case .request(let request): " \(RequestName(request))"
    case .reply(let reply): " to \(RequestName(reply.client, reply.timestamp))"
    default: ""
    }
  }

  /// Returns clauses that describe a step's effects on a node.
  ///
  /// Joining a view change and rolling back an execution each get a clause. Of the other state
  /// changes, only the most important is described.
  private func describeOutcomes(of stepEvents: [TraceEvent], at actor: Principal, isFaulty: Bool)
    -> (main: [String], further: [String])
  {
    var topRankedOutcome: (rank: Int, text: String)?
    var viewChangeClauses: [String] = []
    var rollbackClauses: [String] = []
    var (executedNumbers, recheckedNumbers): ([Int], [Int]) = ([], [])
    let isProposing: Bool = stepEvents.contains {
      $0.kind.messageWithID?.message.author == actor
        && $0.kind.messageWithID?.message.kind.role(in: formatter.protocol) == .propose
    }
    for traceEvent in stepEvents {
      var candidate: (rank: Int, text: String)?
      switch traceEvent.kind.unwrappingTwin {
      case .observed(actor, .held(let ruleResult))
      where ruleResult.rule == .join && ruleResult.verdict == .accepted:
        viewChangeClauses = [
          "joins \(pluralised(ruleResult.values[.have] ?? 0, "other")) "
            + "in the view change"
        ]
      case .observed(actor, .rolledBack(let rolledBackExecution)):
        rollbackClauses = ["rolls back seq \(rolledBackExecution.sequence.number)"]
      case .observed(actor, .executedBatch(let n, _))
      where stepEvents.contains(where: { Self.commitsTentativeExecution(n, $0) }):
        candidate = (3, "commits its tentative execution of seq \(n.number)")
      case .observed(actor, .executedBatch(let n, _)):
        executedNumbers.append(n.number)
        candidate = (3, "executes \(Self.label(ofConsecutive: executedNumbers))")
      case .observed(actor, .judgedLater(.prePrepare(let proposal, _), let result))
      where result.verdict == .accepted:
        recheckedNumbers.append(proposal.sequence.number)
      case .observed(actor, .phase(_, _, let n, let digest, _)) where isProposing:
        // A faulty primary may log one proposal and send another, so describe the logged proposal
        // only for a correct primary.
        if !isFaulty {
          candidate = (2, "proposes \(formatter.name(of: digest)) as seq \(n.number)")
        }
      case .observed(actor, let observation): candidate = rankedOutcome(observation)
      case .timerSet(actor, .viewChange, _)
      where stepEvents[0].kind.messageWithID?.message.kind == .request:
        candidate = (1, "starts its timer")
      default: break
      }
      if let candidate, candidate.rank >= topRankedOutcome?.rank ?? 0 {
        topRankedOutcome = candidate
      }
    }
    // An early proposal explains why a step that is about something else ends with a PREPARE.
    let recheckClauses: [String] =
      recheckedNumbers.isEmpty || topRankedOutcome?.rank ?? 0 <= 2
      ? []
      : [
        "accepts the early PRE-PREPARE for seq \(recheckedNumbers.map(String.init).joinedAsList())"
      ]
    return (
      viewChangeClauses + rollbackClauses + (topRankedOutcome.map { [$0.text] } ?? []),
      recheckClauses
    )
  }

  private static func label(ofConsecutive numbers: [Int]) -> String {
    "seq "
      + (numbers.count > 2
        ? "\(numbers[0]) to \(numbers[numbers.count - 1])"
        : numbers.map(String.init).joinedAsList())
  }

  /// Whether an event reports that a tentative execution has become final.
  private static func commitsTentativeExecution(_ n: SequenceNumber, _ event: TraceEvent) -> Bool {
    guard case .observed(_, .held(let result)) = event.kind.unwrappingTwin else { return false }
    return result.rule == .rollBack && result.verdict == .notYet && result.values[.n] == n.number
  }

  private func rankedOutcome(_ observation: Observation) -> (rank: Int, text: String)? {
    switch observation {
    case .phase(.prePrepared, _, let n, _, _): (2, "pre-prepares seq \(n.number)")
    case .phase(let phase, _, let n, _, _): (2, "has \(phase.name) seq \(n.number)")
    case .stable(let proof, _, _): (4, "makes checkpoint \(proof.sequence.number) stable")
    case .transferred(let n, _): (5, "installs the state of checkpoint \(n.number)")
    case .view(let view, let isActive, _):
      (
        6,
        "\(isActive ? "enters" : formatter.terms.startViewChangeVerb) "
          + "\(formatter.terms.view) \(view.name)"
      )
    case .epoch(let members): (7, "enters epoch \(members.epoch)")
    case .accepted(_, let result, _): (8, "accepts the result \(quoted(result))")
    case .held(let ruleResult)
    where ruleResult.rule == .stepDown && ruleResult.verdict == .accepted:
      (5, "steps down")
    case .judged, .judgedLater, .held, .executed, .executedBatch, .requested: nil
    case .executedTentatively(let execution):
      (3, "tentatively executes seq \(execution.sequence.number)")
    case .answeredRead(let request, let result, _):
      (3, "answers \(request.client)'s read with \(quoted(result))")
    // Rollbacks get their own clause in `describeOutcomes(of:at:isFaulty:)`.
    case .rolledBack: nil
    }
  }

  /// Describes the messages sent in a step: one clause for resent messages and one for new ones.
  private func describeSentMessages(
    in stepEvents: [TraceEvent], after cause: TraceEvent.Kind, callingRequest requestName: String
  )
    -> [String]
  {
    let allSends: [TraceEvent.Kind] = stepEvents.map(\.kind).filter {
      if case .send = $0 { true } else { false }
    }
    guard !allSends.isEmpty else { return [] }
    return [true, false].compactMap { isResend in
      let sends: [TraceEvent.Kind] = allSends.filter { $0.isResend(after: cause) == isResend }
      let recipients: [Principal] = sends.compactMap { $0.recipient }.uniqued()
      guard let first = recipients.first else { return nil }
      let kinds: [Message.Kind] = sends.compactMap { $0.messageWithID?.message.kind }.uniqued()
      let recipientSuffix: String =
        recipients.count == 1
        ? " to \(first)" : kinds == [.request] || kinds == [.read] ? " to all replicas" : ""
      if kinds == [.request], cause.messageWithID?.message.kind == .request {
        return "forwards \(requestName)" + recipientSuffix
      }
      return (isResend ? "resends " : "sends ") + kinds.map(\.rawValue).joinedAsList()
        + recipientSuffix
    }
  }

  /// Returns a remark about a received message, such as why it was rejected or how many votes its
  /// recipient now has.
  ///
  /// Returns nil if no remark is needed.
  private func reason(for cause: TraceEvent.Kind, in stepEvents: [TraceEvent], hasOutcome: Bool)
    -> String?
  {
    guard case .receive(_, let message, _, let to, let ruleResult) = cause else { return nil }
    if ruleResult.rule == .voteForOtherDigest, let acceptedDigest = ruleResult.values[.held] {
      return
        "the vote does not count, as it has accepted \(formatter.name(ofDigestWithPrefix: acceptedDigest))"
    }
    if hasOutcome, ruleResult.verdict != .refused { return nil }
    if case .viewChange(let viewChange) = message {
      if ruleResult.verdict == .refused {
        return formatter.reason(forRejecting: viewChange, ruleResult)
      }
      if ruleResult.verdict == .accepted {
        return remarkOnJoining(in: stepEvents) ?? remarkOnAcknowledgements(of: viewChange, at: to)
          ?? remarkOnQuorum(for: viewChange.view, at: to, ruleResult)
      }
    }
    guard ruleResult.verdict == .accepted else { return formatter.sentence(ruleResult) }
    if ruleResult.rule == .relayRequest { return nil }
    guard let voteCount = ruleResult.values[.have], let requiredCount = ruleResult.values[.need],
      message.kind != .status
    else {
      return formatter.sentence(ruleResult)
    }
    return voteCount > requiredCount
      ? "quorum already reached" : "it has \(voteCount) of the \(requiredCount) needed"
  }

  /// A replica that has not asked for the view itself counts towards joining, and not towards a quorum (§4.5.2).
  private func remarkOnJoining(in stepEvents: [TraceEvent]) -> String? {
    for case .observed(_, .held(let result)) in stepEvents.map(\.kind.unwrappingTwin)
    where result.rule == .join {
      guard let count = result.values[.have], let needed = result.values[.need] else { break }
      return "it has \(count) of the \(needed) needed to join the view change"
    }
    return nil
  }

  /// With a quorum, the new primary sends its NEW-VIEW (§4.4), and a backup starts its timer (§4.5.2).
  private func remarkOnQuorum(for view: View, at node: Principal, _ result: RuleResult) -> String? {
    guard let count = result.values[.have], let needed = result.values[.need],
      case .replica(let id) = node, world.summary(of: id).view >= view
    else { return nil }
    guard count <= needed else { return "quorum already reached" }
    let isPrimary: Bool = id == world.settings(of: view).primary(of: view)
    return "it has \(count) of the \(needed) needed to start "
      + (isPrimary ? formatter.label(view) : "its timer")
  }

  /// With MACs, the number of VIEW-CHANGEs that a new primary holds is not the number that it may use.
  private func remarkOnAcknowledgements(of viewChange: ViewChange, at node: Principal) -> String? {
    let settings: Settings = world.settings(of: viewChange.view)
    let needsAcknowledgements: Bool = settings.usesMACs && !world.rulesOff.contains(.viewChangeAck)
    guard needsAcknowledgements, node == .replica(settings.primary(of: viewChange.view)) else {
      return nil
    }
    return "it counts once it is acknowledged"
  }
}

extension World {
  /// Capitalises a clause and adds a full stop; a leading client name stays in lower case.
  package func asSentence(_ clause: String) -> String {
    let startsWithClientName: Bool = clients.contains { clause.hasPrefix($0.id.description) }
    return (startsWithClientName ? clause : clause.sentenceCased) + "."
  }
}
