public import PBFT

extension TraceEvent.Kind {
  /// The rule that it was decided by, with its values, and the kind of the message that it was made of.
  ///
  /// Nil where it decides nothing by itself.
  public var decision: (finding: RuleResult, kind: Message.Kind?)? {
    switch self {
    case .receive(_, let message, _, _, let finding): (finding, message.kind)
    case .write(_, let record): record.finding.map { ($0, nil) }
    case .timerStopped(let owner, _):
      // Its token is of the past: it does nothing any more (§4.4).
      (.nothingNew(.timerCurrent, Self.values(of: owner)), nil)
    case .observed(let owner, let observation): observation.decision(at: owner)
    case .ofTwin(let kind): kind.decision
    default: nil
    }
  }

  fileprivate static func values(of owner: Principal) -> Values {
    switch owner {
    case .replica(let replica): Values(.replica, replica.index)
    case .client(let client): Values(.client, Int(client.number))
    }
  }
}

extension Observation {
  /// The same for what somebody tells of itself.
  fileprivate func decision(at owner: Principal) -> (finding: RuleResult, kind: Message.Kind?)? {
    switch self {
    case .judgedLater(let message, let finding): (finding, message.kind)
    case .held(let finding), .phase(_, _, _, _, let finding): (finding, nil)
    case .executed(let n, _, let request, _, let skipped):
      // What was executed before is not executed again (§4.1).
      (
        RuleResult(
          .exactlyOnce, skipped ? .nothingNew : .accepted,
          Values(
            .client, Int(request.client.number), .timestamp, request.timestamp.number, .n, n.number)
        ),
        nil
      )
    case .executedBatch(let n, _): (.accepted(.executeInOrder, Values(.n, n.number)), nil)
    case .accepted(let timestamp, _, _):
      // A client that has its result sends its request to nobody any more (§4.1).
      if case .client(let client) = owner {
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
  /// How often each rule has accepted and rejected something, in the trace events that are
  /// observed.
  public var coverage: Coverage {
    runRecord.coverages.dropFirst().reduce(runRecord.coverages[0], Coverage.merge)
  }

  /// Counts the rules by which something happened, for the replica where it did.
  ///
  /// A second copy is no replica of its own.
  mutating func count(_ kind: TraceEvent.Kind) {
    guard let (finding, message) = kind.decision else { return }
    var place = links.replicaCount
    if !actsAsTwin, case .replica(let replica)? = kind.place { place = replica.index }
    runRecord.coverages[place].count(finding, of: message, without: rulesOff)
  }
}
