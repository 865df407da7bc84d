internal import PBFT

/// The fault `usurp`: a backup sends PRE-PREPAREs for its waiting requests, as if it were the
/// primary.
struct ProposingBackup: Adversary {
  /// The requests that the backup has already proposed in `view`.
  ///
  /// Only the latest one is kept for each client.
  private var proposedRequests: [Request] = []
  private var view = View(0)

  /// Returns a backup's PRE-PREPAREs for the waiting requests that it has not yet proposed.
  ///
  /// The result is empty during a view change, or if the replica is the primary.
  mutating func unpromptedMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    guard replica.isActive, !replica.isPrimary else { return [] }
    if view != replica.view {
      view = replica.view
      proposedRequests = []
    }
    var messages: [AddressedMessage] = []
    for entry in replica.waitingRequests where !proposedRequests.contains(entry.request) {
      proposedRequests.removeAll { $0.client == entry.request.client }
      proposedRequests.append(entry.request)
      let message = replica.proposal(
        Batch([entry.request]), at: replica.lastExecuted.next, in: replica.view)
      messages += replica.otherMembers.map { (message, .replica($0)) }
    }
    return messages
  }

  func hashState(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, proposedRequests)
  }
}
