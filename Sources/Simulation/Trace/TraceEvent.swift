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

  /// The reason why a message did not reach its recipient.
  public enum Loss: String, Hashable, Sendable {
    /// The user dropped the message with a command.
    case dropped
    /// The link is cut.
    case cut
    /// A lossy link dropped the message at random.
    case lossy
    /// The recipient has crashed.
    case crashed
    /// A faulty sender withheld the message.
    case withheld
    /// The message was addressed to a twin (the second copy of a replica) that has stopped.
    case stopped
  }

  /// The kinds of trace event: actions of the simulator, and observations reported by replicas and
  /// clients.
  public enum Kind: Hashable, Sendable {
    /// The user gave a command.
    ///
    /// The command and its immediate effects are recorded with the same step number.
    case command(Command)
    /// A message is sent to one recipient; `arrives` is nil if the link holds or drops it.
    case send(id: Int, Message, from: Principal, to: Principal, arrives: Instant?)
    case receive(id: Int, Message, from: Principal, to: Principal, RuleResult)
    case drop(id: Int, Message, from: Principal, to: Principal, Loss)
    /// A message is duplicated.
    ///
    /// `id` identifies the new copy, and `of` identifies the original.
    case duplicate(id: Int, of: Int, Message, from: Principal, to: Principal, arrives: Instant)
    case hold(id: Int, Message, from: Principal, to: Principal)
    case release(id: Int, Message, from: Principal, to: Principal, arrives: Instant)
    /// An in-flight message was altered; the event holds the altered message.
    case alter(id: Int, Message, from: Principal, to: Principal, Alteration)
    case timerSet(Principal, TimerName, for: Instant)
    case timerFired(Principal, TimerName)
    case timerStopped(Principal, TimerName)
    case crash(ReplicaID)
    case restart(ReplicaID)
    /// A replica writes a record to its disk before sending the messages that depend on the record.
    case write(ReplicaID, StableRecord)
    /// A command injected or removed a fault, changed timers or a timeout, or switched a protocol
    /// rule on or off.
    case fault(Command)
    /// A replica or client reports something that it did, such as entering a new view.
    ///
    /// Its decision to accept or reject a message on arrival is part of the `receive` event
    /// instead.
    case observed(Principal, Observation)
    /// An invariant is violated.
    ///
    /// The payload is indirect, because it is rare and would nearly double the size of every event.
    indirect case violation(Violation)
    /// An event at a twin (the second copy of a replica).
    ///
    /// The `send`, `drop` and `hold` events of a twin are not wrapped in `ofTwin`.
    indirect case ofTwin(Kind)

    /// The wrapped event if this is an `ofTwin` event; otherwise `self`.
    ///
    /// A twin is a second instance of a Byzantine replica, with the same identity.
    public var unwrappingTwin: Kind { if case .ofTwin(let kind) = self { kind } else { self } }

    /// The recipient of the message that this event concerns, if any.
    package var recipient: Principal? {
      switch unwrappingTwin {
      case .send(_, _, _, let to, _), .receive(_, _, _, let to, _), .drop(_, _, _, let to, _),
        .duplicate(_, _, _, _, let to, _),
        .hold(_, _, _, let to), .release(_, _, _, let to, _), .alter(_, _, _, let to, _):
        to
      default: nil
      }
    }

    /// The message that this event concerns, with its ID.
    public var messageWithID: (id: Int, message: Message)? {
      switch unwrappingTwin {
      case .send(let id, let message, _, _, _), .receive(let id, let message, _, _, _),
        .drop(let id, let message, _, _, _), .duplicate(let id, _, let message, _, _, _),
        .hold(let id, let message, _, _), .release(let id, let message, _, _, _),
        .alter(let id, let message, _, _, _):
        (id, message)
      default: nil
      }
    }

    var isSendDropOrHold: Bool {
      switch self {
      case .send, .drop, .hold: true
      default: false
      }
    }
  }
}

extension TraceEvent.Kind {
  /// The replica or client at which the event occurred; for a `send` event, the sender.
  ///
  /// For a `fault` event, this is the replica that becomes faulty or honest again, if any. The
  /// value is nil for commands, violations and network events such as drops.
  public var participant: Principal? {
    switch self {
    case .receive(_, _, _, let node, _), .send(_, _, let node, _, _), .observed(let node, _),
      .timerSet(let node, _, _), .timerFired(let node, _), .timerStopped(let node, _):
      node
    case .write(let replica, _), .crash(let replica), .restart(let replica): .replica(replica)
    case .fault(let command): command.faultTargetReplica.map(Principal.replica)
    case .ofTwin(let kind): kind.participant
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
