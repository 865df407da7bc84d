internal import PBFT

/// A replica that is, or is about to be, controlled by an adversary.
///
/// A PBFT `Replica` conforms directly, and a replica of another protocol through `FaultyNodeContext`.
protocol AdversaryHost {
  var view: View { get }

  /// Returns the messages that the adversary sends to a recipient in place of `message`.
  func outgoing(
    _ message: Message, to recipient: Principal, through adversary: inout any Adversary,
    at now: Instant
  ) -> [Outgoing]

  /// Returns the messages that the adversary sends unprompted after a step.
  func ownMessages(of adversary: inout any Adversary, at now: Instant) -> [AddressedMessage]

  /// Returns the adversary's responses to a message, which are sent in addition to the replica's
  /// own.
  func answers(of adversary: any Adversary, to message: Message) -> [AddressedMessage]

  /// Whether the replica is the primary or leader of its current view.
  var isPrimary: Bool { get }

  /// The client of the first request that the replica is waiting to execute, if known.
  var firstWaitingClient: ClientID? { get }

  /// Returns an error if the replica's state makes the fault impossible.
  func obstacle(to misconduct: FaultSpecification) -> CommandError?

  /// Returns an error if the replica's state makes the equivocation impossible.
  func obstacle(to plan: Equivocation) -> CommandError?
}

extension Replica: AdversaryHost {
  func outgoing(
    _ message: Message, to recipient: Principal, through adversary: inout any Adversary,
    at now: Instant
  ) -> [Outgoing] {
    adversary.outgoing(message, to: recipient, from: self, at: now)
  }

  func ownMessages(of adversary: inout any Adversary, at now: Instant) -> [AddressedMessage] {
    adversary.ownMessages(of: self, at: now)
  }

  func answers(of adversary: any Adversary, to message: Message) -> [AddressedMessage] {
    adversary.answers(to: message, at: self)
  }

  var firstWaitingClient: ClientID? { waiting.first?.request.client }

  func obstacle(to misconduct: FaultSpecification) -> CommandError? {
    misconduct.obstacle(for: self)
  }
  func obstacle(to plan: Equivocation) -> CommandError? { plan.obstacle(for: self) }
}

/// VR and Multi-Paxos adversaries send no extra responses, and their faults are valid in any
/// replica state.
extension FaultyNodeContext: AdversaryHost {
  func outgoing(
    _ message: Message, to recipient: Principal, through adversary: inout any Adversary,
    at now: Instant
  ) -> [Outgoing] {
    adversary.outgoing(message, to: recipient, from: self)
  }

  func ownMessages(of adversary: inout any Adversary, at now: Instant) -> [AddressedMessage] {
    adversary.ownMessages(of: self, at: now)
  }

  func answers(of adversary: any Adversary, to message: Message) -> [AddressedMessage] { [] }

  var isPrimary: Bool { leads }
  var firstWaitingClient: ClientID? { nil }

  func obstacle(to misconduct: FaultSpecification) -> CommandError? { nil }
  func obstacle(to plan: Equivocation) -> CommandError? { nil }
}

extension World {
  /// Returns the replica state that adversaries read.
  ///
  /// While a twin's effects are being applied, this is the twin's state.
  func adversaryHost(_ replica: ReplicaID) -> any AdversaryHost {
    guard usesOtherProtocol else { return acting(replica) }
    let twin: AnyNode? = actsAsTwin ? twins[replica.index]?.anyNode : nil
    return FaultyNodeContext(
      id: replica, configuration: configuration,
      node: (twin ?? nodes[replica.index]).node)
  }
}
