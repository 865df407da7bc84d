package import PBFT

extension Message {
  /// The requests attached to a proposal; nil if none are attached or the message is not a
  /// proposal.
  package var proposedBatch: Batch? {
    if case .prePrepare(_, let batch) = self { return batch }
    guard case .benign(let message) = self else { return nil }
    return switch message.content {
    case .prepare(let batch, _, _), .accept(let batch, _, _): batch
    default: nil
    }
  }
}
