public import PBFT

/// One event in a simulation: a line of the trace.
public struct TraceEvent: Hashable, Sendable {
  /// The number of the simulation step; all trace events of one step share it.
  ///
  /// The first step is 1.
  public let step: Int
  public let time: Instant
  public let kind: Kind

  public init(step: Int, time: Instant, kind: Kind) {
    self.step = step
    self.time = time
    self.kind = kind
  }

  /// Why a copy of a message was lost.
  public enum Loss: String, Hashable, Sendable {
    /// By command.
    case dropped
    /// The link is cut.
    case cut
    /// The link loses some.
    case lossy
    /// Its recipient is crashed.
    case crashed
    /// A faulty sender keeps it back.
    case withheld
    /// The second copy of its recipient has stopped.
    case stopped
  }

  /// What the world did, and what replicas and clients say of themselves.
  public enum Kind: Hashable, Sendable {
    /// A person's command; what follows it shares its step.
    case command(Command)
    /// A copy of a message leaves; it arrives at that instant, or is held (nil).
    case send(id: Int, Message, from: Principal, to: Principal, arrives: Instant?)
    case receive(id: Int, Message, from: Principal, to: Principal, RuleResult)
    case drop(id: Int, Message, from: Principal, to: Principal, Loss)
    /// A copy of copy `of`.
    case duplicate(id: Int, of: Int, Message, from: Principal, to: Principal, arrives: Instant)
    case hold(id: Int, Message, from: Principal, to: Principal)
    case release(id: Int, Message, from: Principal, to: Principal, arrives: Instant)
    /// A copy on its way was altered: this message arrives in place of what was sent.
    case alter(id: Int, Message, from: Principal, to: Principal, Alteration)
    case timerSet(Principal, TimerName, for: Instant)
    case timerFired(Principal, TimerName)
    case timerStopped(Principal, TimerName)
    case crash(ReplicaID)
    case restart(ReplicaID)
    /// A replica writes to its disk what the next message that leaves it depends on.
    case write(ReplicaID, StableRecord)
    /// A link or a replica misbehaves from now on, or again as it should, as the command says.
    case fault(Command)
    /// A replica or a client tells this of itself; what it made of a message stands in `receive`.
    case observed(Principal, Observation)
    /// Stored indirectly, because it is rare and would nearly double the size of every event.
    indirect case violation(Violation)
    /// An act of the second of two copies of a replica; its messages are reported like all others.
    indirect case ofTwin(Kind)

    /// What happened, whichever copy did it.
    public var ofEither: Kind { if case .ofTwin(let kind) = self { kind } else { self } }

    /// The recipient of the copy to which this happened.
    package var recipient: Principal? {
      switch ofEither {
      case .send(_, _, _, let to, _), .receive(_, _, _, let to, _), .drop(_, _, _, let to, _),
        .duplicate(_, _, _, _, let to, _),
        .hold(_, _, _, let to), .release(_, _, _, let to, _), .alter(_, _, _, let to, _):
        to
      default: nil
      }
    }

    /// The copy of a message to which this happened.
    public var copy: (id: Int, message: Message)? {
      switch ofEither {
      case .send(let id, let message, _, _, _), .receive(let id, let message, _, _, _),
        .drop(let id, let message, _, _, _), .duplicate(let id, _, let message, _, _, _),
        .hold(let id, let message, _, _), .release(let id, let message, _, _, _),
        .alter(let id, let message, _, _, _):
        (id, message)
      default: nil
      }
    }

    /// Whether a message leaves, or would have.
    var isSend: Bool {
      switch self {
      case .send, .drop, .hold: true
      default: false
      }
    }
  }
}

extension TraceEvent.Kind {
  /// The replica or client at which it happened, for a message that leaves its sender; nil for what happens to one under
  /// way, or to everybody.
  public var place: Principal? {
    switch self {
    case .receive(_, _, _, let owner, _), .send(_, _, let owner, _, _), .observed(let owner, _),
      .timerSet(let owner, _, _), .timerFired(let owner, _), .timerStopped(let owner, _):
      owner
    case .write(let replica, _), .crash(let replica), .restart(let replica): .replica(replica)
    case .fault(let command): command.faultTargetReplica.map(Principal.replica)
    case .ofTwin(let kind): kind.place
    case .command, .drop, .duplicate, .hold, .release, .alter, .violation: nil
    }
  }
}

extension Command {
  /// The replica that this command makes faulty, or honest again.
  fileprivate var faultTargetReplica: ReplicaID? {
    switch self {
    case .silence(let replica), .equivocate(let replica, _), .misbehave(let replica, _),
      .honest(let replica), .twin(let replica, _), .restartEmpty(let replica),
      .corruptState(let replica):
      replica
    case .forge(let forgery): forgery.from
    default: nil
    }
  }
}
