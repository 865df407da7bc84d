internal import PBFT

/// Answers a FETCH for a state with one that never existed.
struct BogusState: Adversary {
  enum Lie: String, Hashable, Sendable, CaseIterable {
    /// Its CHECKPOINTs are right; the DATA does not match their digest.
    case data
    /// Its CHECKPOINTs vouch for the bogus state, and the DATA matches them.
    case checkpoint
  }

  let lie: Lie

  /// The state that never was.
  static let state: Snapshot = {
    var state = Snapshot()
    _ = state.store.execute(.put(key: "x", value: "BOGUS"))
    return state
  }()

  static let digest = state.digest

  func replacement(for message: Message, from replica: Replica) -> Message? {
    switch message {
    case .checkpoint(let checkpoint) where checkpoint.replica == replica.id && lie == .checkpoint:
      return message.altered(.digest(Self.digest, nil), by: replica.signer.matching(message))
    case .data(let data):
      guard case .state = data.item else { return nil }
      return .data(
        DataMessage(data.item, .state(Self.state), replica: replica.id, by: replica.signer))
    default: return nil
    }
  }

  /// The honest code holds no such state and would not answer.
  func answers(to message: Message, at replica: Replica) -> [AddressedMessage] {
    guard case .fetch(let fetch) = message, case .state(_, Self.digest) = fetch.item else {
      return []
    }
    let data = DataMessage(
      fetch.item, .state(Self.state), replica: replica.id, by: replica.signer)
    return [(.data(data), .replica(fetch.replica))]
  }
}
