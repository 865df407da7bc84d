package import PBFT
package import Simulation

/// Finds the sequence numbers and requests that are currently in use.
extension World {
  /// The highest sequence number that any replica holds or has executed; zero if there is none.
  package var lastSequence: SequenceNumber { lastSequence { _ in true } }

  /// The same without the Byzantine replicas, which may hold a proposal that they have never sent.
  package var lastHonestSequence: SequenceNumber { lastSequence { !isFaulty($0) } }

  private func lastSequence(at isCounted: (ReplicaID) -> Bool) -> SequenceNumber {
    let lastUsedSequences: [SequenceNumber] = summaries.filter { isCounted($0.id) }.map {
      max($0.lastLoggedSequence, $0.lastExecuted)
    }
    // Check the prepared certificates too: after a view change, a certificate may be all that
    // remains of a log entry.
    let lastCertifiedSequences: [SequenceNumber] = pbftReplicas.compactMap {
      isCounted($0.id) ? $0.log.slots.last { $0.certificate != nil }?.sequence : nil
    }
    return (lastUsedSequences + lastCertifiedSequences).max() ?? .zero
  }

  /// The sequence number that the cluster is working on; at least 1.
  ///
  /// This is the lowest unfinished number, or `lastSequence` if all are finished. A number is
  /// finished once every correct replica has executed it or a stable checkpoint covers it.
  package var sequenceInProgress: SequenceNumber {
    let lastExecutedByAll: SequenceNumber = correctReplicas.map(lastExecuted).min() ?? .zero
    let lastFinishedSequence: SequenceNumber = max(lastExecutedByAll, latestStableCheckpoint)
    return max(min(lastFinishedSequence.next, lastSequence), SequenceNumber(1))
  }

  /// The highest checkpoint that is stable at any replica; zero if there is none.
  package var latestStableCheckpoint: SequenceNumber {
    pbftReplicas.map(\.lowWatermark).max() ?? .zero
  }

  /// The highest sequence number that a quorum, or every correct replica, has executed.
  var lastExecutedByCluster: SequenceNumber {
    let descending: [SequenceNumber] = members.replicas.map(lastExecuted).sorted(by: >)
    return max(
      descending.prefix(settings.voteThresholds.quorum).last ?? .zero,
      correctReplicas.map(lastExecuted).min() ?? .zero, latestStableCheckpoint)
  }

  /// The sequence numbers at which correct replicas executed different requests, as they were found.
  package var forkedSequences: [SequenceNumber] {
    violations.filter { $0.invariant == .agreement }.map(\.sequence)
  }

  /// The sequence number of the gravest violation, if it concerns one.
  package var sequenceInViolation: SequenceNumber? {
    gravestViolation.flatMap { $0.sequence > .zero ? $0.sequence : nil }
  }

  /// The sequence number of a conflict, or else of the cluster's work, or else of a lagging replica's.
  var unfinishedSequence: SequenceNumber {
    if let n = sequenceInConflict { return n }
    let next: SequenceNumber = lastExecutedByCluster.next
    return correctReplicas.contains { summary(of: $0).lastLoggedSequence >= next }
      ? next : sequenceInProgress
  }

  /// A sequence number that is assigned to conflicting requests; nil if none is found.
  ///
  /// If agreement has been violated, this is the sequence number of that violation. Otherwise, the
  /// search for conflicting proposals starts at `sequenceInProgress`.
  package var sequenceInConflict: SequenceNumber? {
    if let violation = gravestViolation, violation.invariant == .agreement {
      return violation.sequence
    }
    let firstSequenceToCheck: SequenceNumber = sequenceInProgress
    let equivocatedSequences: [SequenceNumber] = machines.compactMap {
      conflictingProposals(of: $0)?.sequence
    }
    if let n = equivocatedSequences.first(where: { $0 >= firstSequenceToCheck }) { return n }
    let runningReplicas: [ReplicaID] = machines.filter { !isCrashed($0) }
    let lastSequenceToCheck: SequenceNumber = min(
      lastSequence, firstSequenceToCheck + settings.assignAhead)
    return stride(from: firstSequenceToCheck.number, through: lastSequenceToCheck.number, by: 1)
      .lazy.map(
        SequenceNumber.init
      )
      .first { n in
        let digests: [Digest] = runningReplicas.compactMap { digest(at: n, of: $0) }
        return digests.contains { $0 != digests[0] }
      }
  }

  /// Each client's outstanding requests or, for an idle client, its last request.
  package var latestRequests: [RequestName] {
    clients.flatMap { client -> [RequestName] in
      guard client.outstandingRequest == nil else {
        return client.unansweredRequests.map { RequestName($0) }
      }
      return client.lastAcceptedReply == nil ? [] : [RequestName(client.id, client.lastTimestamp)]
    }
  }

  /// The digest under which a request has been proposed; nil if no proposal of it is known.
  package func proposedDigest(of request: Request) -> Digest? {
    let singleRequestDigest: Digest = Batch([request]).digest
    if requestLabels.firstIndex(of: singleRequestDigest) != nil { return singleRequestDigest }
    return pbftReplicas.lazy.flatMap(\.log.slots).compactMap(\.batch).first {
      $0.requests.contains(request) && requestLabels.firstIndex(of: $0.digest) != nil
    }?.digest
  }
}
