package import PBFT
package import Simulation

/// Queries for the sequence numbers and requests that are currently in use.
extension World {
  /// The highest sequence number that any replica holds or has executed; zero if there is none.
  package var lastSequence: SequenceNumber {
    let used: [SequenceNumber] = summaries.map { max($0.lastLoggedSequence, $0.lastExecuted) }
    // After a view change, a log slot may contain only a prepared certificate.
    let certified: [SequenceNumber] = pbftReplicas.compactMap {
      $0.log.slots.last { $0.certificate != nil }?.sequence
    }
    return (used + certified).max() ?? .zero
  }

  /// The first sequence number that some correct replica has not executed, or else the last one in
  /// use.
  ///
  /// Sequence numbers covered by a stable checkpoint count as finished, even if a replica lags
  /// behind.
  package var sequenceInProgress: SequenceNumber {
    let executed: SequenceNumber = correct.map(lastExecuted).min() ?? .zero
    let finished: SequenceNumber = max(executed, latestStableCheckpoint)
    return max(min(finished.next, lastSequence), SequenceNumber(1))
  }

  /// A sequence number on whose request the replicas disagree, in what they executed, logged or
  /// were sent; nil if there is none.
  package var sequenceInConflict: SequenceNumber? {
    if let violation = gravestViolation, violation.invariant == .agreement {
      return violation.sequence
    }
    let first: SequenceNumber = sequenceInProgress
    let proposed: [SequenceNumber] = machines.compactMap { conflictingProposals(of: $0)?.sequence }
    if let n = proposed.first(where: { $0 >= first }) { return n }
    let running: [ReplicaID] = machines.filter { !isCrashed($0) }
    let last: SequenceNumber = min(lastSequence, first + settings.assignAhead)
    return stride(from: first.number, through: last.number, by: 1).lazy.map(SequenceNumber.init)
      .first { n in
        let digests: [Digest] = running.compactMap { digest(at: n, of: $0) }
        return digests.contains { $0 != digests[0] }
      }
  }

  /// Each client's outstanding request or, for an idle client, its last completed request.
  package var latestRequests: [RequestName] {
    clients.compactMap { client in
      client.outstanding.map { RequestName($0) }
        ?? client.accepted.map { RequestName(client.id, $0.timestamp) }
    }
  }

  /// The digest under which a request has been proposed; nil if no proposal of it is known.
  package func proposal(of request: Request) -> Digest? {
    let singleRequestDigest: Digest = Batch([request]).digest
    if requestLabels.firstIndex(of: singleRequestDigest) != nil { return singleRequestDigest }
    return pbftReplicas.lazy.flatMap(\.log.slots).compactMap(\.batch).first {
      $0.requests.contains(request) && requestLabels.firstIndex(of: $0.digest) != nil
    }?.digest
  }
}
