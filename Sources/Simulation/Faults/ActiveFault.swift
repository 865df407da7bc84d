internal import PBFT

/// A Byzantine fault in force at a replica: the behaviour that the user requested, and the
/// adversary that implements it.
public struct ActiveFault: Sendable {
  /// The faulty behaviour that the user requested.
  public enum Behaviour: Hashable, Sendable {
    case silence
    case equivocation(Equivocation)
    case misconduct(FaultSpecification)
  }

  public let order: Behaviour
  var adversary: any Adversary

  init(_ order: Behaviour) {
    self.order = order
    if case .misconduct(let misconduct) = order {
      reach = misconduct.reach
    } else {
      reach = .everything
    }
    adversary =
      switch order {
      case .silence: Silence()
      case .equivocation(let plan) where plan.partner != nil: Accomplice()
      case .equivocation(let plan): Equivocator(plan)
      case .misconduct(let misconduct): misconduct.adversary
      }
  }

  /// One word for the screen.
  public var word: String {
    switch order {
    case .silence: "silent"
    case .equivocation(let plan): plan.partner == nil ? "equivocates" : "colludes"
    case .misconduct(let misconduct): misconduct.kind.word
    }
  }

  /// What the adversary gets to see.
  private let reach: FaultTarget

  /// What really leaves for this recipient in place of a message; nothing withholds it.
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from host: any AdversaryHost, at now: Instant
  ) -> [Outgoing] {
    guard reach.covers(message, to: recipient, in: host.view) else { return [Outgoing(message)] }
    return host.outgoing(message, to: recipient, through: &adversary, at: now)
  }

  /// What it sends on its own account after the replica has taken a step.
  mutating func ownMessages(of host: any AdversaryHost, at now: Instant) -> [AddressedMessage] {
    host.ownMessages(of: &adversary, at: now).filter {
      reach.covers($0.message, to: $0.to, in: host.view)
    }
  }

  /// What it answers to a message on its own account.
  func answers(to message: Message, at host: any AdversaryHost) -> [AddressedMessage] {
    host.answers(of: adversary, to: message).filter {
      reach.covers($0.message, to: $0.to, in: host.view)
    }
  }
}

/// Sends nothing and still receives.
struct Silence: Adversary {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    []
  }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    []
  }
}
