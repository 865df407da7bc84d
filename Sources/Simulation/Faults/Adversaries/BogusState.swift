internal import PBFT

/// An adversary that answers a FETCH for a checkpoint's state with a fabricated state.
struct BogusState: Adversary {
  enum Variant: String, Hashable, Sendable, CaseIterable {
    /// The replica's CHECKPOINTs carry the real state's digest, so the fabricated state fails the
    /// recipient's digest check.
    case data
    /// The replica's CHECKPOINTs carry the fabricated state's digest, which makes the fabricated
    /// state look valid.
    case checkpoint
  }

  let variant: Variant

  /// The fabricated state.
  static let state: Snapshot = {
    var state = Snapshot()
    _ = state.store.execute(.put(key: "x", value: "BOGUS"))
    return state
  }()

  static let digest = state.digest

  func replacement(for message: Message, from replica: Replica) -> Message? {
    switch message {
    case .checkpoint(let checkpoint)
    where checkpoint.replica == replica.id && variant == .checkpoint:
      return message.altered(
        .digest(Self.digest, nil), by: replica.signer.usingSameAuthentication(as: message))
    case .data(let data):
      guard case .state = data.item else { return nil }
      return .data(
        DataMessage(data.item, .state(Self.state), replica: replica.id, by: replica.signer))
    default: return nil
    }
  }

  /// Answers a FETCH for the fabricated state.
  ///
  /// The replica's normal protocol code does not have that state, and would not send it.
  func extraResponses(to message: Message, at replica: Replica) -> [AddressedMessage] {
    guard case .fetch(let fetch) = message, case .state(_, Self.digest) = fetch.item else {
      return []
    }
    let data = DataMessage(
      fetch.item, .state(Self.state), replica: replica.id, by: replica.signer)
    return [(.data(data), .replica(fetch.replica))]
  }
}
