public import PBFT

extension TraceEvent.Kind {
  /// The verdict of the protocol rule that was applied in this event, such as the rejection of a
  /// message; nil if there is none to report.
  ///
  /// `kind` is the kind of message that was checked, if any.
  public var ruleOutcome: (result: RuleResult, kind: Message.Kind?)? {
    switch self {
    case .receive(_, let message, _, _, let result): (result, message.kind)
    case .write(_, let record): record.ruleResult.map { ($0, nil) }
    case .timerStopped(let node, _):
      // Report this event under `timerCurrent`, the rule that a stopped timer must not fire (§4.4).
      (.nothingNew(.timerCurrent, Self.labelledID(of: node)), nil)
    case .observed(let node, let observation): observation.ruleOutcome(at: node)
    case .ofTwin(let kind): kind.ruleOutcome
    default: nil
    }
  }

  /// Returns the node's ID, labelled as a replica or a client, for the details of a `RuleResult`.
  fileprivate static func labelledID(of node: Principal) -> Values {
    switch node {
    case .replica(let replica): Values(.replica, replica.index)
    case .client(let client): Values(.client, Int(client.number))
    }
  }
}

extension Observation {
  /// Returns the verdict of the protocol rule that `node` applied in this event; nil if there is
  /// none to report.
  ///
  /// `kind` is the kind of message that was checked, if any.
  fileprivate func ruleOutcome(at node: Principal) -> (result: RuleResult, kind: Message.Kind?)? {
    switch self {
    case .judgedLater(let message, let result): (result, message.kind)
    case .held(let result), .phase(_, _, _, _, let result): (result, nil)
    case .executed(let n, _, let request, _, let wasSkipped):
      // A request that has already been executed is skipped (§4.1).
      (
        RuleResult(
          .exactlyOnce, wasSkipped ? .nothingNew : .accepted,
          Values(
            .client, Int(request.client.number), .timestamp, request.timestamp.number, .n, n.number)
        ),
        nil
      )
    case .executedBatch(let n, _): (.accepted(.executeInOrder, Values(.n, n.number)), nil)
    case .accepted(let timestamp, _, _):
      // A client stops retransmitting a request once it has accepted the result (§4.1).
      if case .client(let client) = node {
        (
          .notYet(.rebroadcast, Values(.client, Int(client.number), .timestamp, timestamp.number)),
          nil
        )
      } else {
        nil
      }
    case .judged, .stable, .transferred, .view, .requested, .epoch, .executedTentatively,
      .rolledBack, .answeredRead:
      nil
    }
  }
}

extension World {
  /// The number of times that each protocol rule has given each verdict, over all recorded trace
  /// events.
  public var coverage: Coverage {
    runRecord.ruleCoverageByNode.dropFirst().reduce(runRecord.ruleCoverageByNode[0], Coverage.merge)
  }

  /// If a protocol rule was applied in the event, counts the rule's verdict in `coverage`.
  mutating func recordCoverage(_ kind: TraceEvent.Kind) {
    guard let (result, messageKind) = kind.ruleOutcome else { return }
    // Each replica has its own counters. Clients and twins (clones of Byzantine replicas) share the
    // counters at the last index.
    var index = links.replicaCount
    if !isApplyingTwinEffects, case .replica(let replica)? = kind.participant {
      index = replica.index
    }
    runRecord.ruleCoverageByNode[index].count(result, of: messageKind, without: rulesOff)
  }
}
