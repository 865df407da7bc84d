internal import PBFT

/// An adversary that sends the next leader a forged log, which contains one request and claims to
/// be from the newest view.
struct LogForger: Adversary {
  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? {
    guard let original = nodeContext.ownMessage(in: message) else { return nil }
    let batch = nodeContext.forgedBatch
    switch original.content {
    case .doViewChange:
      let log = ViewLog(after: .zero, [batch], committed: .zero)
      return nodeContext.makeMessage(
        .doViewChange(log, lastNormal: original.view), in: original.view)
    case .promise:
      let entry = AcceptedEntry(SequenceNumber(1), original.view, batch, isChosen: false)
      return nodeContext.makeMessage(.promise([entry]), in: original.view)
    default: return nil
    }
  }
}
