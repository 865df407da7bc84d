internal import PBFT

/// The fault `usurp`: a backup proposes every request that it receives, once in each view, as if it
/// were the primary.
struct ProposingBackup: Adversary {
  /// The latest request of each client that the backup has proposed in `view`.
  private var proposedRequests: [Request] = []
  private var view = View(0)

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

  func combineState(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, proposedRequests)
  }
}
