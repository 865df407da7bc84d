internal import PBFT

/// An adversary whose votes carry a wrong digest, the next view or the next sequence number.
struct WrongVotes: Adversary {
  enum Field: String, Hashable, Sendable, CaseIterable {
    case digest, view, number
  }

  let field: Field

  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard replica.isOwnVote(message) else { return nil }
    let falsifiedVote =
      switch field {
      case .digest: replica.falsified(message)
      case .view: message.altered(message.view.map { .view($0.next) }, by: replica.signer)
      case .number:
        message.altered(message.sequence.map { .sequence($0.next) }, by: replica.signer)
      }
    return falsifiedVote
  }
}
