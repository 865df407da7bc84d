internal import PBFT
internal import Simulation

/// Conversion of the events that replicas and clients report, such as phase changes and executions,
/// into trace lines.
extension Trace {
  /// Converts an event that a replica or client reported into the kind and the fields of a trace
  /// line.
  static func kindAndFields(
    of observation: Observation, at node: Principal
  ) -> (String, [(String, JSON)]) {
    let replicaField = ("replica", JSON.name(node))
    switch observation {
    case .judged(let result): return ("judged", [("at", .name(node))] + result.fields)
    case .judgedLater(let message, let result):
      return ("judged", [("at", .name(node))] + message.fields + result.fields)
    case .held(let result): return ("rule", [("at", .name(node))] + result.fields)
    case .phase(let phase, let view, let n, let digest, let result):
      let leadingFields = [replicaField, ("view", .view(view))]
      return (
        "phase",
        leadingFields + sequenceFields(n, digest) + [("phase", .string(phase.name))] + result.fields
      )
    case .executed(let n, let index, let request, let result, let wasSkipped):
      let leadingFields = [
        replicaField, ("sequence", .number(n.number)), ("index", .number(index)),
      ]
      let outcome = [("result", JSON.string(result)), ("skipped", .bool(wasSkipped))]
      return ("execute", leadingFields + request.fields + outcome)
    case .executedBatch(let n, let digest):
      return ("executed", [replicaField] + sequenceFields(n, digest))
    case .stable(let proof, let lowWatermark, let highWatermark):
      let watermarks = [
        ("h", JSON.number(lowWatermark.number)), ("H", .number(highWatermark.number)),
      ]
      let checkpointFields = proof.digest.map { sequenceFields(proof.sequence, $0) } ?? []
      return ("stable", [replicaField] + checkpointFields + watermarks)
    case .transferred(let n, let digest):
      return ("transfer", [replicaField] + sequenceFields(n, digest))
    case .view(let view, let isActive, let acceptedNewView):
      let fields = [
        replicaField, ("view", .view(view)),
        ("status", .string(isActive ? "active" : "changing")),
      ]
      let reproposalFields =
        acceptedNewView.map { [("selection", JSON.object($0.selection.fields))] } ?? []
      return ("view", fields + reproposalFields)
    case .accepted(let timestamp, let result, let replicas):
      return (
        "accept",
        [
          ("client", .name(node)), ("timestamp", .number(timestamp.number)),
          ("result", .string(result)), ("from", .array(replicas.map { .name($0) })),
        ]
      )
    case .requested(let request): return ("request", request.fields)
    case .epoch(let members): return ("epoch", [("at", .name(node))] + members.fields)
    case .executedTentatively(let execution):
      return ("tentative", [replicaField] + execution.fields)
    case .rolledBack(let execution): return ("rollback", [replicaField] + execution.fields)
    case .answeredRead(let request, let result, let n):
      let outcome: [(String, JSON)] = [("result", .string(result)), ("after", .number(n.number))]
      return ("read", [replicaField] + request.fields + outcome)
    }
  }

  /// Returns the trace fields for a sequence number and a digest, which may be a batch digest or a
  /// state digest.
  private static func sequenceFields(_ n: SequenceNumber, _ digest: Digest) -> [(String, JSON)] {
    [("sequence", .number(n.number)), ("digest", .digest(digest))]
  }
}

extension StableRecord {
  /// The trace fields of a stable-storage record: its kind, and its view, sequence number, digest
  /// and rule if present.
  var fields: [(String, JSON)] {
    var fields: [(String, JSON)] = [("record", .string(kindName))]
    if let view { fields.append(("view", .view(view))) }
    if let sequence { fields.append(("sequence", .number(sequence.number))) }
    if let digest { fields.append(("digest", .digest(digest))) }
    if let rule { fields.append(("rule", .string(rule.name))) }
    return fields
  }
}
