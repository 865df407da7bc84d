internal import Evidence
internal import Language
internal import PBFT
package import Simulation

/// Explains which protocol rule caused an event, citing the paper and listing the values that the
/// rule checked.
extension EventFormatter {
  /// Returns the rules behind the last of consecutive steps, without duplicates.
  package func ruleExplanationLines(behindLastOf steps: ArraySlice<[TraceEvent]>, in world: World)
    -> [String]
  {
    if ProtocolAddition(inLastOf: steps, of: world) == .primaryTimeout {
      return [
        "an addition to the paper: Section 4.4 gives the timer to backups only. Here the primary runs it too, "
          + "once f other replicas have asked for a later view."
      ]
    }
    let events: [TraceEvent] = steps.last ?? []
    return events.flatMap { ruleExplanationLines(behind: $0, among: events) }.uniqued()
  }

  /// Returns lines that state which rule caused an event, or which invariant the event violates.
  ///
  /// The result is empty if neither is known.
  package func ruleExplanationLines(
    behind traceEvent: TraceEvent, among stepEvents: [TraceEvent] = []
  ) -> [String] {
    var lines: [String] = []
    if case .violation(let violation) = traceEvent.kind {
      let invariant = violation.invariant
      lines.append(
        "invariant \(invariant.name) (\(invariant.source.inlineText)): "
          + "\(cluster.replacingFormulas(in: invariant.statement))"
      )
    }
    if case .observed(_, .requested(let request)) = traceEvent.kind,
      !(settings.hasFastReads && request.operation.isReadOnly)
    {
      lines.append(
        "the first send (\(Rule.rebroadcast.source(in: `protocol`).inlineText)): A client sends a new request "
          + "to the replica that it believes to be the \(terms.primary).")
    }
    let result = ruleResult(of: traceEvent.kind)
    let inferredRule = rule(behind: traceEvent.kind, among: stepEvents)
    if let rule = result?.rule ?? inferredRule.flatMap({ $0.applies(to: `protocol`) ? $0 : nil }) {
      let node = traceEvent.kind.participant
      let matchingResult =
        result
        ?? stepEvents.lazy.filter { node == nil || $0.kind.participant == node }
        .compactMap { self.ruleResult(of: $0.kind) }.first { $0.rule == rule }
      lines.append("\(statement(of: rule)) \(rule.protectedProperty.sentence)")
      // Do not repeat a reason that the event's description already gives.
      if let reason = matchingResult.map(reason), !self.sentence(traceEvent).contains(reason) {
        lines.append("\(node.map { "at \($0)" } ?? "in this case"): \(reason)")
      }
    }
    return lines
  }

  /// States a rule with its name and section.
  func statement(of rule: Rule) -> String {
    let text: String =
      settings.usesMACs ? rule.sentence(under: settings) : rule.sentence(in: `protocol`)
    return
      "rule \(rule.name) (\(rule.source(in: `protocol`).inlineText)): \(cluster.replacingFormulas(in: text))"
  }

  private func ruleResult(of kind: TraceEvent.Kind) -> RuleResult? {
    switch kind {
    case .receive(_, _, _, _, let result), .observed(_, .judgedLater(_, let result)),
      .observed(_, .held(let result)), .observed(_, .phase(_, _, _, _, let result)):
      result
    default: nil
    }
  }

  /// Infers which protocol rule caused an event that does not record a rule itself.
  private func rule(behind kind: TraceEvent.Kind, among stepEvents: [TraceEvent]) -> Rule? {
    let isRestart: Bool = stepEvents.contains { if case .restart = $0.kind { true } else { false } }
    return switch kind {
    // A restarted replica takes up what its disk holds, and decides nothing new.
    case .send(_, .viewChange, _, _, _) where isRestart: .durableView
    case .send where isRestart, .timerSet where isRestart, .observed(_, .view) where isRestart: nil
    // The rule for a resent message is that of the STATUS or timer which caused it.
    case .send where stepEvents.first.map { kind.isResend(after: $0.kind) } == true: nil
    case .send(_, .reply(let reply), _, _, _) where reply.kind != .committed:
      reply.kind == .read ? .readCommitted : .tentativePrepared
    case .send(_, let message, _, _, _): ruleForSending(message.kind, among: stepEvents)
    case .observed(_, .executed(_, _, _, _, let skipped)): skipped ? .exactlyOnce : .executeInOrder
    case .observed(_, .executedBatch): .executeInOrder
    case .observed(_, .executedTentatively): .tentativePrepared
    case .observed(_, .rolledBack): .rollBack
    case .observed(_, .answeredRead): .readCommitted
    case .observed(_, .accepted):
      Rule.firstReply.applies(to: `protocol`)
        ? .firstReply
        : firstAppliedRule([.readQuorum, .tentativeQuorum, .writeQuorum], among: stepEvents)
          ?? .replyQuorum
    case .observed(_, .stable): .stableCheckpoint
    case .observed(_, .transferred): .dataDigest
    case .observed(_, .epoch):
      firstAppliedRule([.stableHandOver, .epochProof], among: stepEvents) ?? .epochProof
    case .observed(_, .view(_, let isActive, _)):
      isActive
        ? firstAppliedRule([.newViewQuorum, .newViewComputed], among: stepEvents)
          ?? .newViewComputed
        : firstAppliedRule([.join, .timeout, .regularViewChange], among: stepEvents)
          ?? timeoutRule(among: stepEvents)
    // The rules of the other timers say what happens when they expire.
    case .timerSet(_, .viewChange, _):
      firstAppliedRule([.newViewTimer, .timerOnRequest, .pendingWaits], among: stepEvents)
        ?? .timerOnRequest
    case .timerFired(_, let name):
      rule(forExpiryOf: name)
    case .timerStopped(_, let name): name == .viewChange ? .timerStops : nil
    default: nil
    }
  }

  /// Returns the rule for timeouts, unless the step is known to have none.
  private func timeoutRule(among stepEvents: [TraceEvent]) -> Rule? {
    let hasTimeout: Bool = stepEvents.contains {
      if case .timerFired(_, .viewChange) = $0.kind.unwrappingTwin { true } else { false }
    }
    return hasTimeout || stepEvents.isEmpty ? .timeout : nil
  }

  private func rule(forExpiryOf name: TimerName) -> Rule {
    switch name {
    case .viewChange: .timeout
    case .resend: .resend
    case .retry: .rebroadcast
    case .idle: .idleNull
    case .keyRefresh: .keyCurrent
    case .rotate: .regularViewChange
    }
  }

  private func ruleForSending(_ kind: Message.Kind, among stepEvents: [TraceEvent]) -> Rule? {
    switch kind {
    case .request: firstAppliedRule([.rebroadcast, .relayRequest, .digestReply], among: stepEvents)
    case .prePrepare: .assignNumber
    case .prepare where kind.role(in: `protocol`) == .propose: .requestAtPrimary
    case .prepare where kind.role(in: `protocol`) == .elect: .ballotOwner
    case .prepare: .onePrePrepare
    case .commit: kind.role(in: `protocol`) == .vote ? .prepared : .commitTold
    case .reply: firstAppliedRule([.requestFresh], among: stepEvents) ?? .executeInOrder
    case .checkpoint: .checkpointInterval
    case .viewChange:
      firstAppliedRule(
        [.join, .resend, .timeout, .regularViewChange, .statusHelps], among: stepEvents)
        ?? timeoutRule(among: stepEvents)
    case .newView: .newViewQuorum
    case .status: .resend
    case .fetch: firstAppliedRule([.bodyHeld], among: stepEvents) ?? .stateTransfer
    case .data: .dataHeld
    case .epoch:
      firstAppliedRule([.stableHandOver, .rebroadcast], among: stepEvents) ?? .statusHelps
    case .prepareOk: .logInOrder
    case .startViewChange: .oneVoiceCalls
    case .doViewChange: .twoExchanges
    case .startView: .doViewChangeQuorum
    case .getState, .newState: .transferKeepsLog
    case .recovery, .recoveryResponse: .recoveryQuorum
    case .promise: .promiseHigher
    case .accept: .majorityPromises
    case .accepted: .promiseKept
    case .nack: .nackTells
    case .catchUp, .learn: .commitOwnBallot
    case .read: firstAppliedRule([.digestReply], among: stepEvents) ?? .readQuorum
    case .viewChangeAck: .viewChangeAck
    case .newKey: .keyCurrent
    case .decided: .decisionVouched
    }
  }

  /// Returns the first rule in `rules` that was applied during `stepEvents`.
  private func firstAppliedRule(_ rules: [Rule], among stepEvents: [TraceEvent]) -> Rule? {
    rules.first { rule in
      stepEvents.contains { ruleResult(of: $0.kind)?.rule == rule }
    }
  }
}
