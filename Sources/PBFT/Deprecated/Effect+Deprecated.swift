/// Former cases.
///
/// These functions make values to compare with; a pattern that binds needs `.observed`.
extension Effect {
  @available(*, deprecated, message: "use .observed(.judged)")
  public static func judged(_ finding: RuleResult) -> Effect { .observed(.judged(finding)) }

  @available(*, deprecated, message: "use .observed(.judgedLater)")
  public static func judgedLater(_ message: Message, _ finding: RuleResult) -> Effect {
    .observed(.judgedLater(message, finding))
  }

  @available(*, deprecated, message: "use .observed(.held)")
  public static func held(_ finding: RuleResult) -> Effect { .observed(.held(finding)) }

  @available(*, deprecated, message: "use .observed(.phase)")
  public static func phase(
    _ phase: Phase, _ view: View, _ sequence: SequenceNumber, _ digest: Digest,
    _ finding: RuleResult
  ) -> Effect { .observed(.phase(phase, view, sequence, digest, finding)) }

  @available(*, deprecated, message: "use .observed(.executed)")
  public static func executed(
    _ sequence: SequenceNumber, index: Int, _ request: Request, result: String, skipped: Bool
  ) -> Effect {
    .observed(.executed(sequence, index: index, request, result: result, skipped: skipped))
  }

  @available(*, deprecated, message: "use .observed(.executedBatch)")
  public static func executedBatch(_ sequence: SequenceNumber, _ digest: Digest) -> Effect {
    .observed(.executedBatch(sequence, digest))
  }

  @available(*, deprecated, message: "use .observed(.transferred)")
  public static func transferred(_ sequence: SequenceNumber, _ digest: Digest) -> Effect {
    .observed(.transferred(sequence, digest))
  }

  @available(*, deprecated, message: "use .observed(.view)")
  public static func changingView(_ view: View) -> Effect {
    .observed(.view(view, active: false, nil))
  }

  @available(*, deprecated, message: "use .observed(.accepted)")
  public static func accepted(_ timestamp: Timestamp, result: String, from replicas: [ReplicaID])
    -> Effect
  { .observed(.accepted(timestamp, result: result, from: replicas)) }

  @available(*, deprecated, message: "use .observed(.requested)")
  public static func requested(_ request: Request) -> Effect { .observed(.requested(request)) }
}
