internal import CrashTolerant
internal import PBFT

/// A new leader that replaces the first request inherited from earlier views with a forged one.
struct ReplacedLog: Adversary {
  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? {
    guard let own = nodeContext.own(message) else { return nil }
    let batch = nodeContext.invented
    switch own.content {
    case .startView(let log):
      let replaced = [batch] + log.batches.dropFirst()
      return nodeContext.makeMessage(
        .startView(ViewLog(after: log.start, Array(replaced), committed: log.committed)),
        in: own.view)
    case .accept(_, let n, let committed):
      let promises = (nodeContext.node as? PaxosReplica)?.promises ?? []
      let first = promises.flatMap(\.accepted).map(\.sequence).min()
      guard n == first else { return nil }
      return nodeContext.makeMessage(.accept(batch, n, committed: committed), in: own.view)
    default: return nil
    }
  }
}
