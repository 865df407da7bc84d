public import PBFT

/// Former cases.
///
/// These functions make values to compare with; a pattern that binds needs `.observed`.
extension TraceEvent.Kind {
  @available(*, deprecated, message: "use .observed(.replica(replica), .judgedLater)")
  public static func judgedLater(_ replica: ReplicaID, _ message: Message, _ finding: RuleResult)
    -> Self
  { .observed(.replica(replica), .judgedLater(message, finding)) }

  @available(*, deprecated, message: "use .observed(principal, .held)")
  public static func rule(_ principal: Principal, _ finding: RuleResult) -> Self {
    .observed(principal, .held(finding))
  }

  @available(*, deprecated, message: "use .observed(.replica(replica), .phase)")
  public static func phase(
    _ replica: ReplicaID, _ phase: Phase, _ view: View, _ sequence: SequenceNumber,
    _ digest: Digest, _ finding: RuleResult
  ) -> Self { .observed(.replica(replica), .phase(phase, view, sequence, digest, finding)) }

  @available(*, deprecated, message: "use .observed(.replica(replica), .executed)")
  public static func execute(
    _ replica: ReplicaID, _ sequence: SequenceNumber, index: Int, _ request: Request,
    result: String, skipped: Bool
  ) -> Self {
    .observed(
      .replica(replica),
      .executed(sequence, index: index, request, result: result, skipped: skipped))
  }

  @available(*, deprecated, message: "use .observed(.replica(replica), .executedBatch)")
  public static func executedBatch(
    _ replica: ReplicaID, _ sequence: SequenceNumber, _ digest: Digest
  ) -> Self { .observed(.replica(replica), .executedBatch(sequence, digest)) }

  @available(*, deprecated, message: "use .observed(.replica(replica), .transferred)")
  public static func transfer(_ replica: ReplicaID, _ sequence: SequenceNumber, _ digest: Digest)
    -> Self
  { .observed(.replica(replica), .transferred(sequence, digest)) }

  @available(*, deprecated, message: "use .observed(.client(client), .accepted)")
  public static func accept(
    _ client: ClientID, _ timestamp: Timestamp, result: String, from replicas: [ReplicaID]
  ) -> Self { .observed(.client(client), .accepted(timestamp, result: result, from: replicas)) }

  @available(*, deprecated, message: "use .observed(.client(request.client), .requested)")
  public static func request(_ request: Request) -> Self {
    .observed(.client(request.client), .requested(request))
  }
}
