internal import PBFT

/// An adversary that withholds all messages of one kind, including those that it only relays.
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
