internal import PBFT

/// Tells whoever is to lead next that it holds a request that nobody made, and that this is newer than all else.
struct InventedLog: Adversary {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    guard let own = nodeContext.own(message) else { return [Outgoing(message)] }
    let batch = nodeContext.invented
    switch own.content {
    case .doViewChange:
      let log = ViewLog(after: .zero, [batch], committed: .zero)
      return [
        Outgoing(nodeContext.makeMessage(.doViewChange(log, lastNormal: own.view), in: own.view))
      ]
    case .promise:
      let entry = AcceptedEntry(SequenceNumber(1), own.view, batch, isChosen: false)
      return [Outgoing(nodeContext.makeMessage(.promise([entry]), in: own.view))]
    default: return [Outgoing(message)]
    }
  }
}
