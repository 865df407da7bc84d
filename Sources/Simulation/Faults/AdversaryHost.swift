internal import PBFT

/// A replica that is, or is about to be, controlled by an adversary.
///
/// A PBFT `Replica` conforms directly, and a replica of another protocol through `FaultyNodeContext`.
protocol AdversaryHost {
  var view: View { get }

  /// What the adversary sends to a recipient in place of a message.
  func outgoing(
    _ message: Message, to recipient: Principal, through adversary: inout any Adversary,
    at now: Instant
  ) -> [Outgoing]

  /// What the adversary sends of its own accord after a step.
  func ownMessages(of adversary: inout any Adversary, at now: Instant) -> [AddressedMessage]

  /// What the adversary answers to a message, in addition to the replica's own answer.
  func answers(of adversary: any Adversary, to message: Message) -> [AddressedMessage]

  /// Whether it is the replica that proposes in its view.
  var isPrimary: Bool { get }

  /// The client of the first request that it is waiting to execute, if known.
  var firstWaitingClient: ClientID? { get }

  /// Why its state makes a fault impossible; nil if it does not.
  func obstacle(to misconduct: FaultSpecification) -> CommandError?

  /// Why its state makes an equivocation impossible; nil if it does not.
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

/// Adversaries in other protocols answer no messages, and their faults are accepted in any state.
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
  /// A replica as its adversaries see it: its second copy while that copy's effects are being carried out.
  func adversaryHost(_ replica: ReplicaID) -> any AdversaryHost {
    guard usesOtherProtocol else { return acting(replica) }
    let twin: AnyNode? = actsAsTwin ? twins[replica.index]?.anyNode : nil
    return FaultyNodeContext(
      id: replica, configuration: configuration,
      node: (twin ?? nodes[replica.index]).node)
  }
}
