public import PBFT

extension TraceEvent.Kind {
  /// The result of the protocol check that this event records, such as the rejection of a message;
  /// nil if there is none to report.
  ///
  /// `kind` is the kind of message that was checked, if any.
  public var ruleOutcome: (result: RuleResult, kind: Message.Kind?)? {
    switch self {
    case .receive(_, let message, _, _, let result): (result, message.kind)
    case .write(_, let record): record.ruleResult.map { ($0, nil) }
    case .timerStopped(let node, _):
      // A stopped timer must not fire (§4.4), so stopping one counts as a use of the rule that
      // ignores stale timers.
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
  /// Returns the result of the protocol check behind this event at `node`; nil if there is none to
  /// report.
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

  /// Adds the result of an event's protocol check, if it has one, to the coverage statistics.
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
