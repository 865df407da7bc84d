import PBFT
import Simulation

/// What happened in a lab, in words short enough for an expectation.
extension TestCluster {
  /// `alice/1`, `alice/1+bob/1`, `null`, or `bogus` for what nobody has ever proposed with its requests.
  func name(of digest: Digest) -> String {
    if digest == Batch.null.digest { return "null" }
    for traceEvent in traceEvents {
      if case .send(_, .prePrepare(_, let batch?), _, _, _) = traceEvent.kind,
        batch.digest == digest
      {
        return batch.requests.map(\.description).joined(separator: "+")
      }
    }
    return "bogus"
  }

  /// What a replica executed, in order: `1:alice/1`, `2:null`, `2:(alice/1)` where it was run before.
  func executed(by replica: ReplicaID) -> [String] {
    var lines: [String] = []
    var requests: [String] = []
    for traceEvent in traceEvents {
      switch traceEvent.kind {
      case .observed(.replica(replica), .executed(_, _, let request, _, let skipped)):
        requests.append(skipped ? "(\(request))" : request.description)
      case .observed(.replica(replica), .executedBatch(let n, _)):
        let text = requests.isEmpty ? "null" : requests.joined(separator: "+")
        lines.append("\(n.number):\(text)")
        requests = []
      default: break
      }
    }
    return lines
  }

  /// The furthest that agreement on n came at a replica in a view: `prepared alice/1`, or `empty`.
  func phase(_ replica: ReplicaID, _ n: Int = 1, in view: Int = 0) -> String {
    var furthest = "empty"
    for traceEvent in traceEvents {
      if case .observed(
        .replica(replica), .phase(let phase, View(view), SequenceNumber(n), let digest, _)) =
        traceEvent.kind
      {
        furthest = "\(phase.word) \(name(of: digest))"
      }
    }
    return furthest
  }

  /// The votes counted when n became prepared or committed in a view.
  func tally(_ replica: ReplicaID, _ phase: Phase, _ n: Int = 1, in view: Int = 0) -> Int? {
    for traceEvent in traceEvents {
      if case .observed(
        .replica(replica), .phase(phase, View(view), SequenceNumber(n), _, let finding)) =
        traceEvent
        .kind
      {
        return finding.values[.have]
      }
    }
    return nil
  }

  /// O as the replicas entered a view with it, one text for each different one: `1:alice/1 v0 R1 R2`, `2:null`.
  func selections(of view: Int) -> [[String]] {
    var found: [[String]] = []
    for traceEvent in traceEvents {
      guard case .observed(_, .view(View(view), true, let entrance?)) = traceEvent.kind else {
        continue
      }
      let rows = entrance.selection.rows.map { row in
        switch row.reason {
        case .null: "\(row.sequence.number):null"
        case .proof(let proofView, let holders):
          "\(row.sequence.number):\(name(of: row.digest)) \(proofView) "
            + holders.map(\.description).joined(separator: " ")
        }
      }
      if !found.contains(rows) { found.append(rows) }
    }
    return found
  }

  /// Who entered a view, in order.
  func entered(_ view: Int) -> [ReplicaID] {
    traceEvents.compactMap {
      if case .observed(.replica(let replica), .view(View(view), true, _)) = $0.kind {
        replica
      } else {
        nil
      }
    }
  }

  /// Who asked for a view, in order.
  func askedFor(_ view: Int) -> [ReplicaID] {
    traceEvents.compactMap {
      if case .observed(.replica(let replica), .view(View(view), false, _)) = $0.kind {
        replica
      } else {
        nil
      }
    }
  }

  /// The replicas at which a rule came to hold, in order.
  func held(_ rule: Rule) -> [ReplicaID] {
    traceEvents.compactMap {
      if case .observed(.replica(let replica), .held(let finding)) = $0.kind, finding.rule == rule,
        finding.verdict == .accepted
      {
        replica
      } else {
        nil
      }
    }
  }

  /// How often a replica made nothing of a message by a rule: it refused it, or it was nothing new.
  func dismissals(_ rule: Rule, by replica: ReplicaID) -> Int {
    traceEvents.count {
      switch $0.kind {
      case .receive(_, _, _, .replica(replica), let finding),
        .observed(.replica(replica), .judgedLater(_, let finding)):
        finding.rule == rule && [.refused, .nothingNew].contains(finding.verdict)
      default: false
      }
    }
  }

  /// The results that a client accepted, and from whom: `a from R0 R1`.
  func answers(to client: ClientID) -> [String] {
    traceEvents.compactMap {
      if case .observed(.client(client), .accepted(_, let result, let replicas)) = $0.kind {
        "\(result) from \(replicas.sorted().map(\.description).joined(separator: " "))"
      } else {
        nil
      }
    }
  }

  /// How many messages of a kind a replica sent.
  func sent(_ kind: Message.Kind, by replica: ReplicaID) -> Int {
    traceEvents.count {
      if case .send(_, let message, .replica(replica), _, _) = $0.kind {
        message.kind == kind
      } else {
        false
      }
    }
  }

  /// The P of the VIEW-CHANGEs that a replica sent for a view: `1:alice/1 v0`.
  func proofs(of replica: ReplicaID, for view: Int) -> [String]? {
    for traceEvent in traceEvents {
      if case .send(_, .viewChange(let message), .replica(replica), _, _) = traceEvent.kind,
        message.view == View(view), message.replica == replica
      {
        return message.prepared.map {
          "\($0.sequence.number):\(name(of: $0.digest)) \($0.view)"
        }
      }
    }
    return nil
  }
}
