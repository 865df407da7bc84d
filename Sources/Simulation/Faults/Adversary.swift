package import PBFT

/// The Byzantine behaviour of a faulty replica.
///
/// The replica still runs the correct protocol code. The adversary intercepts each outgoing message
/// and decides what each recipient really gets. It can sign only with the replica's own key.
protocol Adversary: Equatable, Sendable {
  /// Returns the message that every recipient gets in place of `message`, or nil to send the
  /// original.
  ///
  /// To drop, delay or add messages, or to treat recipients differently, implement `intercept`
  /// instead.
  func replacement(for message: Message, from replica: Replica) -> Message?
  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message?

  /// Returns the messages to send to this recipient in place of `message`; an empty array withholds
  /// it.
  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage]

  /// Returns the messages that the adversary sends unprompted after the replica has taken a step.
  mutating func unpromptedMessages(of replica: Replica, at now: Instant) -> [AddressedMessage]

  /// Returns the extra messages that the adversary sends in response to `message`, besides those
  /// that the protocol requires.
  func extraResponses(to message: Message, at replica: Replica) -> [AddressedMessage]

  /// Returns the messages to send in place of `message` under VR or Multi-Paxos.
  mutating func intercept(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [OutgoingMessage]

  /// Returns the messages that a faulty VR or Multi-Paxos replica sends on its own initiative.
  mutating func unpromptedMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]

  /// Adds the adversary's mutable state to a hash of the simulation's state.
  ///
  /// The fault's kind and parameters are hashed separately, by `ActiveFault`.
  func hashState(into fingerprint: inout Fingerprint)
}

/// An outgoing message, with an extra delay before it is sent.
struct OutgoingMessage: Hashable, Sendable {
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
  func replacement(for message: Message, from replica: Replica) -> Message? { nil }
  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? { nil }

  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    [OutgoingMessage(replacement(for: message, from: replica) ?? message)]
  }

  mutating func unpromptedMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    []
  }

  func extraResponses(to message: Message, at replica: Replica) -> [AddressedMessage] { [] }

  mutating func intercept(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [OutgoingMessage] {
    [OutgoingMessage(replacement(for: message, from: nodeContext) ?? message)]
  }

  mutating func unpromptedMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]
  { [] }

  func hashState(into fingerprint: inout Fingerprint) {}

  func isEqual(to other: any Adversary) -> Bool { other as? Self == self }
}

extension Replica {
  var otherMembers: [ReplicaID] { settings.members.replicas.filter { $0 != id } }

  /// Returns the message's PRE-PREPARE and requests if this replica proposed them.
  ///
  /// A proposal relayed for another replica gives nil, because the adversary must not alter it.
  func ownProposal(in message: Message) -> (prePrepare: PrePrepare, batch: Batch?)? {
    guard case .prePrepare(let prePrepare, let batch) = message, prePrepare.replica == id else {
      return nil
    }
    return (prePrepare, batch)
  }

  /// Returns the VIEW-CHANGE if `message` is one that this replica created; otherwise nil.
  func ownViewChange(in message: Message) -> ViewChange? {
    guard case .viewChange(let viewChange) = message, viewChange.replica == id else { return nil }
    return viewChange
  }

  /// Returns the NEW-VIEW if `message` is one that this replica created; otherwise nil.
  func ownNewView(in message: Message) -> NewView? {
    guard case .newView(let newView) = message, newView.replica == id else { return nil }
    return newView
  }

  /// Returns whether the message is this replica's own PREPARE, COMMIT or DECIDED.
  ///
  /// A DECIDED message tells another replica which batch of requests was committed.
  func isOwnVote(_ message: Message) -> Bool {
    [.prepare, .commit, .decided].contains(message.kind) && message.author == .replica(id)
  }

  /// Returns a copy of `vote` that has a wrong digest.
  ///
  /// A DECIDED message forwards a committed batch of requests, so its batch is also replaced, to
  /// match the new digest.
  func falsified(_ vote: Message) -> Message {
    guard case .decided(let decidedMessage) = vote else {
      return vote.altered(.digest(.bogus, nil), by: signer)
    }
    let forgedRequest: Request = Request(
      .put(key: "x", value: "INVENTED"), timestamp: Timestamp(1), client: ClientID(0),
      by: requestSigner)
    let otherBatch: Batch =
      otherRequest(than: decidedMessage.batch).map { Batch([$0]) }
      ?? (decidedMessage.batch.isNull ? Batch([forgedRequest]) : .null)
    return vote.altered(.digest(otherBatch.digest, otherBatch), by: signer)
  }

  /// The signer with which this replica forges a request in a client's name.
  var requestSigner: Signer { settings.requestsUseMACs ? signer : signer.usingSignatures }

  /// Returns a PRE-PREPARE for the batch, authenticated by this replica.
  func proposal(_ batch: Batch, at n: SequenceNumber, in view: View) -> Message {
    .prePrepare(
      PrePrepare(view: view, sequence: n, digest: batch.digest, replica: id, by: signer), batch)
  }

  /// Returns whether `recipient` is a default victim of a fault that deceives part of the cluster.
  ///
  /// The victims are the replicas whose ID is above n / 2. In a cluster of four, that is only R3.
  package func shouldDeceive(_ recipient: Principal) -> Bool {
    guard case .replica(let recipientID) = recipient else { return false }
    return recipientID.index > cluster.replicaCount / 2
  }

  /// Returns a request that is pending at this replica and is not in `batch`; nil if there is none.
  func otherRequest(than batch: Batch?) -> Request? {
    waitingRequests.first { !(batch?.requests.contains($0.request) ?? false) }?.request
  }
}

extension Signer {
  /// Returns a signer that uses the same kind of authentication as `message`: signatures or MACs.
  ///
  /// This matters because a cluster that uses MACs still signs some messages, such as the last
  /// CHECKPOINT before a reconfiguration.
  func usingSameAuthentication(as message: Message) -> Signer {
    message.authenticator.isEmpty ? usingSignatures : self
  }
}

extension Digest {
  /// A digest that matches no request.
  static let bogus = Digest(of: Encoder(tag: "bogus"))
}
