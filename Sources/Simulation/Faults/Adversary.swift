internal import PBFT

/// The Byzantine behaviour of a faulty replica.
///
/// It sees each message that the honest code sends and decides, for each recipient, what is really
/// sent. It can sign only with the replica's own key.
protocol Adversary: Equatable, Sendable {
  /// What leaves for this recipient in place of a message; nothing withholds it.
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing]

  /// What it sends on its own account after the replica has taken a step.
  mutating func ownMessages(of replica: Replica, at now: Instant) -> [AddressedMessage]

  /// Its answers to a message, in addition to those of the honest code.
  func answers(to message: Message, at replica: Replica) -> [AddressedMessage]

  /// What leaves among replicas that trust one another.
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing]

  /// What it sends there on its own account.
  mutating func ownMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]

  /// Adds what it remembers; what it was ordered to do is known without it.
  func combineMemory(into fingerprint: inout Fingerprint)
}

/// A message that leaves, after waiting this much longer than it would have.
struct Outgoing: Hashable, Sendable {
  let message: Message
  var delay = Duration(microseconds: 0)

  init(_ message: Message) { self.message = message }

  init(_ message: Message, after delay: Duration) {
    self.message = message
    self.delay = delay
  }
}

/// A message and its recipient.
typealias AddressedMessage = (message: Message, to: Principal)

extension Adversary {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    [Outgoing(message)]
  }

  mutating func ownMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] { [] }

  func answers(to message: Message, at replica: Replica) -> [AddressedMessage] { [] }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    [Outgoing(message)]
  }

  mutating func ownMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]
  { [] }

  func combineMemory(into fingerprint: inout Fingerprint) {}

  func isEqual(to other: any Adversary) -> Bool { other as? Self == self }
}

extension Replica {
  /// Its own PRE-PREPARE in this message, with its requests: what another one proposed and it only passes on
  /// is not its to change.
  func ownProposal(in message: Message) -> (prePrepare: PrePrepare, batch: Batch?)? {
    guard case .prePrepare(let prePrepare, let batch) = message, prePrepare.replica == id else {
      return nil
    }
    return (prePrepare, batch)
  }

  /// Its own VIEW-CHANGE in this message.
  func ownViewChange(in message: Message) -> ViewChange? {
    guard case .viewChange(let viewChange) = message, viewChange.replica == id else { return nil }
    return viewChange
  }

  /// Its own NEW-VIEW in this message.
  func ownNewView(in message: Message) -> NewView? {
    guard case .newView(let newView) = message, newView.replica == id else { return nil }
    return newView
  }

  /// Whether this is a PREPARE or COMMIT of its own.
  func isOwnVote(_ message: Message) -> Bool {
    (message.kind == .prepare || message.kind == .commit) && message.author == .replica(id)
  }

  /// A message of its own with other requests.
  func proposal(_ batch: Batch, at n: SequenceNumber, in view: View) -> Message {
    .prePrepare(
      PrePrepare(view: view, sequence: n, digest: batch.digest, replica: id, by: signer), batch)
  }

  /// Whether a recipient belongs to the half of the replicas that hears the other story.
  func isInUpperHalf(_ recipient: Principal) -> Bool {
    guard case .replica(let other) = recipient else { return false }
    return other.index > cluster.replicaCount / 2
  }

  /// An authentic request that it knows, other than these; nil if there is none.
  func otherRequest(than batch: Batch?) -> Request? {
    waiting.first { !(batch?.requests.contains($0.request) ?? false) }?.request
  }
}

extension Digest {
  /// A digest of nothing that anybody asked for.
  static let bogus = Digest(of: Encoder(tag: "bogus"))
}
