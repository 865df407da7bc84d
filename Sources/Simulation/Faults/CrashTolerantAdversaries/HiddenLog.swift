internal import PBFT

/// Tells whoever is to lead next that it holds nothing.
struct HiddenLog: Adversary {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    guard let own = nodeContext.own(message) else { return [Outgoing(message)] }
    switch own.content {
    case .doViewChange(_, let lastNormal):
      let empty = ViewLog(after: .zero, [], committed: .zero)
      return [
        Outgoing(
          nodeContext.makeMessage(.doViewChange(empty, lastNormal: lastNormal), in: own.view))
      ]
    case .promise: return [Outgoing(nodeContext.makeMessage(.promise([]), in: own.view))]
    default: return [Outgoing(message)]
    }
  }
}
