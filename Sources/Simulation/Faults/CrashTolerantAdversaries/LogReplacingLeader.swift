internal import CrashTolerant
internal import PBFT

/// A Byzantine leader that tampers with the log when it takes over.
///
/// It puts a forged batch in place of the first batch carried over from earlier views.
struct LogReplacingLeader: Adversary {
  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? {
    guard let original = nodeContext.ownMessage(in: message) else { return nil }
    let batch = nodeContext.forgedBatch
    switch original.content {
    case .startView(let log):
      let falsifiedBatches = [batch] + log.batches.dropFirst()
      return nodeContext.makeMessage(
        .startView(ViewLog(after: log.start, Array(falsifiedBatches), committed: log.committed)),
        in: original.view)
    case .accept(_, let n, let commitNumber):
      let promises = (nodeContext.node as? PaxosReplica)?.promises ?? []
      let firstInheritedSequence = promises.flatMap(\.acceptedEntries).map(\.sequence).min()
      guard n == firstInheritedSequence else { return nil }
      return nodeContext.makeMessage(.accept(batch, n, committed: commitNumber), in: original.view)
    default: return nil
    }
  }
}
