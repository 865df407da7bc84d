internal import PBFT

/// A replica that is, or is about to be, controlled by an adversary.
///
/// A PBFT `Replica` conforms directly. Replicas of other protocols are wrapped in a
/// `FaultyNodeContext`.
protocol CorruptibleReplica {
  var view: View { get }

  /// Returns the messages that the adversary sends to a recipient in place of `message`.
  func outgoingMessages(
    _ message: Message, to recipient: Principal, through adversary: inout any Adversary,
    at now: Instant
  ) -> [OutgoingMessage]

  /// Returns the extra messages that the adversary sends on its own initiative after a step.
  func unpromptedMessages(of adversary: inout any Adversary, at now: Instant) -> [AddressedMessage]

  /// Returns the adversary's responses to a message, which are sent in addition to the replica's
  /// own.
  func extraResponses(of adversary: any Adversary, to message: Message) -> [AddressedMessage]

  /// Whether the replica is the primary or leader of its current view.
  var isPrimary: Bool { get }

  /// The client of the first request that the replica is waiting to execute, if known.
  var firstWaitingClient: ClientID? { get }

  /// Returns an error if the replica's state makes the fault impossible.
  func validationError(for fault: FaultSpecification) -> CommandError?

  /// Returns an error if the replica's state makes the equivocation impossible.
  func validationError(for plan: Equivocation) -> CommandError?
}

extension Replica: CorruptibleReplica {
  func outgoingMessages(
    _ message: Message, to recipient: Principal, through adversary: inout any Adversary,
    at now: Instant
  ) -> [OutgoingMessage] {
    adversary.intercept(message, to: recipient, from: self, at: now)
  }

  func unpromptedMessages(of adversary: inout any Adversary, at now: Instant) -> [AddressedMessage]
  {
    adversary.unpromptedMessages(of: self, at: now)
  }

  func extraResponses(of adversary: any Adversary, to message: Message) -> [AddressedMessage] {
    adversary.extraResponses(to: message, at: self)
  }

  var firstWaitingClient: ClientID? { waitingRequests.first?.request.client }

  func validationError(for fault: FaultSpecification) -> CommandError? {
    fault.validationError(for: self)
  }
  func validationError(for plan: Equivocation) -> CommandError? { plan.validationError(for: self) }
}

/// Lets an adversary control a VR or Multi-Paxos replica.
///
/// `extraResponses` and `validationError` apply only to PBFT, so they do nothing here.
extension FaultyNodeContext: CorruptibleReplica {
  func outgoingMessages(
    _ message: Message, to recipient: Principal, through adversary: inout any Adversary,
    at now: Instant
  ) -> [OutgoingMessage] {
    adversary.intercept(message, to: recipient, from: self)
  }

  func unpromptedMessages(of adversary: inout any Adversary, at now: Instant) -> [AddressedMessage]
  {
    adversary.unpromptedMessages(of: self, at: now)
  }

  func extraResponses(of adversary: any Adversary, to message: Message) -> [AddressedMessage] { [] }

  var isPrimary: Bool { isLeader }
  var firstWaitingClient: ClientID? { nil }

  func validationError(for fault: FaultSpecification) -> CommandError? { nil }
  func validationError(for plan: Equivocation) -> CommandError? { nil }
}

extension World {
  /// Returns the state of `replica` for an adversary to read.
  ///
  /// If the replica runs as two copies (the `twin` fault), the result is the copy that is handling
  /// the current event.
  func corruptibleReplica(_ replica: ReplicaID) -> any CorruptibleReplica {
    guard usesNonPBFTProtocol else { return currentInstance(of: replica) }
    let twinNode: AnyNode? = isApplyingTwinEffects ? twins[replica.index]?.nonPBFTNode : nil
    return FaultyNodeContext(
      id: replica, configuration: configuration,
      node: (twinNode ?? nodes[replica.index]).node)
  }
}
