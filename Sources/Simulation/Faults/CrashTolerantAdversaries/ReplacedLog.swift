internal import CrashTolerant
internal import PBFT

/// Begins its view with a request that nobody made in place of the first one that it took over.
struct ReplacedLog: Adversary {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    guard let own = nodeContext.own(message) else { return [Outgoing(message)] }
    let batch = nodeContext.invented
    switch own.content {
    case .startView(let log):
      let replaced = [batch] + log.batches.dropFirst()
      return [
        Outgoing(
          nodeContext.makeMessage(
            .startView(ViewLog(after: log.start, Array(replaced), committed: log.committed)),
            in: own.view))
      ]
    case .accept(_, let n, let committed):
      let promises = (nodeContext.node as? PaxosReplica)?.promises ?? []
      let first = promises.flatMap(\.accepted).map(\.sequence).min()
      guard n == first else { return [Outgoing(message)] }
      return [
        Outgoing(nodeContext.makeMessage(.accept(batch, n, committed: committed), in: own.view))
      ]
    default: return [Outgoing(message)]
    }
  }
}
