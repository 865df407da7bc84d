internal import PBFT

/// An adversary that reports a forged request to the next leader as the most recent log entry.
struct InventedLog: Adversary {
  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? {
    guard let own = nodeContext.own(message) else { return nil }
    let batch = nodeContext.invented
    switch own.content {
    case .doViewChange:
      let log = ViewLog(after: .zero, [batch], committed: .zero)
      return nodeContext.makeMessage(.doViewChange(log, lastNormal: own.view), in: own.view)
    case .promise:
      let entry = AcceptedEntry(SequenceNumber(1), own.view, batch, isChosen: false)
      return nodeContext.makeMessage(.promise([entry]), in: own.view)
    default: return nil
    }
  }
}
