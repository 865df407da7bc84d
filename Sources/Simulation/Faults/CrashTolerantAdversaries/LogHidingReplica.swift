internal import PBFT

/// A Byzantine VR or Multi-Paxos replica that hides its log by reporting an empty one to the next
/// leader.
struct LogHidingReplica: Adversary {
  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? {
    guard let original = nodeContext.ownMessage(in: message) else { return nil }
    switch original.content {
    case .doViewChange(_, let lastNormalView):
      let emptyLog = ViewLog(after: .zero, [], committed: .zero)
      return nodeContext.makeMessage(
        .doViewChange(emptyLog, lastNormal: lastNormalView), in: original.view)
    case .promise: return nodeContext.makeMessage(.promise([]), in: original.view)
    default: return nil
    }
  }
}
