package import PBFT
package import Simulation

extension World {
  /// Whether a replica works as the primary of its view.
  package func leads(_ replica: ReplicaID) -> Bool {
    summary(of: replica).leads && !isCrashed(replica)
  }

  /// Whether a principal is not bound to what the protocol says.
  package func isFaultySender(_ principal: Principal) -> Bool {
    switch principal {
    case .replica(let replica): isFaulty(replica)
    case .client(let client): isFaulty(client)
    }
  }

  /// What a replica holds at a number, whatever protocol it follows.
  package func digest(at n: SequenceNumber, of replica: ReplicaID) -> Digest? {
    pbft(replica).flatMap { slotSummary(of: n, at: $0).digest }
      ?? logRow(at: n, of: replica)?.digest
  }

  /// The numbers that one can ask a replica about: above its h, what is in use anywhere, and the next one of
  /// its own.
  ///
  /// A number that others work on may be just what it lacks.
  package func askedNumbers(at id: ReplicaID) -> ClosedRange<Int> {
    let own: ReplicaSummary = summary(of: id)
    let last: Int = max(summaries.map(\.lastUsed).max() ?? .zero, own.lastExecuted.next).number
    guard let watermarks = own.watermarks else { return 1...last }
    let first: Int = watermarks.lowerBound.next.number
    return
      first...max(first, min(max(last, own.lastUsed.next.number), watermarks.upperBound.number))
  }
}
