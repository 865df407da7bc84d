package import PBFT
package import Simulation

/// A second copy of a replica that has come farther with a request than the first.
///
/// Why a request waits is found out from the first copies; what one of these lacks the other may have.
package struct SecondCopy: Hashable, Sendable {
  package let replica: ReplicaID
  package let progress: Progress
  /// It leads its view.
  package let isPrimary: Bool

  /// How far a copy has come with a request.
  package enum Progress: Hashable, Comparable, Sendable {
    case none, received
    case reached(Phase, SequenceNumber)
    case executed
  }
}

extension World {
  /// The second copies that have come farther with a request than the first.
  package func secondCopies(with request: Request) -> [SecondCopy] {
    pbftReplicas.compactMap { first in
      guard let second = twin(of: first.id) else { return nil }
      let progress = progress(of: request, at: second)
      guard progress > self.progress(of: request, at: first) else { return nil }
      return SecondCopy(replica: first.id, progress: progress, isPrimary: second.isPrimary)
    }
  }

  private func progress(of request: Request, at own: Replica) -> SecondCopy.Progress {
    if own.state.replies[request.client]?.timestamp ?? Timestamp(0) >= request.timestamp {
      return .executed
    }
    let slot = own.log.slots.last {
      $0.prePrepare != nil && $0.batch?.requests.contains(request) == true
    }
    if let slot { return .reached(slot.phase(in: own.settings), slot.sequence) }
    return own.waiting.contains { $0.request == request } ? .received : .none
  }
}
