internal import PBFT

/// Withholds the messages of one kind, its own and relayed ones.
struct Withholding: Adversary {
  let kind: Message.Kind

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    message.kind == kind ? [] : [Outgoing(message)]
  }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    message.kind == kind ? [] : [Outgoing(message)]
  }
}
