package import PBFT
package import Simulation

/// How far a request has progressed at a twin.
///
/// A twin is a second instance of a Byzantine replica, with the same identity. When the user asks
/// why a request is stalled, the answer mentions a twin that is ahead of the original replica.
package struct TwinProgress: Hashable, Sendable {
  package let replica: ReplicaID
  package let progress: Progress
  /// Whether the twin, the second instance of the Byzantine replica, is the primary of its view.
  package let isPrimary: Bool

  /// The stage that a request has reached at a replica.
  package enum Progress: Hashable, Comparable, Sendable {
    case none, received
    case reached(Phase, SequenceNumber)
    case executed
  }
}

extension World {
  /// Returns the progress of `request` at each twin that is ahead of its original replica.
  ///
  /// A twin is a second instance of a Byzantine replica, with the same identity.
  package func twinProgress(with request: Request) -> [TwinProgress] {
    pbftReplicas.compactMap { original in
      guard let secondInstance = twin(of: original.id) else { return nil }
      let progress = progress(of: request, at: secondInstance)
      guard progress > self.progress(of: request, at: original) else { return nil }
      return TwinProgress(
        replica: original.id, progress: progress, isPrimary: secondInstance.isPrimary)
    }
  }

  private func progress(of request: Request, at replica: Replica) -> TwinProgress.Progress {
    if replica.state.replies.hasExecuted(request) {
      return .executed
    }
    let slot = replica.log.slots.last {
      $0.prePrepare != nil && $0.batch?.requests.contains(request) == true
    }
    if let slot { return .reached(slot.phase(in: replica.settings), slot.sequence) }
    return replica.waitingRequests.contains { $0.request == request } ? .received : .none
  }
}
