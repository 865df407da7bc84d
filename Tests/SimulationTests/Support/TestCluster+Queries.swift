import PBFT
import Simulation

/// Queries that summarise the trace in forms short enough to compare in an expectation.
extension TestCluster {
  /// Returns the names of the requests that have this digest, such as `alice/1` for alice's first
  /// request.
  ///
  /// A batch is written `alice/1+bob/1`, and the null request `null`. The result is `bogus` if no
  /// PRE-PREPARE carried a batch with the digest.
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

  /// Describes the batches that a replica executed, in order.
  ///
  /// `1:alice/1` means that alice's first request ran at sequence number 1. `2:null` is a null
  /// request, and `2:(alice/1)` is a request that was skipped as a duplicate.
  func executedBatches(at replica: ReplicaID) -> [String] {
    var lines: [String] = []
    var requests: [String] = []
    for traceEvent in traceEvents {
      switch traceEvent.kind {
      case .observed(.replica(replica), .executed(_, _, let request, _, let isSkipped)):
        requests.append(isSkipped ? "(\(request))" : request.description)
      case .observed(.replica(replica), .executedBatch(let n, _)):
        let text = requests.isEmpty ? "null" : requests.joined(separator: "+")
        lines.append("\(n.number):\(text)")
        requests = []
      default: break
      }
    }
    return lines
  }

  /// Returns the latest phase that sequence number `n` reached at a replica in a view, such as
  /// `prepared alice/1`, or `empty`.
  func phase(_ replica: ReplicaID, _ n: Int = 1, in view: Int = 0) -> String {
    var latestPhaseText = "empty"
    for traceEvent in traceEvents {
      if case .observed(
        .replica(replica), .phase(let phase, View(view), SequenceNumber(n), let digest, _)) =
        traceEvent.kind
      {
        latestPhaseText = "\(phase.name) \(name(of: digest))"
      }
    }
    return latestPhaseText
  }

  /// Returns the number of votes that the replica had when sequence number `n` reached `phase` in a
  /// view.
  func voteCount(_ replica: ReplicaID, _ phase: Phase, _ n: Int = 1, in view: Int = 0) -> Int? {
    for traceEvent in traceEvents {
      if case .observed(
        .replica(replica), .phase(phase, View(view), SequenceNumber(n), _, let result)) =
        traceEvent
        .kind
      {
        return result.values[.have]
      }
    }
    return nil
  }

  /// Returns each distinct set of re-proposals (the set O) with which replicas entered `view`.
  ///
  /// A row such as `1:alice/1 v0 R1 R2` gives the sequence number, the request, the view of its
  /// certificate and the replicas that sent the certificate. A null request is written `2:null`.
  func reproposals(inView view: Int) -> [[String]] {
    var reproposalSets: [[String]] = []
    for traceEvent in traceEvents {
      guard case .observed(_, .view(View(view), true, let newViewDetails?)) = traceEvent.kind else {
        continue
      }
      let rows = newViewDetails.selection.rows.map { row in
        switch row.reason {
        case .null: "\(row.sequence.number):null"
        case .proof(let proofView, let certificateSenders):
          "\(row.sequence.number):\(name(of: row.digest)) \(proofView) "
            + certificateSenders.map(\.description).joined(separator: " ")
        }
      }
      if !reproposalSets.contains(rows) { reproposalSets.append(rows) }
    }
    return reproposalSets
  }

  /// Returns the replicas that entered `view`, in the order in which they did so.
  func replicas(thatEnteredView view: Int) -> [ReplicaID] {
    traceEvents.compactMap {
      if case .observed(.replica(let replica), .view(View(view), true, _)) = $0.kind {
        replica
      } else {
        nil
      }
    }
  }

  /// Returns the replicas that started a view change to `view`, in the order in which they did so.
  func replicas(thatAskedForView view: Int) -> [ReplicaID] {
    traceEvents.compactMap {
      if case .observed(.replica(let replica), .view(View(view), false, _)) = $0.kind {
        replica
      } else {
        nil
      }
    }
  }

  /// Returns the replicas that acted on a protocol rule, for example by starting a state transfer.
  ///
  /// A replica is listed each time that it did so, in the order of the trace.
  func replicas(thatTriggered rule: Rule) -> [ReplicaID] {
    traceEvents.compactMap {
      if case .observed(.replica(let replica), .held(let result)) = $0.kind, result.rule == rule,
        result.verdict == .accepted
      {
        replica
      } else {
        nil
      }
    }
  }

  /// Returns how many messages the replica discarded under `rule`, as either invalid or redundant.
  func discardCount(_ rule: Rule, by replica: ReplicaID) -> Int {
    traceEvents.count {
      switch $0.kind {
      case .receive(_, _, _, .replica(replica), let result),
        .observed(.replica(replica), .judgedLater(_, let result)):
        result.rule == rule && [.refused, .nothingNew].contains(result.verdict)
      default: false
      }
    }
  }

  /// Describes the results that a client accepted.
  ///
  /// `a from R0 R1` means that the client accepted the result `a`, which R0 and R1 sent.
  func acceptedResults(of client: ClientID) -> [String] {
    traceEvents.compactMap {
      if case .observed(.client(client), .accepted(_, let result, let replicas)) = $0.kind {
        "\(result) from \(replicas.sorted().map(\.description).joined(separator: " "))"
      } else {
        nil
      }
    }
  }

  /// Returns the number of messages of the given kind that `replica` has sent.
  ///
  /// A multicast counts once for each recipient.
  func sentCount(of kind: Message.Kind, by replica: ReplicaID) -> Int {
    traceEvents.count {
      if case .send(_, let message, .replica(replica), _, _) = $0.kind {
        message.kind == kind
      } else {
        false
      }
    }
  }

  /// Returns the prepared certificates (the set P) in a replica's first VIEW-CHANGE for `view`,
  /// such as `1:alice/1 v0`, or nil if it sent none.
  func preparedCertificates(of replica: ReplicaID, for view: Int) -> [String]? {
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
