package import PBFT
package import Simulation

extension World {
  /// Whether a replica is running and acts as the primary of its view.
  package func isLeading(_ replica: ReplicaID) -> Bool {
    summary(of: replica).isLeader && !isCrashed(replica)
  }

  /// Whether a replica or client is Byzantine.
  package func isFaultySender(_ principal: Principal) -> Bool {
    switch principal {
    case .replica(let replica): isFaulty(replica)
    case .client(let client): isFaulty(client)
    }
  }

  /// Returns the digest in a replica's log at sequence number `n`, under any protocol.
  package func digest(at n: SequenceNumber, of replica: ReplicaID) -> Digest? {
    pbft(replica).flatMap { slotSummary(of: n, at: $0).digest }
      ?? logRow(at: n, of: replica)?.digest
  }

  /// Returns the sequence numbers for which the user can query a replica's progress.
  ///
  /// The range extends to the highest sequence number in any replica's log, because this replica
  /// may have missed messages. It also covers the next one to execute. For a PBFT replica, the
  /// range is then clamped to the watermarks.
  package func queryableSequences(at id: ReplicaID) -> ClosedRange<Int> {
    let replica: ReplicaSummary = summary(of: id)
    let lastSequence: Int = max(
      summaries.map(\.lastLoggedSequence).max() ?? .zero, replica.lastExecuted.next
    ).number
    guard let watermarks = replica.watermarks else { return 1...lastSequence }
    let firstSequence: Int = watermarks.lowerBound.next.number
    return
      firstSequence...max(
        firstSequence,
        min(max(lastSequence, replica.lastLoggedSequence.next.number), watermarks.upperBound.number)
      )
  }
}
