internal import PBFT

/// An adversary that sends each of its votes `count` times.
struct RepeatedVotes: Adversary {
  let count: Int

  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    let copyCount = replica.isOwnVote(message) ? count : 1
    return Array(repeating: OutgoingMessage(message), count: copyCount)
  }
}
