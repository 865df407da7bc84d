public import PBFT

extension TraceEvent.Kind {
  /// The replica or client at which it happened, for a message that leaves its sender; nil for what happens to one under
  /// way, or to everybody.
  public var place: Principal? {
    switch self {
    case .receive(_, _, _, let owner, _), .send(_, _, let owner, _, _), .observed(let owner, _),
      .timerSet(let owner, _, _), .timerFired(let owner, _), .timerStopped(let owner, _):
      owner
    case .write(let replica, _), .crash(let replica), .restart(let replica): .replica(replica)
    case .fault(let command): command.villain.map(Principal.replica)
    case .ofTwin(let kind): kind.place
    case .command, .drop, .duplicate, .hold, .release, .alter, .violation: nil
    }
  }
}

extension Command {
  /// The replica that is made to misbehave, or to be honest again.
  fileprivate var villain: ReplicaID? {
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
