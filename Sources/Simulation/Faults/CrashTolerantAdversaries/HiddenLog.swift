internal import PBFT

/// An adversary that reports an empty log to the next leader.
struct HiddenLog: Adversary {
  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? {
    guard let own = nodeContext.own(message) else { return nil }
    switch own.content {
    case .doViewChange(_, let lastNormal):
      let empty = ViewLog(after: .zero, [], committed: .zero)
      return nodeContext.makeMessage(.doViewChange(empty, lastNormal: lastNormal), in: own.view)
    case .promise: return nodeContext.makeMessage(.promise([]), in: own.view)
    default: return nil
    }
  }
}
