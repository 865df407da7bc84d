package import PBFT

extension [TraceEvent] {
  /// What the nodes do in the step that has these events, in order.
  package var actions: [NodeAction] { compactMap { NodeAction($0, in: self) } }
}

/// Reads the actions of a step from its events alone.
extension NodeAction {
  /// Fails if the event, which must be one of `step`, is no action of a node.
  package init?(_ event: TraceEvent, in step: [TraceEvent]) {
    guard let (kind, node) = Self.read(event, in: step) else { return nil }
    let isByHand: Bool = if case .command = step[0].kind { true } else { false }
    self.init(kind: kind, node: node, source: event, isByHand: isByHand)
  }

  private static func read(_ event: TraceEvent, in step: [TraceEvent]) -> (Kind, Principal)? {
    switch event.kind.unwrappingTwin {
    case .send(_, let message, let sender, _, _):
      (.send(message, isResend: event.kind.isResend(after: step[0].kind)), sender)
    case .drop(_, let message, let sender, _, .withheld): (.withhold(message), sender)
    case .receive(_, _, _, let recipient, let result)
    where result.verdict != .accepted && result.verdict != .notYet:
      (.decline(result.verdict), recipient)
    case .timerFired(let client, .retry): (.resendRequests, client)
    case .observed(let node, let observation):
      kind(of: observation, at: node, in: step).map { ($0, node) }
    default: nil
    }
  }

  private static func kind(of observation: Observation, at node: Principal, in step: [TraceEvent])
    -> Kind?
  {
    switch observation {
    case .requested(let request): return .sendRequest(RequestName(request))
    case .accepted(let timestamp, let result, _):
      guard case .client(let id) = node else { return nil }
      return .acceptResult(RequestName(id, timestamp), result)
    case .phase(let phase, let view, let n, let digest, _): return .reach(phase, view, n, digest)
    case .executed(let n, _, let request, let result, let isSkipped):
      let name: RequestName = RequestName(request)
      return isSkipped ? .skipRepeat(name) : .execute(name, n, result: result)
    case .executedBatch(let n, let digest):
      return .executeBatch(n, digest, isRepeat: skipsAllRequests(at: n, in: step))
    case .executedTentatively(let execution):
      return .executeTentatively(execution.sequence, execution.batch.digest)
    case .rolledBack(let execution): return .rollBack(execution.sequence, execution.batch.digest)
    case .answeredRead(let request, _, _): return .answerRead(RequestName(request))
    case .stable(let proof, _, _): return .stabilise(proof.sequence)
    case .transferred(let n, _): return .installState(n)
    case .view(let view, true, _): return .enterView(view)
    case .view(let view, false, _): return .askForView(view, cause(ofAskingFor: view, in: step))
    case .epoch(let members): return .enterEpoch(members.epoch)
    case .held(let result):
      let isLoss: Bool =
        result.verdict != .accepted && step.contains { $0.restartedReplica != nil }
        && result.rule.definition.topic == .recovery
      return isLoss ? .forget(result) : nil
    case .judged, .judgedLater: return nil
    }
  }

  private static func skipsAllRequests(at n: SequenceNumber, in step: [TraceEvent]) -> Bool {
    var hasRequest: Bool = false
    for event in step {
      guard case .observed(_, .executed(n, _, _, _, let isSkipped)) = event.kind.unwrappingTwin
      else { continue }
      guard isSkipped else { return false }
      hasRequest = true
    }
    return hasRequest
  }

  /// A step has one node that acts, so its timers and rejections are those of the asking replica.
  private static func cause(ofAskingFor view: View, in step: [TraceEvent]) -> ViewChangeCause {
    var cause: ViewChangeCause = .joinedOtherReplicas
    for event in step {
      switch event.kind.unwrappingTwin {
      case .receive(_, .newView(let newView), _, _, let result),
        .observed(_, .judgedLater(.newView(let newView), let result)):
        if result.verdict == .refused, newView.view.next == view { return .rejection(newView.view) }
      case .timerFired(_, .viewChange): cause = .timeout
      case .timerFired(_, .rotate): cause = .regularChange
      default: break
      }
    }
    return cause
  }
}

extension TraceEvent {
  /// The replica that restarts in this event, with or without its disk.
  package var restartedReplica: ReplicaID? {
    switch kind {
    case .restart(let replica), .fault(.restartEmpty(let replica)): replica
    default: nil
    }
  }
}
