internal import PBFT

/// An adversary that withholds all messages of one kind, including those that it only relays.
struct MessageWithholder: Adversary {
  let kind: Message.Kind

  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    message.kind == kind ? [] : [OutgoingMessage(message)]
  }

  mutating func intercept(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [OutgoingMessage] {
    message.kind == kind ? [] : [OutgoingMessage(message)]
  }
}
