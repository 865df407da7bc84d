internal import PBFT

/// An adversary that reports an empty log to the next leader.
struct HiddenLog: Adversary {
  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? {
    guard let original = nodeContext.ownMessage(in: message) else { return nil }
    switch original.content {
    case .doViewChange(_, let lastNormal):
      let emptyLog = ViewLog(after: .zero, [], committed: .zero)
      return nodeContext.makeMessage(
        .doViewChange(emptyLog, lastNormal: lastNormal), in: original.view)
    case .promise: return nodeContext.makeMessage(.promise([]), in: original.view)
    default: return nil
    }
  }
}
