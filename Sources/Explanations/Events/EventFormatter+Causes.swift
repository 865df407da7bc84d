internal import PBFT
package import Simulation

/// Explains the cause of an event: the rule, its text and source, and the values that it was
/// applied to.
extension EventFormatter {
  /// Returns lines that state the rule or invariant behind an event, and the values that it was
  /// applied to.
  package func rules(
    behind traceEvent: TraceEvent, among step: [TraceEvent] = []
  ) -> [String] {
    var lines: [String] = []
    if case .violation(let violation) = traceEvent.kind {
      let invariant = violation.invariant
      lines.append(
        "invariant \(invariant.name) (\(invariant.source.phrase)): "
          + "\(cluster.counted(invariant.sentence))"
      )
    }
    let finding = ruleResult(of: traceEvent.kind)
    let behind = rule(behind: traceEvent.kind, among: step)
    if let rule = finding?.rule ?? behind.flatMap({ $0.isOf(`protocol`) ? $0 : nil }) {
      let place = traceEvent.kind.place
      let told =
        finding
        ?? step.lazy.filter { place == nil || $0.kind.place == place }
        .compactMap { self.ruleResult(of: $0.kind) }.first { $0.rule == rule }
      let section: String = rule.source(in: `protocol`).phrase
      let sentence: String =
        settings.usesMACs ? rule.sentence(under: settings) : rule.sentence(in: `protocol`)
      lines.append(
        "rule \(rule.name) (\(section)): \(cluster.counted(sentence)) \(rule.protects.sentence)")
      // Add the rule's result at this node, unless the event's own sentence already contains it.
      if let reason = told.map(reason), !self.sentence(traceEvent).contains(reason) {
        lines.append("\(place.map { "at \($0)" } ?? "in this case"): \(reason)")
      }
    }
    return lines
  }

  private func ruleResult(of kind: TraceEvent.Kind) -> RuleResult? {
    switch kind {
    case .receive(_, _, _, _, let finding), .observed(_, .judgedLater(_, let finding)),
      .observed(_, .held(let finding)), .observed(_, .phase(_, _, _, _, let finding)):
      finding
    default: nil
    }
  }

  /// The rule behind an event that carries no rule result of its own.
  private func rule(behind kind: TraceEvent.Kind, among step: [TraceEvent]) -> Rule? {
    switch kind {
    case .send(_, .reply(let reply), _, _, _) where reply.kind != .committed:
      reply.kind == .read ? .readCommitted : .tentativePrepared
    case .send(_, let message, _, _, _): sending(message.kind, among: step)
    case .observed(_, .executed(_, _, _, _, let skipped)): skipped ? .exactlyOnce : .executeInOrder
    case .observed(_, .executedBatch): .executeInOrder
    case .observed(_, .executedTentatively): .tentativePrepared
    case .observed(_, .rolledBack): .rollBack
    case .observed(_, .answeredRead): .readCommitted
    case .observed(_, .accepted):
      Rule.firstReply.isOf(`protocol`)
        ? .firstReply
        : held([.readQuorum, .tentativeQuorum, .writeQuorum], among: step) ?? .replyQuorum
    case .observed(_, .stable): .stableCheckpoint
    case .observed(_, .transferred): .dataDigest
    case .observed(_, .epoch): held([.stableHandOver, .epochProof], among: step) ?? .epochProof
    case .observed(_, .view(_, let isActive, _)):
      isActive
        ? held([.newViewQuorum, .newViewComputed], among: step) ?? .newViewComputed
        : held([.join, .timeout], among: step) ?? .timeout
    case .timerSet(_, let name, _):
      held([.newViewTimer, .timerOnRequest, .pendingWaits], among: step, for: name) ?? running(name)
    case .timerFired(_, let name):
      name == .viewChange ? .timeout : running(name)
    case .timerStopped(_, let name): name == .viewChange ? .timerStops : nil
    default: nil
    }
  }

  private func running(_ name: TimerName) -> Rule {
    switch name {
    case .viewChange: .timerOnRequest
    case .resend: .resend
    case .retry: .rebroadcast
    case .idle: .idleNull
    case .keyRefresh: .keyCurrent
    }
  }

  private func sending(_ kind: Message.Kind, among step: [TraceEvent]) -> Rule? {
    switch kind {
    case .request: held([.rebroadcast, .relayRequest, .digestReply], among: step)
    case .prePrepare: .assignNumber
    case .prepare where kind.role(in: `protocol`) == .propose: .requestAtPrimary
    case .prepare where kind.role(in: `protocol`) == .elect: .ballotOwner
    case .prepare: .onePrePrepare
    case .commit: kind.role(in: `protocol`) == .vote ? .prepared : .commitTold
    case .reply: held([.requestFresh], among: step) ?? .executeInOrder
    case .checkpoint: .checkpointInterval
    case .viewChange: held([.join, .resend, .timeout], among: step) ?? .timeout
    case .newView: .newViewQuorum
    case .status: .resend
    case .fetch: held([.bodyHeld], among: step) ?? .stateTransfer
    case .data: .dataHeld
    case .epoch: held([.stableHandOver], among: step) ?? .statusHelps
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
    case .read: held([.digestReply], among: step) ?? .readQuorum
    case .viewChangeAck: .viewChangeAck
    case .newKey: .keyCurrent
    case .decided: .decisionVouched
    }
  }

  /// Returns the first of `rules` that has a result among the step's events; nil for timers other
  /// than the view-change timer.
  private func held(
    _ rules: [Rule], among step: [TraceEvent], for name: TimerName = .viewChange
  ) -> Rule? {
    guard name == .viewChange else { return nil }
    return rules.first { rule in
      step.contains { ruleResult(of: $0.kind)?.rule == rule }
    }
  }
}
