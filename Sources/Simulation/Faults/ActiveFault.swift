internal import PBFT

/// A Byzantine fault in force at a replica: the behaviour that the user requested, and the
/// adversary that implements it.
public struct ActiveFault: Sendable {
  /// The faulty behaviour that the user requested.
  public enum Behaviour: Hashable, Sendable {
    case silence
    case equivocation(Equivocation)
    /// A fault requested with the `misbehave` command.
    case misconduct(FaultSpecification)
  }

  public let behaviour: Behaviour
  var adversary: any Adversary

  init(_ behaviour: Behaviour) {
    self.behaviour = behaviour
    if case .misconduct(let fault) = behaviour {
      scope = fault.messageFilter
    } else {
      scope = .everything
    }
    adversary =
      switch behaviour {
      case .silence: Silence()
      case .equivocation(let plan) where plan.colludingPrimary != nil: Accomplice()
      case .equivocation(let plan): Equivocator(plan)
      case .misconduct(let fault): fault.adversary
      }
  }

  /// A short label for displaying the fault, such as `silent` or `lie-to-clients`.
  public var label: String {
    switch behaviour {
    case .silence: "silent"
    case .equivocation(let plan): plan.colludingPrimary == nil ? "equivocates" : "colludes"
    case .misconduct(let fault): fault.kind.keyword
    }
  }

  /// The recipients, sequence numbers and views to which the fault is limited.
  let scope: FaultTarget

  /// Returns the messages to send to the recipient in place of `message`; an empty array withholds
  /// it.
  mutating func replacementMessages(
    for message: Message, to recipient: Principal, from host: any CorruptibleReplica,
    at now: Instant
  ) -> [OutgoingMessage] {
    guard scope.covers(message, to: recipient, in: host.view) else {
      return [OutgoingMessage(message)]
    }
    return host.outgoingMessages(message, to: recipient, through: &adversary, at: now)
  }

  /// Returns the extra messages that the adversary sends after the replica has taken a step.
  mutating func unpromptedMessages(of host: any CorruptibleReplica, at now: Instant)
    -> [AddressedMessage]
  {
    host.unpromptedMessages(of: &adversary, at: now).filter {
      scope.covers($0.message, to: $0.to, in: host.view)
    }
  }

  /// Returns the extra messages that the adversary sends in response to a received message.
  func extraResponses(to message: Message, at host: any CorruptibleReplica) -> [AddressedMessage] {
    host.extraResponses(of: adversary, to: message).filter {
      scope.covers($0.message, to: $0.to, in: host.view)
    }
  }
}

/// An adversary that withholds all outgoing messages, while the replica keeps receiving.
struct Silence: Adversary {
  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    []
  }

  mutating func intercept(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [OutgoingMessage] {
    []
  }
}
