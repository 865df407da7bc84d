internal import PBFT

/// An adversary whose votes carry a wrong digest, the next view or the next sequence number.
struct WrongVotes: Adversary {
  enum Part: String, Hashable, Sendable, CaseIterable {
    case digest, view, number
  }

  let part: Part

  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard replica.isOwnVote(message) else { return nil }
    let wrong =
      switch part {
      case .digest: replica.falsified(message)
      case .view: message.altered(message.view.map { .view($0.next) }, by: replica.signer)
      case .number:
        message.altered(message.sequence.map { .sequence($0.next) }, by: replica.signer)
      }
    return wrong
  }
}
