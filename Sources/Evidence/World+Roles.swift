package import PBFT
package import Simulation

extension World {
  /// Whether a replica is running and acts as the primary of its view.
  package func isLeading(_ replica: ReplicaID) -> Bool {
    summary(of: replica).isLeader && !isCrashed(replica)
  }

  /// Whether a replica or client is, or has ever been, Byzantine.
  ///
  /// A replica also counts if it has lost its disk and cannot recover.
  package func isFaultySender(_ principal: Principal) -> Bool {
    switch principal {
    case .replica(let replica): isFaulty(replica)
    case .client(let client): isFaulty(client)
    }
  }

  /// Returns the digest in a replica's log at sequence number `n`, under any protocol.
  package func digest(at n: SequenceNumber, of replica: ReplicaID) -> Digest? {
    pbftReplica(replica).flatMap { slotSummary(of: n, at: $0).digest }
      ?? logRow(at: n, of: replica)?.digest
  }

  /// Returns the sequence numbers for which the user can query a replica's progress.
  ///
  /// In PBFT, the range stays within the replica's watermarks, unless its log is full.
  package func queryableSequences(at id: ReplicaID) -> ClosedRange<Int> {
    let replica: ReplicaSummary = summary(of: id)
    // Look at the logs of all replicas, because this replica may have missed messages.
    let lastSequence: Int = max(
      summaries.map(\.lastLoggedSequence).max() ?? .zero, replica.lastExecuted.next
    ).number
    guard let watermarks = replica.watermarks else { return 1...lastSequence }
    let firstSequence: Int = watermarks.lowerBound.next.number
    return
      firstSequence...max(
        replica.lastExecuted.next.number, firstSequence,
        min(max(lastSequence, replica.lastLoggedSequence.next.number), watermarks.upperBound.number)
      )
  }
}
